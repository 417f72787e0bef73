package com.jitrace.app.goods.printing;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.Decidable;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.hibernate.Session;

/** Starts the print orders of several products that a second person has approved at once. */
@ApplicationScoped
class ApprovingTogether implements Decidable {
    static final String KIND = "labels.print-together";

    private final ApprovingPrints single;
    private final Clock clock;

    @Inject
    ApprovingTogether(ApprovingPrints single, Clock clock) {
        this.single = single;
        this.clock = clock;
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
    public boolean isWithdrawn(Session session, ApprovalRequest request) {
        return single.isWithdrawn(session, request);
    }

    @Override
    public Execution execute(Session session, SignedIn decider, ApprovalRequest request) {
        PrintOrderRepository rows = new PrintOrderRepository(session, decider.organisation(), clock.millis());
        List<PrintOrder> orders = rows.lockApproved(request.id()).stream()
                .filter(order -> !order.withdrawn())
                .toList();
        if (orders.isEmpty()) {
            return new Hindered("print.decline-withdrawn", "");
        }
        for (PrintOrder order : orders) {
            if (session.find(CertifiedBatch.class, order.ref()) == null) {
                return new Hindered("print.codes-waiting", order.product());
            }
        }
        return orders.stream().map(order -> single.start(rows, order)).toList().getLast();
    }
}
