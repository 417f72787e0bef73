package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.hidden.HiddenCodeRanges;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.Decidable;
import com.jitrace.app.organisation.job.Jobs;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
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
    public Execution execute(Session session, SignedIn decider, ApprovalRequest request) {
        PrintOrderRows rows = new PrintOrderRows(session, decider.organisation(), clock.millis());
        PrintOrder order = rows.lock(request.content().text("order"));
        if (order.withdrawn()) {
            return new Hindered("print.decline-withdrawn", "");
        }
        return start(rows, order);
    }

    Executed start(PrintOrderRows rows, PrintOrder order) {
        if (order.hasHiddenCodes()) {
            List<Pieces.Stretch> items = order.items().stretches();
            HiddenCodeRanges.add(
                    rows.session(),
                    items.getFirst().ref(),
                    items.getFirst().span().first(),
                    items.getLast().span().last());
        }
        String job = jobs.start(rows.session(), order.writing()).id();
        rows.update(order.id(), "job_id = ?, download_open = 1", job);
        return new Executed("job:" + job);
    }
}
