package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SamePersonAccountFinder;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.factor.SessionAssuranceService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The exception to the two-person rule: a brand's only administrator approves its first labels with a fresh sign-in. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class SoleApprovalService {
    /** For all of a brand's orders together, because a limit for each order could be repeated. */
    public static final int LABELS_MAX = 1_000;

    /** @param covered whether it is for labels within the limit */
    public record OwnRequest(ApprovalRequest request, boolean covered) {}

    private final UnitOfWork unitOfWork;
    private final ApprovalService approvalService;
    private final SamePersonAccountFinder samePersonAccountFinder;
    private final SessionAssuranceService sessionAssuranceService;
    private final AccountService accountService;
    private final ApprovalRequestRepository approvalRequestRepository;

    @Inject
    SoleApprovalService(
            UnitOfWork unitOfWork,
            ApprovalService approvalService,
            SamePersonAccountFinder samePersonAccountFinder,
            SessionAssuranceService sessionAssuranceService,
            AccountService accountService,
            ApprovalRequestRepository approvalRequestRepository) {
        this.unitOfWork = unitOfWork;
        this.approvalService = approvalService;
        this.samePersonAccountFinder = samePersonAccountFinder;
        this.sessionAssuranceService = sessionAssuranceService;
        this.accountService = accountService;
        this.approvalRequestRepository = approvalRequestRepository;
    }

    public boolean isAlone() {
        return unitOfWork.user().has(Role.BRAND_ADMIN)
                && samePersonAccountFinder.isOnlyAdministrator(unitOfWork.user());
    }

    public boolean isSignInFresh() {
        return sessionAssuranceService.isRecent(RequestOrigin.current().session());
    }

    /** 0 for anybody but the only administrator. */
    public long labelsLeft() {
        return isAlone() ? unitOfWork.inTransaction(this::labelsLeftInTransaction) : 0;
    }

    private long labelsLeftInTransaction() {
        return LABELS_MAX
                - approvalRequestRepository.approvedAlone().stream()
                        .mapToLong(request -> labels(request).orElse(0))
                        .sum();
    }

    private OptionalLong labels(ApprovalRequest request) {
        return approvalService.handler(request.kind()).labels(request);
    }

    /** The signed-in person's open requests, if nobody else can decide them. */
    public List<OwnRequest> waiting() {
        if (!isAlone()) {
            return List.of();
        }
        long left = unitOfWork.inTransaction(this::labelsLeftInTransaction);
        return approvalService.all().stream()
                .filter(request -> request.isWaiting() && request.isAskedBy(unitOfWork.user()))
                .filter(request -> !unitOfWork.inTransaction(
                        () -> approvalService.handler(request.kind()).isWithdrawn(request)))
                .map(request -> new OwnRequest(request, labels(request).orElse(Long.MAX_VALUE) <= left))
                .toList();
    }

    /**
     * Approves and executes an own request, or says why not.
     *
     * @param password stands in for a fresh sign-in, or ""
     */
    public Optional<ApprovalHandler.Hindered> approve(String id, String password) {
        if (!isAlone()) {
            return hindered("approvals.own");
        }
        RequestOrigin.requireRecentFactor();
        return refuseSignIn(password)
                .flatMap(SoleApprovalService::hindered)
                .or(() -> unitOfWork.inTransaction(() -> approve(id)));
    }

    private Optional<String> refuseSignIn(String password) {
        if (isSignInFresh()) {
            return Optional.empty();
        }
        return password.isEmpty()
                ? Optional.of("alone.sign-in")
                : accountService.refusePassword(unitOfWork.user(), password);
    }

    private Optional<ApprovalHandler.Hindered> approve(String id) {
        SignedInUser who = unitOfWork.user();
        // all own requests are locked first, so that two at the same time cannot share what is left
        if (!approvalRequestRepository.lockAskedBy(who.accountId()).contains(id)) {
            return hindered("approvals.unknown");
        }
        ApprovalRequest request = approvalRequestRepository.find(id).orElseThrow();
        if (!request.isWaiting()) {
            return hindered("approvals.already", request.decidedByName());
        }
        long left = labelsLeftInTransaction();
        if (labels(request).orElse(Long.MAX_VALUE) > left) {
            return hindered("alone.too-many", left);
        }
        return switch (approvalService.handler(request.kind()).execute(who, request)) {
            case ApprovalHandler.Hindered hindered -> Optional.of(hindered);
            case ApprovalHandler.Executed executed -> {
                request.approvedAlone(who, executed.reference(), unitOfWork.now());
                approvalService.publish(request);
                yield Optional.empty();
            }
        };
    }

    private static Optional<ApprovalHandler.Hindered> hindered(String key, Object... arguments) {
        return Optional.of(new ApprovalHandler.Hindered(key, List.of(arguments)));
    }
}
