package com.jitrace.app.supply.recall;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Publishes a recall after a second administrator has approved it. */
@ApplicationScoped
public class RecallApprovalHandler implements ApprovalHandler {
    /** Code of the reason on the chain; consumers read the words of the {@link RecallNotice}. */
    private static final String REASON = "safety";

    private final Outbox outbox;

    @Inject
    RecallApprovalHandler(Outbox outbox) {
        this.outbox = outbox;
    }

    @Override
    public String kind() {
        return "recall";
    }

    @Override
    public Set<Role> deciders() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public Execution execute(SignedInUser decider, ApprovalRequest request) {
        CanonicalJson content = request.content();
        Optional<String> notice = Optional.of(content.text(RecallService.NOTICE));
        List<Statement> recalls = scopes(content)
                .<Statement>map(scope -> new RecallStatement(scope, Optional.of(REASON), notice))
                .toList();
        long row = outbox.add(
                decider.organisation(),
                new PartyId(content.text(RecallService.BRAND_PARTY)),
                "recall",
                decider,
                recalls);
        return new Executed("submission:" + row);
    }

    static Stream<RecallScope> scopes(CanonicalJson content) {
        if (!(content.fields().get(RecallService.SCOPE) instanceof CanonicalJson first)) {
            throw new IllegalStateException("a request for a recall without its goods");
        }
        List<Json> further = content.fields().get(RecallService.FURTHER_SCOPES) instanceof Json.Array array
                ? array.values()
                : List.of();
        return Stream.concat(Stream.of(first), further.stream().map(CanonicalJson.class::cast))
                .map(RecallScope::parse);
    }
}
