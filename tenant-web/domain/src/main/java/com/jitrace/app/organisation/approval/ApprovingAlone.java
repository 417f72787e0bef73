package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.Sponsors;
import com.jitrace.app.organisation.factor.Assurances;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.hibernate.Session;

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

    @Inject
    ApprovingAlone(
            UnitOfWork unitOfWork, TwoPersons twoPersons, Sponsors sponsors, Assurances assurances, Accounts accounts) {
        this.unitOfWork = unitOfWork;
        this.twoPersons = twoPersons;
        this.sponsors = sponsors;
        this.assurances = assurances;
        this.accounts = accounts;
    }

    public boolean isAlone() {
        return unitOfWork.user().has(Role.BRAND_ADMIN) && sponsors.isOnlyAdministrator(unitOfWork.user());
    }

    public boolean isSignInFresh() {
        return assurances.isRecent(Caller.current().session());
    }

    /** 0 for anybody but the only administrator. */
    public long labelsLeft() {
        return isAlone() ? unitOfWork.inOwnDatabase(this::labelsLeft) : 0;
    }

    private long labelsLeft(Session session) {
        return LABELS_MAX
                - session
                        .createQuery("from ApprovalRequest r where r.decidedBy = r.askedBy", ApprovalRequest.class)
                        .list()
                        .stream()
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
        long left = unitOfWork.inOwnDatabase(this::labelsLeft);
        return twoPersons.all().stream()
                .filter(request -> request.isWaiting() && request.isAskedBy(unitOfWork.user()))
                .filter(request -> !unitOfWork.inOwnDatabase(
                        session -> twoPersons.handler(request.kind()).isWithdrawn(session, request)))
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
                .or(() -> unitOfWork.inOwnDatabase(session -> approve(session, id)));
    }

    private Optional<String> refuseSignIn(String password) {
        if (isSignInFresh()) {
            return Optional.empty();
        }
        return password.isEmpty() ? Optional.of("alone.sign-in") : accounts.refusePassword(unitOfWork.user(), password);
    }

    private Optional<Decidable.Hindered> approve(Session session, String id) {
        SignedIn who = unitOfWork.user();
        // all own requests are locked first, so that two at the same time cannot share what is left
        if (!Sql.of("SELECT id FROM approval_request WHERE asked_by = ? FOR UPDATE", who.accountId())
                .texts(session)
                .contains(id)) {
            return hindered("approvals.unknown");
        }
        ApprovalRequest request = session.find(ApprovalRequest.class, id);
        if (!request.isWaiting()) {
            return hindered("approvals.already", request.decidedByName());
        }
        long left = labelsLeft(session);
        if (labels(request).orElse(Long.MAX_VALUE) > left) {
            return hindered("alone.too-many", left);
        }
        return switch (twoPersons.handler(request.kind()).execute(session, who, request)) {
            case Decidable.Hindered hindered -> Optional.of(hindered);
            case Decidable.Executed executed -> {
                request.approvedAlone(who, executed.reference(), unitOfWork.now());
                twoPersons.publish(session, request);
                yield Optional.empty();
            }
        };
    }

    private static Optional<Decidable.Hindered> hindered(String key, Object... arguments) {
        return Optional.of(new Decidable.Hindered(key, List.of(arguments)));
    }
}
