package com.jitrace.app.goods.printing;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.RestoredLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;
import org.hibernate.query.SelectionQuery;

/** The print orders in the open database. The build checks the queries and writes the bean. */
interface PrintOrderRepository extends RestoredLinkOwner {
    Session session();

    default void add(PrintOrderEntity order) {
        session().persist(order);
    }

    /** Call it before any other read, so that the second of two simultaneous steps sees the first. */
    default PrintOrderEntity lock(String id) {
        return RowLocks.lock(session(), PrintOrderEntity.class, id).orElseThrow();
    }

    /** The same for all orders that one approval covers, by their ids. */
    default Map<String, PrintOrderEntity> lockOfApproval(String approvalId) {
        return RowLocks.lockAll(session(), PrintOrderEntity.class, ofApproval(approvalId)).stream()
                .collect(Collectors.toMap(PrintOrderEntity::getId, order -> order));
    }

    @HQL("from PrintOrderEntity where approvalId = :approvalId")
    SelectionQuery<PrintOrderEntity> ofApproval(String approvalId);

    @HQL("select count(*) = 0 from PrintOrderEntity where approvalId = :approvalId and not withdrawn")
    boolean areAllWithdrawn(String approvalId);

    @HQL("select preview from PrintOrderEntity where id = :id")
    String preview(String id);

    @Override
    default void endAfterRestore(long now) {
        Sql.of("UPDATE print_order SET download_open = 0").execute(session());
    }
}
