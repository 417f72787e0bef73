package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code approval_request} in the open database. */
@Dependent
class ApprovalRequestRepository {

    private final Session session;

    @Inject
    ApprovalRequestRepository(Session session) {
        this.session = session;
    }

    List<ApprovalRequest> approvedAlone() {
        return session.createQuery("from ApprovalRequest r where r.decidedBy = r.askedBy", ApprovalRequest.class)
                .list();
    }

    List<String> lockAskedBy(String accountId) {
        return Sql.of("SELECT id FROM approval_request WHERE asked_by = ? FOR UPDATE", accountId)
                .texts(session);
    }

    Optional<ApprovalRequest> find(String id) {
        return Optional.ofNullable(session.find(ApprovalRequest.class, id));
    }

    void insert(ApprovalRequest approvalRequest) {
        session.persist(approvalRequest);
    }

    Optional<ApprovalRequest> lock(String id) {
        return RowLocks.lock(session, ApprovalRequest.class, id);
    }

    /** Those that this account made, and all of these kinds. */
    List<ApprovalRequest> newest(String accountId, List<String> kinds, int offset, int rowsMax) {
        return session.createQuery(
                        "from ApprovalRequest r where r.askedBy = :account or r.kind in :kinds order by r.askedAt desc, r.id",
                        ApprovalRequest.class)
                .setParameter("account", accountId)
                .setParameterList("kinds", kinds)
                .setFirstResult(offset)
                .setMaxResults(rowsMax)
                .list();
    }

    List<ApprovalRequest> waiting(int rowsMax) {
        return session.createQuery(
                        "from ApprovalRequest r where r.state = :waiting order by r.askedAt, r.id",
                        ApprovalRequest.class)
                .setParameter("waiting", ApprovalRequest.State.WAITING)
                .setMaxResults(rowsMax)
                .list();
    }

    boolean isAskedOrApprovedBy(String outcome, String accountId) {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM approval_request WHERE outcome = ? AND ? IN (asked_by, decided_by))",
                                outcome,
                                accountId)
                        .number(session)
                == 1;
    }
}
