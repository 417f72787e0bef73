package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code part_draw} in the open database. */
@Dependent
public class SupplierCodeBatchRepository {

    private final Session session;

    @Inject
    SupplierCodeBatchRepository(Session session) {
        this.session = session;
    }

    public List<SupplierCodeBatch> draws(CodeAllotment allotment) {
        return session.createQuery(
                        "from SupplierCodeBatch d where d.allotmentId = :allotment order by d.drawnAt desc",
                        SupplierCodeBatch.class)
                .setParameter("allotment", allotment.id())
                .list();
    }

    /** Counts a batch that the manufacturer has issued for the supplier; under {@link #lock}. */
    public void addDraw(CodeAllotment allotment, BatchRef ref, int count, String account, long now) {
        session.persist(new SupplierCodeBatch(ref, allotment.id(), count, account, now));
    }

    public boolean hasStandIns() {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM part_draw WHERE source <> '')")
                        .number(session)
                == 1;
    }

    /** Whether the batch stands in for goods whose approval was taken back. */
    public boolean isFromWithdrawnSource(BatchRef ref) {
        return Sql.of(
                                "SELECT COUNT(*) FROM part_draw d JOIN part_allotment a ON a.id = d.allotment_id WHERE d.ref = ? AND d.source <> '' AND LOCATE(d.source, a.sources) = 0",
                                ref)
                        .number(session)
                > 0;
    }

    void insert(SupplierCodeBatch draw) {
        session.persist(draw);
    }

    Optional<SupplierCodeBatch> lock(String id) {
        return RowLocks.lock(session, SupplierCodeBatch.class, id);
    }

    Optional<SupplierCodeBatch> find(String id) {
        return Optional.ofNullable(session.find(SupplierCodeBatch.class, id));
    }

    void flush() {
        session.flush();
    }
}
