package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Queries about the certified batches, lots and products and their recalls, in the open database. */
@Dependent
public class BatchLotAndProductQueries {

    private final Session session;
    private final UnitRepository unitRepository;

    @Inject
    BatchLotAndProductQueries(Session session, UnitRepository unitRepository) {
        this.session = session;
        this.unitRepository = unitRepository;
    }

    /** The products of those of these batches that the organisation has issued. */
    public Map<BatchRef, ProductId> productsByRef(Set<BatchRef> refs) {
        return refs.isEmpty()
                ? Map.of()
                : Sql.of("SELECT ref, product_id FROM rm_batch WHERE ref IN (?)", refs)
                        .list(
                                session,
                                row -> Map.entry(
                                        new BatchRef(row.getString("ref")), new ProductId(row.getString("product_id"))))
                        .stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** A brand also has the recalls of the brands for which it works. */
    public boolean isOwn(CertifiedRecall flag) {
        String target = flag.target().target();
        return switch (flag.target().scope()) {
            case "product" -> session.find(CertifiedProduct.class, target) != null;
            case "lot" -> session.find(CertifiedLot.class, target) != null;
            case "unit" -> unitRepository.wasRecalledByOwnBrand(target);
            default -> session.find(CertifiedBatch.class, target) != null;
        };
    }

    public Stream<ProductId> ofBatches(Stream<BatchRef> refs) {
        return refs.distinct()
                .flatMap(ref -> Stream.ofNullable(session.find(CertifiedBatch.class, Sql.ascii(ref))))
                .map(CertifiedBatch::productId);
    }

    public Optional<CertifiedLot> findLot(String id) {
        return Optional.ofNullable(session.find(CertifiedLot.class, id));
    }

    public Optional<CertifiedBatch> findBatch(BatchRef id) {
        return Optional.ofNullable(session.find(CertifiedBatch.class, Sql.ascii(id)));
    }

    public CertifiedBatch batchOf(BatchRef ref) {
        return session.find(CertifiedBatch.class, Sql.ascii(ref));
    }

    boolean anyRecallInForce(Set<BatchRef> refs, Set<ProductId> products) {
        Sql concerning = Sql.of("lifted_at = 0")
                .andIf(
                        !refs.isEmpty(),
                        "scope = 'unit' OR target IN (?) OR target IN (?) OR scope = 'lot' AND target IN (SELECT id FROM rm_lot WHERE product_id IN (?))",
                        products,
                        refs,
                        products);
        return Sql.of("SELECT EXISTS (SELECT 1 FROM rm_recall WHERE ?)", concerning)
                        .number(session)
                == 1;
    }

    List<String> recallTargets() {
        return Sql.of("SELECT DISTINCT IF(scope = ?, scope, target) FROM rm_recall", RecallCache.SOME_UNIT)
                .texts(session);
    }

    /** How many of these batches the organisation has issued. */
    public long countOwn(Set<BatchRef> refs) {
        return Sql.of("SELECT COUNT(*) FROM rm_batch WHERE ref IN (?)", refs).number(session);
    }

    /** The number of items in a batch; 0 if the organisation has not issued it. */
    public long sizeOf(BatchRef ref) {
        return Sql.of("SELECT MAX(count) FROM rm_batch WHERE ref = ?", ref).number(session);
    }

    /** A subquery for the id of the product of the batch that this expression names. */
    public static Sql productOf(Sql ref) {
        return Sql.of("SELECT product_id FROM rm_batch WHERE ref = ?", ref);
    }

    /** A subquery for what was recalled after this time, with the column {@code target}: a batch's ref, or the id of a product, lot or unit. */
    public static Sql recalledAfter(long time) {
        return Sql.of("SELECT target FROM rm_recall WHERE block_time > ?", time);
    }
}
