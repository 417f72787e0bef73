package com.jitrace.app.goods.printing;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.Decidable;
import com.jitrace.app.sync.readmodel.BatchQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Starts the print orders of several products that a second person has approved at once. */
@ApplicationScoped
class ApprovingTogether implements Decidable {
    static final String KIND = "labels.print-together";

    private final ApprovingPrints single;
    private final Clock clock;
    private final PrintOrderRepository.Factory printOrderRepositoryFactory;
    private final BatchQueries batchQueries;

    @Inject
    ApprovingTogether(
            ApprovingPrints single,
            Clock clock,
            PrintOrderRepository.Factory printOrderRepositoryFactory,
            BatchQueries batchQueries) {
        this.single = single;
        this.clock = clock;
        this.printOrderRepositoryFactory = printOrderRepositoryFactory;
        this.batchQueries = batchQueries;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> deciders() {
        return single.deciders();
    }

    @Override
    public OptionalLong labels(ApprovalRequest request) {
        return OptionalLong.of(request.content().whole("count"));
    }

    @Override
    public boolean isWithdrawn(ApprovalRequest request) {
        return single.isWithdrawn(request);
    }

    @Override
    public Execution execute(SignedIn decider, ApprovalRequest request) {
        PrintOrderRepository rows = printOrderRepositoryFactory.create(decider.organisation(), clock.millis());
        List<PrintOrder> orders = rows.lockApproved(request.id()).stream()
                .filter(order -> !order.withdrawn())
                .toList();
        if (orders.isEmpty()) {
            return new Hindered("print.decline-withdrawn", "");
        }
        for (PrintOrder order : orders) {
            if (batchQueries.findBatch(order.ref()).isEmpty()) {
                return new Hindered("print.codes-waiting", order.product());
            }
        }
        return orders.stream().map(order -> single.start(rows, order)).toList().getLast();
    }
}
