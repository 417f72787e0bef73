package com.jitrace.app.extension.editing;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.document.CommitmentFactory;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The notes that commit to versions (docs/spec/documents.md), in the outbox of the open database. */
@ApplicationScoped
class RuleSetAnchorRepository {
    record Sent(String commitment, long outboxId) {}

    private final ChainRulesVersion rules;
    private final CommitmentFactory commitmentFactory;
    private final Outbox outbox;
    private final ChainGateway chain;
    private final OutboxRepository outboxRepository;

    @Inject
    RuleSetAnchorRepository(
            ChainRulesVersion rules,
            CommitmentFactory commitmentFactory,
            Outbox outbox,
            ChainGateway chain,
            OutboxRepository outboxRepository) {
        this.rules = rules;
        this.commitmentFactory = commitmentFactory;
        this.outbox = outbox;
        this.chain = chain;
        this.outboxRepository = outboxRepository;
    }

    boolean arePossible() {
        return rules.haveNotes();
    }

    Sent send(SignedInUser who, String party, int version, String content) {
        String commitment = commitmentFactory.createCommitment(CanonicalJson.EMPTY
                .with(
                        "packFile",
                        Hash.over(content.getBytes(StandardCharsets.UTF_8)).hex())
                .with("version", version));
        return new Sent(
                commitment,
                outbox.add(
                        who.organisation(), party, "rules", who, List.of(new DocumentCommitmentStatement(commitment))));
    }

    boolean isRefused(long outboxId) {
        return outboxRepository.refused(outboxId).isPresent();
    }

    /** Empty until it is final. */
    Optional<Long> leafIndex(long outboxId) {
        // entries follow their batch's own leaf
        return outbox.certified(outboxId)
                .flatMap(sent -> chain.outcome(sent.batchId()) instanceof BatchOutcome.Final batch
                        ? Optional.of(batch.firstIndex() + 1 + sent.firstEntry())
                        : Optional.empty());
    }
}
