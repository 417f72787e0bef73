package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.code.HiddenCodeRangeRepository;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.Decidable;
import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
import com.jitrace.app.organisation.job.Jobs;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Starts the job of a print order that a second person has approved. */
@ApplicationScoped
class ApprovingPrints implements Decidable {
    private final Jobs jobs;
    private final Clock clock;
    private final HiddenCodeRangeRepository hiddenCodeRangeRepository;
    private final PrintOrderListRepository printOrderListRepository;
    private final PrintOrderRepository.Factory printOrderRepositoryFactory;

    @Inject
    ApprovingPrints(
            Jobs jobs,
            Clock clock,
            HiddenCodeRangeRepository hiddenCodeRangeRepository,
            PrintOrderListRepository printOrderListRepository,
            PrintOrderRepository.Factory printOrderRepositoryFactory) {
        this.jobs = jobs;
        this.clock = clock;
        this.hiddenCodeRangeRepository = hiddenCodeRangeRepository;
        this.printOrderListRepository = printOrderListRepository;
        this.printOrderRepositoryFactory = printOrderRepositoryFactory;
    }

    @Override
    public String kind() {
        return PrintOrder.KIND;
    }

    @Override
    public Set<Role> deciders() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public OptionalLong labels(ApprovalRequest request) {
        return OptionalLong.of(request.content().whole("count"));
    }

    @Override
    public boolean isWithdrawn(ApprovalRequest request) {
        return printOrderListRepository.hasOrderOfApproval(request.id());
    }

    @Override
    public Execution execute(SignedIn decider, ApprovalRequest request) {
        PrintOrderRepository rows = printOrderRepositoryFactory.create(decider.organisation(), clock.millis());
        PrintOrder order = rows.lock(request.content().text("order"));
        if (order.withdrawn()) {
            return new Hindered("print.decline-withdrawn", "");
        }
        return start(rows, order);
    }

    Executed start(PrintOrderRepository rows, PrintOrder order) {
        if (order.hasHiddenCodes()) {
            List<Pieces.Stretch> items = order.items().stretches();
            hiddenCodeRangeRepository.add(
                    items.getFirst().ref(),
                    items.getFirst().span().first(),
                    items.getLast().span().last());
        }
        String job = jobs.start(order.writing()).id();
        rows.update(order.id(), "job_id = ?, download_open = 1", job);
        return new Executed("job:" + job);
    }

    @Produces
    static FeatureUse useOfPrintOrder() {
        return new FeatureUse(Feature.PRINT_ORDERS, "SELECT 1 FROM print_order");
    }
}
