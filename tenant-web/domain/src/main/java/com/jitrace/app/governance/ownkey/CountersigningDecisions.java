package com.jitrace.app.governance.ownkey;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.HeldDecisions;
import com.jitrace.app.sync.outbox.HeldDecisions.HeldDecision;
import com.jitrace.app.sync.readmodel.CertifiedOwnKey;
import com.jitrace.app.table.FieldFault;
import com.jitrace.chain.entry.Authorise;
import com.jitrace.chain.entry.Countersign;
import com.jitrace.chain.entry.Issue;
import com.jitrace.chain.entry.Limits;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.merkle.Tag;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Lists what waits for the signed-in brand's own key, and takes a signature or a refusal for each. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class CountersigningDecisions {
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
    private final HeldDecisions held;
    private final ChainGateway chain;
    private final SecurityLog log;

    @Inject
    CountersigningDecisions(UnitOfWork unitOfWork, HeldDecisions held, ChainGateway chain, SecurityLog log) {
        this.unitOfWork = unitOfWork;
        this.held = held;
        this.chain = chain;
        this.log = log;
    }

    public long count() {
        return unitOfWork.inOwnDatabase(held::count);
    }

    /** A change of the key, then the oldest. */
    public List<SigningRequest> waiting() {
        long notAfter = unitOfWork.now() + SIGNATURE_VALID.toMillis();
        return unitOfWork.inOwnDatabase(session -> held.first(session, LISTED_REQUESTS_MAX).stream()
                .map(one -> new SigningRequest(
                        one.id(),
                        one.subject(),
                        one.createdAt(),
                        notAfter,
                        message(one, notAfter),
                        names(session, one)))
                .toList());
    }

    /** Returns the faults; without any, the decision is on its way to the chain. */
    public List<FieldFault> sign(long submission, long notAfter, String signature) {
        if (notAfter < unitOfWork.now() || notAfter > Limits.NUMBER_MAX) {
            return List.of(FieldFault.of("notAfter", "ownkey.expired"));
        }
        return decide(submission, (session, decision) -> {
            Optional<String> key =
                    new CertifiedOwnKey(session).at(unitOfWork.now()).pub();
            if (key.isEmpty() || !Signatures.verify(key.get(), message(decision, notAfter), signature)) {
                return List.of(FieldFault.of("signature", "ownkey.signature-bad"));
            }
            held.resume(session, decision, new Countersign(decision.partyId(), notAfter, signature));
            log.record(
                    session,
                    unitOfWork.user(),
                    SecurityEvent.Kind.OWN_KEY_SIGNED,
                    decision.subject() + " " + submission);
            return List.of();
        });
    }

    /** Returns the faults. Declining needs no key. */
    public List<FieldFault> decline(long submission) {
        return decide(submission, (session, decision) -> {
            held.decline(session, decision);
            log.record(
                    session,
                    unitOfWork.user(),
                    SecurityEvent.Kind.OWN_KEY_DECLINED,
                    decision.subject() + " " + submission);
            return List.of();
        });
    }

    private List<FieldFault> decide(long submission, BiFunction<Session, HeldDecision, List<FieldFault>> work) {
        return unitOfWork.inOwnDatabase(session -> held.lock(session, submission)
                .map(decision -> work.apply(session, decision))
                .orElse(NOT_WAITING));
    }

    private String message(HeldDecision decision, long notAfter) {
        byte[] content =
                Countersign.signed(chain.genesis().chainId(), decision.partyId(), decision.statements(), notAfter);
        return new String(Tag.COUNTERSIGN.before(content), StandardCharsets.UTF_8);
    }

    private static Map<String, String> names(Session session, HeldDecision decision) {
        List<String> ids = decision.statements().stream()
                .flatMap(CountersigningDecisions::namedIds)
                .toList();
        return Sql.of(
                        "SELECT id, name FROM product WHERE id IN (?) UNION SELECT party_id, name FROM partner WHERE party_id IN (?)",
                        ids,
                        ids)
                .list(session, row -> Map.entry(row.getString(1), row.getString(2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Stream<String> namedIds(Statement statement) {
        return switch (statement) {
            case Issue issue -> Stream.of(issue.product());
            case Authorise grant -> Stream.concat(Stream.of(grant.to()), grant.products().stream());
            default -> Stream.empty();
        };
    }
}
