package com.jitrace.app.supply.recall;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.LiftRecallStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lifts a recall after a second administrator has approved it. */
@ApplicationScoped
public class RecallLiftApprovalHandler implements ApprovalHandler {
    private final Outbox outbox;

    @Inject
    RecallLiftApprovalHandler(Outbox outbox) {
        this.outbox = outbox;
    }

    @Override
    public String kind() {
        return "recall.lift";
    }

    @Override
    public Set<Role> deciders() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public Execution execute(SignedInUser decider, ApprovalRequest request) {
        CanonicalJson content = request.content();
        List<Statement> lifts = RecallApprovalHandler.scopes(content)
                .<Statement>map(scope -> new LiftRecallStatement(scope, Optional.empty(), Optional.empty()))
                .toList();
        long row = outbox.add(
                decider.organisation(), new PartyId(content.text(RecallService.BRAND_PARTY)), "lift", decider, lifts);
        return new Executed("submission:" + row);
    }
}
