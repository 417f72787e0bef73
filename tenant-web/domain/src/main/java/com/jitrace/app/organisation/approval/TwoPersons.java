package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.NotAllowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.Sponsors;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.hibernate.Session;

/**
 * The two-person rule: the user who makes a request cannot decide it, a request is decided once, and it is executed in the transaction of the
 * decision or not at all.
 */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class TwoPersons {
    /** Most requests in one list. */
    public static final int ROWS_MAX = 200;

    public sealed interface Decision permits Decided, Hindered, OwnRequest, AlreadyDecided, NotFound {}

    /** The decision is stored; an approved request has been executed. */
    public record Decided(ApprovalRequest request) implements Decision {}

    /**
     * The request cannot be executed now and stays open.
     *
     * @param code key of the text that says what to do
     */
    public record Hindered(String code, String argument) implements Decision {}

    /** The signed-in user made the request and cannot decide it. */
    public record OwnRequest() implements Decision {}

    /** Another user has decided already. */
    public record AlreadyDecided(ApprovalRequest request) implements Decision {}

    /** The organisation has no such request. */
    public record NotFound() implements Decision {}

    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    private final Databases databases;
    private final CurrentUser user;
    private final Instance<Decidable> decidables;
    private final Clock clock;
    private final RandomGenerator chance;

    @Inject
    private Events events;

    @Inject
    private Sponsors sponsors;

    @Inject
    TwoPersons(
            Databases databases,
            CurrentUser user,
            @Any Instance<Decidable> decidables,
            Clock clock,
            RandomGenerator chance) {
        this.databases = databases;
        this.user = user;
        this.decidables = decidables;
        this.clock = clock;
        this.chance = chance;
    }

    /** Stores a request of the signed-in user, in the caller's transaction on the organisation's database. */
    public ApprovalRequest ask(Session session, Question question) {
        Decidable handler = handler(question.kind());
        if (handler.needsRecentFactor()) {
            Caller.requireRecentFactor();
        }
        ApprovalRequest request =
                new ApprovalRequest(OrganisationId.random(chance).value(), user.required(), question, clock.millis());
        session.persist(request);
        publish(session, request);
        return request;
    }

    /** Approves (and executes) or declines a request of the signed-in user's organisation. */
    public Decision decide(String id, boolean approve) {
        SignedIn who = user.required();
        if (!ID.matcher(id).matches()) {
            return new NotFound();
        }
        Optional<ApprovalRequest> tooClose = find(id).filter(request -> approve && isFor(request, who))
                .filter(request -> sponsors.anotherMustDecide(
                        who, request.askedBy(), handler(request.kind()).deciders()));
        if (tooClose.isPresent()) {
            return new Hindered("approvals.sponsored", tooClose.get().askedByName());
        }
        return databases.of(who.organisation(), session -> {
            // The lock comes before any other read, so that the second of two simultaneous decisions sees the first
            // one.
            ApprovalRequest request = session.find(ApprovalRequest.class, id, LockModeType.PESSIMISTIC_WRITE);
            return request == null ? new NotFound() : decide(session, who, request, approve);
        });
    }

    private Decision decide(Session session, SignedIn who, ApprovalRequest request, boolean approve) {
        Decidable handler = handler(request.kind());
        if (handler.deciders().stream().noneMatch(who::has)) {
            throw new NotAllowed("your role does not decide this");
        }
        if (!request.isWaiting()) {
            return new AlreadyDecided(request);
        }
        if (request.isAskedBy(who)) {
            return new OwnRequest();
        }
        if (!approve) {
            request.decided(who, ApprovalRequest.State.DECLINED, "", clock.millis());
            publish(session, request);
            return new Decided(request);
        }
        if (handler.needsRecentFactor()) {
            Caller.requireRecentFactor();
        }
        Decidable.Execution execution = handler.execute(session, who, request);
        if (execution instanceof Decidable.Hindered hindered) {
            return new Hindered(hindered.code(), hindered.argument());
        }
        request.decided(
                who, ApprovalRequest.State.APPROVED, ((Decidable.Executed) execution).reference(), clock.millis());
        publish(session, request);
        return new Decided(request);
    }

    private void publish(Session session, ApprovalRequest request) {
        events.publish(
                session,
                new ApprovalChanged(
                        request.id(),
                        request.state(),
                        request.kind(),
                        request.subject(),
                        request.askedBy(),
                        handler(request.kind()).deciders()));
    }

    /** The requests that the signed-in user made or can decide, newest first. */
    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR
    })
    public List<ApprovalRequest> all() {
        SignedIn who = user.required();
        return databases
                .of(
                        who.organisation(),
                        session -> session.createQuery(
                                        "from ApprovalRequest r order by r.askedAt desc, r.id", ApprovalRequest.class)
                                .setMaxResults(ROWS_MAX)
                                .list())
                .stream()
                .filter(request -> request.isAskedBy(who) || isForRole(request, who))
                .toList();
    }

    /** One of these requests. */
    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR
    })
    public Optional<ApprovalRequest> find(String id) {
        SignedIn who = user.required();
        return ID.matcher(id).matches()
                ? databases
                        .of(who.organisation(), session -> Optional.ofNullable(session.find(ApprovalRequest.class, id)))
                        .filter(request -> request.isAskedBy(who) || isForRole(request, who))
                : Optional.empty();
    }

    /** The requests that this user can decide now, oldest first. */
    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR
    })
    public List<ApprovalRequest> waitingFor(SignedIn who) {
        return databases
                .of(
                        who.organisation(),
                        session -> session.createQuery(
                                        "from ApprovalRequest r where r.state = :waiting order by r.askedAt, r.id",
                                        ApprovalRequest.class)
                                .setParameter("waiting", ApprovalRequest.State.WAITING)
                                .setMaxResults(ROWS_MAX)
                                .list())
                .stream()
                .filter(request -> isFor(request, who))
                .toList();
    }

    /** Whether this user can decide it now. */
    public boolean isFor(ApprovalRequest request, SignedIn who) {
        return request.isWaiting() && !request.isAskedBy(who) && isForRole(request, who);
    }

    private boolean isForRole(ApprovalRequest request, SignedIn who) {
        return handler(request.kind()).deciders().stream().anyMatch(who::has);
    }

    private Decidable handler(String kind) {
        return decidables.stream()
                .filter(decidable -> decidable.kind().equals(kind))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("nothing executes requests of kind " + kind));
    }
}
