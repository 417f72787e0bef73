package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.code.HiddenCodeRangeRepository;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Starts the job of a print order that a second person has approved. */
@ApplicationScoped
class PrintApprovalHandler implements ApprovalHandler {
    private final JobService jobService;
    private final HiddenCodeRangeRepository hiddenCodeRangeRepository;
    private final PrintOrderRepository printOrderRepository;
    private final PrintOrderQueries printOrderQueries;

    @Inject
    PrintApprovalHandler(
            JobService jobService,
            HiddenCodeRangeRepository hiddenCodeRangeRepository,
            PrintOrderRepository printOrderRepository,
            PrintOrderQueries printOrderQueries) {
        this.jobService = jobService;
        this.hiddenCodeRangeRepository = hiddenCodeRangeRepository;
        this.printOrderRepository = printOrderRepository;
        this.printOrderQueries = printOrderQueries;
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
        return printOrderRepository.areAllWithdrawn(request.id());
    }

    @Override
    public Execution execute(SignedInUser decider, ApprovalRequest request) {
        PrintOrderEntity stored = printOrderRepository.lock(request.content().text("order"));
        PrintOrder order = printOrderQueries.get(decider.organisation(), stored.getId());
        if (order.withdrawn()) {
            return new Hindered("print.decline-withdrawn", "");
        }
        return start(stored, order);
    }

    Executed start(PrintOrderEntity stored, PrintOrder order) {
        if (order.hasHiddenCodes()) {
            List<ItemNumberRange> items = order.items().stretches();
            hiddenCodeRangeRepository.add(
                    items.getFirst().ref(),
                    items.getFirst().first(),
                    items.getLast().last());
        }
        String job = jobService.start(order.writing()).id();
        stored.startWriting(job);
        return new Executed("job:" + job);
    }
}
