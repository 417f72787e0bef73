package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SamePersonAccountFinder;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The two-person rule: the user who makes a request cannot decide it, a request is decided once, and it is executed in the transaction of the
 * decision or not at all.
 */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class ApprovalService {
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
    public record Hindered(String code, List<Object> arguments) implements Decision {}

    /** The signed-in user made the request and cannot decide it. */
    public record OwnRequest() implements Decision {}

    /** Another user has decided already. */
    public record AlreadyDecided(ApprovalRequest request) implements Decision {}

    /** The organisation has no such request. */
    public record NotFound() implements Decision {}

    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final Instance<ApprovalHandler> decidables;
    private final EventPublisher eventPublisher;
    private final SamePersonAccountFinder samePersonAccountFinder;
    private final ApprovalRequestRepository approvalRequestRepository;

    @Inject
    ApprovalService(
            UnitOfWork unitOfWork,
            Databases databases,
            @Any Instance<ApprovalHandler> decidables,
            EventPublisher eventPublisher,
            SamePersonAccountFinder samePersonAccountFinder,
            ApprovalRequestRepository approvalRequestRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.decidables = decidables;
        this.eventPublisher = eventPublisher;
        this.samePersonAccountFinder = samePersonAccountFinder;
        this.approvalRequestRepository = approvalRequestRepository;
    }

    /** Whether the signed-in user made or approved the request that had this outcome. */
    public boolean hasTakenPart(String outcome) {
        return unitOfWork.readOnly(() -> approvalRequestRepository.isAskedOrApprovedBy(
                outcome, unitOfWork.user().accountId()));
    }

    /** Stores a request of the signed-in user, in the caller's transaction on the organisation's database. */
    public ApprovalRequest ask(ApprovalRequestContent question) {
        ApprovalHandler handler = handler(question.kind());
        if (handler.needsRecentFactor()) {
            RequestOrigin.requireRecentFactor();
        }
        ApprovalRequest request =
                new ApprovalRequest(unitOfWork.newId(), unitOfWork.user(), question, unitOfWork.now());
        approvalRequestRepository.insert(request);
        publish(request);
        return request;
    }

    /** The same, unless an equal request waits. A second one could be approved long after the first one's effect was ended. */
    public ApprovalRequest askOnce(ApprovalRequestContent question) {
        return approvalRequestRepository.waiting(ROWS_MAX).stream()
                .filter(request -> request.kind().equals(question.kind())
                        && request.content().equals(question.content()))
                .findFirst()
                .orElseGet(() -> ask(question));
    }

    /** Approves (and executes) or declines a request of the signed-in user's organisation. */
    public Decision decide(String id, boolean approve) {
        SignedInUser who = unitOfWork.user();
        if (!ID.matcher(id).matches()) {
            return new NotFound();
        }
        Optional<ApprovalRequest> approved = find(id).filter(request -> approve && isFor(request, who));
        Optional<ApprovalRequest> tooClose = approved.filter(request -> samePersonAccountFinder.anotherMustDecide(
                who, request.askedBy(), handler(request.kind()).deciders()));
        if (tooClose.isPresent()) {
            return new Hindered("approvals.sponsored", List.of(tooClose.get().askedByName()));
        }
        Optional<ApprovalHandler.Hindered> hindered =
                approved.flatMap(request -> handler(request.kind()).check(who, request));
        if (hindered.isPresent()) {
            return new Hindered(hindered.get().code(), hindered.get().arguments());
        }
        return databases.inTransaction(who.organisation(), () -> {
            // The lock comes before any other read, so that the second of two simultaneous decisions sees the first
            // one.
            return approvalRequestRepository
                    .lock(id)
                    .map(request -> decide(who, request, approve))
                    .orElseGet(NotFound::new);
        });
    }

    private Decision decide(SignedInUser who, ApprovalRequest request, boolean approve) {
        ApprovalHandler handler = handler(request.kind());
        if (handler.deciders().stream().noneMatch(who::has)) {
            throw new AccessDeniedException("your role does not decide this");
        }
        if (!request.isWaiting()) {
            return new AlreadyDecided(request);
        }
        if (request.isAskedBy(who)) {
            return new OwnRequest();
        }
        if (!approve) {
            request.decided(who, ApprovalRequest.State.DECLINED, "", unitOfWork.now());
            publish(request);
            return new Decided(request);
        }
        if (handler.needsRecentFactor()) {
            RequestOrigin.requireRecentFactor();
        }
        ApprovalHandler.Execution execution = handler.execute(who, request);
        if (execution instanceof ApprovalHandler.Hindered hindered) {
            return new Hindered(hindered.code(), hindered.arguments());
        }
        request.decided(
                who,
                ApprovalRequest.State.APPROVED,
                ((ApprovalHandler.Executed) execution).reference(),
                unitOfWork.now());
        publish(request);
        return new Decided(request);
    }

    void publish(ApprovalRequest request) {
        eventPublisher.publish(new ApprovalChangedEvent(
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
        return list(0);
    }

    /** The same after the first {@code offset}. */
    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR
    })
    public List<ApprovalRequest> list(int offset) {
        SignedInUser who = unitOfWork.user();
        List<String> kinds = decidables.stream()
                .filter(handler -> handler.deciders().stream().anyMatch(who::has))
                .map(ApprovalHandler::kind)
                .toList();
        return databases.inTransaction(
                who.organisation(), () -> approvalRequestRepository.newest(who.accountId(), kinds, offset, ROWS_MAX));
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
        SignedInUser who = unitOfWork.user();
        return ID.matcher(id).matches()
                ? databases
                        .inTransaction(who.organisation(), () -> approvalRequestRepository.find(id))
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
    public List<ApprovalRequest> waitingFor(SignedInUser who) {
        return databases.inTransaction(who.organisation(), () -> approvalRequestRepository.waiting(ROWS_MAX)).stream()
                .filter(request -> isFor(request, who))
                .toList();
    }

    /** Whether this user can decide it now. */
    public boolean isFor(ApprovalRequest request, SignedInUser who) {
        return request.isWaiting() && !request.isAskedBy(who) && isForRole(request, who);
    }

    private boolean isForRole(ApprovalRequest request, SignedInUser who) {
        return handler(request.kind()).deciders().stream().anyMatch(who::has);
    }

    ApprovalHandler handler(String kind) {
        return decidables.stream()
                .filter(decidable -> decidable.kind().equals(kind))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("nothing executes requests of kind " + kind));
    }
}
