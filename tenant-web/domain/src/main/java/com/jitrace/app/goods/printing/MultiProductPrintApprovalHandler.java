package com.jitrace.app.goods.printing;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;

/** Starts the print orders of several products that a second person has approved at once. */
@ApplicationScoped
class MultiProductPrintApprovalHandler implements ApprovalHandler {
    static final String KIND = "labels.print-together";

    private final PrintApprovalHandler printApprovalHandler;
    private final BatchLotAndProductQueries batchLotAndProductQueries;
    private final PrintOrderRepository printOrderRepository;
    private final PrintOrderQueries printOrderQueries;

    @Inject
    MultiProductPrintApprovalHandler(
            PrintApprovalHandler printApprovalHandler,
            BatchLotAndProductQueries batchLotAndProductQueries,
            PrintOrderRepository printOrderRepository,
            PrintOrderQueries printOrderQueries) {
        this.printApprovalHandler = printApprovalHandler;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
        this.printOrderRepository = printOrderRepository;
        this.printOrderQueries = printOrderQueries;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> deciders() {
        return printApprovalHandler.deciders();
    }

    @Override
    public OptionalLong labels(ApprovalRequest request) {
        return OptionalLong.of(request.content().whole("count"));
    }

    @Override
    public boolean isWithdrawn(ApprovalRequest request) {
        return printApprovalHandler.isWithdrawn(request);
    }

    @Override
    public Execution execute(SignedInUser decider, ApprovalRequest request) {
        Map<String, PrintOrderEntity> stored = printOrderRepository.lockOfApproval(request.id());
        List<PrintOrder> orders =
                printOrderQueries.findAll(decider.organisation(), List.copyOf(stored.keySet())).stream()
                        .filter(order -> !order.withdrawn())
                        .toList();
        if (orders.isEmpty()) {
            return new Hindered("print.decline-withdrawn", "");
        }
        for (PrintOrder order : orders) {
            if (batchLotAndProductQueries.findBatch(order.ref()).isEmpty()) {
                return new Hindered("print.codes-waiting", order.product());
            }
        }
        return orders.stream()
                .map(order -> printApprovalHandler.start(Objects.requireNonNull(stored.get(order.id())), order))
                .toList()
                .getLast();
    }
}
