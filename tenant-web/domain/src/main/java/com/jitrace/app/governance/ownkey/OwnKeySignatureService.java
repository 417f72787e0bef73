package com.jitrace.app.governance.ownkey;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.sync.outbox.PendingCountersignatureService;
import com.jitrace.app.sync.outbox.PendingCountersignatureService.HeldDecision;
import com.jitrace.app.sync.readmodel.OwnKeyChainStateRepository;
import com.jitrace.app.table.FieldFault;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CountersignStatement;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.merkle.DomainSeparationTag;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Lists what waits for the signed-in brand's own key, and takes a signature or a refusal for each. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class OwnKeySignatureService {
    public static final int LISTED_REQUESTS_MAX = 50;

    /** Limits how long a server can keep a signature for later. */
    private static final Duration SIGNATURE_VALID = Duration.ofHours(24);

    private static final List<FieldFault> NOT_WAITING = List.of(FieldFault.of("submission", "ownkey.not-waiting"));

    /**
     * @param message the text to sign, which contains {@code notAfter}
     * @param names of the products and partners in the message, by their ids; they are not signed
     */
    public record SigningRequest(
            long submission,
            String subject,
            long createdAt,
            long notAfter,
            String message,
            Map<String, String> names) {}

    private final UnitOfWork unitOfWork;
    private final PendingCountersignatureService pendingCountersignatureService;
    private final ChainGateway chain;
    private final SecurityLog log;
    private final OwnKeyDecisionNameQueries ownKeyDecisionNameQueries;
    private final OutboxRepository outboxRepository;
    private final OwnKeyChainStateRepository ownKeyChainStateRepository;

    @Inject
    OwnKeySignatureService(
            UnitOfWork unitOfWork,
            PendingCountersignatureService pendingCountersignatureService,
            ChainGateway chain,
            SecurityLog log,
            OwnKeyDecisionNameQueries ownKeyDecisionNameQueries,
            OutboxRepository outboxRepository,
            OwnKeyChainStateRepository ownKeyChainStateRepository) {
        this.unitOfWork = unitOfWork;
        this.pendingCountersignatureService = pendingCountersignatureService;
        this.chain = chain;
        this.log = log;
        this.ownKeyDecisionNameQueries = ownKeyDecisionNameQueries;
        this.outboxRepository = outboxRepository;
        this.ownKeyChainStateRepository = ownKeyChainStateRepository;
    }

    public long count() {
        return unitOfWork.inTransaction(outboxRepository::countHeld);
    }

    /** A change of the key, then the oldest. */
    public List<SigningRequest> waiting() {
        long notAfter = unitOfWork.now() + SIGNATURE_VALID.toMillis();
        return unitOfWork.inTransaction(() -> outboxRepository.firstHeld(LISTED_REQUESTS_MAX).stream()
                .map(one -> new SigningRequest(
                        one.id(),
                        one.subject(),
                        one.createdAt(),
                        notAfter,
                        message(one, notAfter),
                        ownKeyDecisionNameQueries.names(one)))
                .toList());
    }

    /** Returns the faults; without any, the decision is on its way to the chain. */
    public List<FieldFault> sign(long submission, long notAfter, String signature) {
        if (notAfter < unitOfWork.now() || notAfter > ChainLimits.NUMBER_MAX) {
            return List.of(FieldFault.of("notAfter", "ownkey.expired"));
        }
        return decide(submission, decision -> {
            Optional<String> key =
                    ownKeyChainStateRepository.at(unitOfWork.now()).pub();
            if (key.isEmpty() || !SignatureVerifier.verify(key.get(), message(decision, notAfter), signature)) {
                return List.of(FieldFault.of("signature", "ownkey.signature-bad"));
            }
            pendingCountersignatureService.resume(
                    decision, new CountersignStatement(decision.partyId().value(), notAfter, signature));
            log.recordInTransaction(
                    unitOfWork.user(), SecurityEvent.Kind.OWN_KEY_SIGNED, decision.subject() + " " + submission);
            return List.of();
        });
    }

    /** Returns the faults. Declining needs no key. */
    public List<FieldFault> decline(long submission) {
        return decide(submission, decision -> {
            pendingCountersignatureService.decline(decision);
            log.recordInTransaction(
                    unitOfWork.user(), SecurityEvent.Kind.OWN_KEY_DECLINED, decision.subject() + " " + submission);
            return List.of();
        });
    }

    private List<FieldFault> decide(long submission, Function<HeldDecision, List<FieldFault>> work) {
        return unitOfWork.inTransaction(() -> outboxRepository
                .lockHeld(submission)
                .map(decision -> work.apply(decision))
                .orElse(NOT_WAITING));
    }

    private String message(HeldDecision decision, long notAfter) {
        byte[] content = CountersignStatement.signed(
                chain.genesis().chainId(), decision.partyId().value(), decision.statements(), notAfter);
        return new String(DomainSeparationTag.COUNTERSIGN.before(content), StandardCharsets.UTF_8);
    }
}
