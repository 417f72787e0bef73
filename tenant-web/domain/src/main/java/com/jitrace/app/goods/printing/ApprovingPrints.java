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
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.hibernate.Session;

/** Starts the job of a print order that a second person has approved. */
@ApplicationScoped
class ApprovingPrints implements Decidable {
    private final Jobs jobs;
    private final Clock clock;

    @Inject
    ApprovingPrints(Jobs jobs, Clock clock) {
        this.jobs = jobs;
        this.clock = clock;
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
    public boolean isWithdrawn(Session session, ApprovalRequest request) {
        return Sql.of("SELECT COUNT(*) FROM print_order WHERE approval_id = ? AND withdrawn = 0", request.id())
                        .number(session)
                == 0;
    }

    @Override
    public Execution execute(Session session, SignedIn decider, ApprovalRequest request) {
        PrintOrderRepository rows = new PrintOrderRepository(session, decider.organisation(), clock.millis());
        PrintOrder order = rows.lock(request.content().text("order"));
        if (order.withdrawn()) {
            return new Hindered("print.decline-withdrawn", "");
        }
        return start(rows, order);
    }

    Executed start(PrintOrderRepository rows, PrintOrder order) {
        if (order.hasHiddenCodes()) {
            List<Pieces.Stretch> items = order.items().stretches();
            HiddenCodeRangeRepository.add(
                    rows.session(),
                    items.getFirst().ref(),
                    items.getFirst().span().first(),
                    items.getLast().span().last());
        }
        String job = jobs.start(rows.session(), order.writing()).id();
        rows.update(order.id(), "job_id = ?, download_open = 1", job);
        return new Executed("job:" + job);
    }

    @Produces
    static FeatureUse useOfPrintOrder() {
        return new FeatureUse(Feature.PRINT_ORDERS, "SELECT 1 FROM print_order");
    }
}
