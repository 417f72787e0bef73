package com.jitrace.app.goods.code;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.OutboxMessage;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code code_batch} in the open database. */
@Dependent
public class CodeBatchRepository {
    private static final List<CodeBatch.State> LIVE = List.of(CodeBatch.State.ORDERED, CodeBatch.State.SENT);

    record BatchSize(BatchRef ref, int count) {}

    private final Session session;

    @Inject
    CodeBatchRepository(Session session) {
        this.session = session;
    }

    /** Of a batch whose issue was sent. */
    public long submission(BatchRef ref) {
        return session.find(CodeBatch.class, Sql.ascii(ref)).outboxId();
    }

    long reserved(String licence) {
        return session
                .createQuery(
                        "select b from CodeBatch b where b.licenceId = :licence and b.state in (:live)"
                                + " and not exists (select c.ref from CertifiedBatch c where c.ref = b.ref)"
                                + " and not exists (select o.id from OutboxMessage o where o.id = b.outboxId"
                                + " and o.state = :refused)",
                        CodeBatch.class)
                .setParameter("licence", licence)
                .setParameterList("live", LIVE)
                .setParameter("refused", OutboxMessage.State.REFUSED)
                .list()
                .stream()
                .mapToLong(CodeBatch::count)
                .sum();
    }

    /** Codes of these batches that are reserved or issued, without orders that were given up or refused by the chain. */
    long held(Collection<String> refs) {
        return session
                .createQuery(
                        "select b from CodeBatch b where b.ref in (:refs) and b.state in (:live)"
                                + " and not exists (select o.id from OutboxMessage o where o.id = b.outboxId"
                                + " and o.state = :refused)",
                        CodeBatch.class)
                .setParameterList("refs", refs)
                .setParameterList("live", LIVE)
                .setParameter("refused", OutboxMessage.State.REFUSED)
                .list()
                .stream()
                .mapToLong(CodeBatch::count)
                .sum();
    }

    public boolean hasItem(BatchRef ref, int first) {
        return Sql.of("SELECT COUNT(*) FROM code_batch WHERE ref = ? AND count > ?", ref, first)
                        .number(session)
                > 0;
    }

    public List<BatchRef> refs() {
        return session.createQuery("select b.ref from CodeBatch b", String.class).list().stream()
                .map(BatchRef::new)
                .toList();
    }

    public Optional<CodeBatch> find(BatchRef ref) {
        return Optional.ofNullable(session.find(CodeBatch.class, Sql.ascii(ref)));
    }

    CodeBatch merge(CodeBatch codeBatch) {
        return session.merge(codeBatch);
    }

    void flush() {
        session.flush();
    }

    List<CodeBatch> newest(int rowsMax) {
        return session.createQuery("from CodeBatch b order by b.orderedAt desc, b.ref", CodeBatch.class)
                .setMaxResults(rowsMax)
                .list();
    }

    void insert(CodeBatch codeBatch) {
        session.persist(codeBatch);
    }

    public boolean isEmpty() {
        return Sql.of("SELECT COUNT(*) FROM code_batch").number(session) == 0;
    }

    public Map<BatchRef, Long> countsByRef() {
        return Sql.of("SELECT ref, count FROM code_batch").sumsBy(session, BatchRef::new);
    }

    public Optional<ProductId> productOf(BatchRef ref) {
        return Sql.of("SELECT product_id FROM code_batch WHERE ref = ?", ref).texts(session).stream()
                .map(ProductId::new)
                .findFirst();
    }

    List<BatchSize> issuedNewestFirst() {
        return Sql.of(
                        "SELECT ref, count FROM code_batch WHERE state = ? ORDER BY ordered_at DESC, ref",
                        CodeBatch.State.SENT.name())
                .list(session, BatchSize.class);
    }
}
