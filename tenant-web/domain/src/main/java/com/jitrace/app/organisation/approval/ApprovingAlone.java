package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.Sponsors;
import com.jitrace.app.organisation.factor.Assurances;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The exception to the two-person rule: a brand's only administrator approves its first labels with a fresh sign-in. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ApprovingAlone {
    /** For all of a brand's orders together, because a limit for each order could be repeated. */
    public static final int LABELS_MAX = 1_000;

    /** @param covered whether it is for labels within the limit */
    public record OwnRequest(ApprovalRequest request, boolean covered) {}

    private final UnitOfWork unitOfWork;
    private final TwoPersons twoPersons;
    private final Sponsors sponsors;
    private final Assurances assurances;
    private final Accounts accounts;
    private final ApprovalRequestRepository approvalRequestRepository;

    @Inject
    ApprovingAlone(
            UnitOfWork unitOfWork,
            TwoPersons twoPersons,
            Sponsors sponsors,
            Assurances assurances,
            Accounts accounts,
            ApprovalRequestRepository approvalRequestRepository) {
        this.unitOfWork = unitOfWork;
        this.twoPersons = twoPersons;
        this.sponsors = sponsors;
        this.assurances = assurances;
        this.accounts = accounts;
        this.approvalRequestRepository = approvalRequestRepository;
    }

    public boolean isAlone() {
        return unitOfWork.user().has(Role.BRAND_ADMIN) && sponsors.isOnlyAdministrator(unitOfWork.user());
    }

    public boolean isSignInFresh() {
        return assurances.isRecent(Caller.current().session());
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
        return twoPersons.handler(request.kind()).labels(request);
    }

    /** The signed-in person's open requests, if nobody else can decide them. */
    public List<OwnRequest> waiting() {
        if (!isAlone()) {
            return List.of();
        }
        long left = unitOfWork.inTransaction(this::labelsLeftInTransaction);
        return twoPersons.all().stream()
                .filter(request -> request.isWaiting() && request.isAskedBy(unitOfWork.user()))
                .filter(request -> !unitOfWork.inTransaction(
                        () -> twoPersons.handler(request.kind()).isWithdrawn(request)))
                .map(request -> new OwnRequest(request, labels(request).orElse(Long.MAX_VALUE) <= left))
                .toList();
    }

    /**
     * Approves and executes an own request, or says why not.
     *
     * @param password stands in for a fresh sign-in, or ""
     */
    public Optional<Decidable.Hindered> approve(String id, String password) {
        if (!isAlone()) {
            return hindered("approvals.own");
        }
        Caller.requireRecentFactor();
        return refuseSignIn(password)
                .flatMap(ApprovingAlone::hindered)
                .or(() -> unitOfWork.inTransaction(() -> approve(id)));
    }

    private Optional<String> refuseSignIn(String password) {
        if (isSignInFresh()) {
            return Optional.empty();
        }
        return password.isEmpty() ? Optional.of("alone.sign-in") : accounts.refusePassword(unitOfWork.user(), password);
    }

    private Optional<Decidable.Hindered> approve(String id) {
        SignedIn who = unitOfWork.user();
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
        return switch (twoPersons.handler(request.kind()).execute(who, request)) {
            case Decidable.Hindered hindered -> Optional.of(hindered);
            case Decidable.Executed executed -> {
                request.approvedAlone(who, executed.reference(), unitOfWork.now());
                twoPersons.publish(request);
                yield Optional.empty();
            }
        };
    }

    private static Optional<Decidable.Hindered> hindered(String key, Object... arguments) {
        return Optional.of(new Decidable.Hindered(key, List.of(arguments)));
    }
}
