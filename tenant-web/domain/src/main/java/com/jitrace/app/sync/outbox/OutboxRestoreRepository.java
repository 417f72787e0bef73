package com.jitrace.app.sync.outbox;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.CertifiedBlock;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.Session;

/** Makes a restored outbox agree with a newer chain, in the caller's transaction. */
@Dependent
public class OutboxRestoreRepository {
    /** A batch with the height and the time of its block. */
    public record Certified(CertifiedBlock.Batch batch, long height, long time) {}

    public record OpenDecision(long id, PartyId partyId, String statements) {}

    private final Session session;
    private final OutboxRepository outboxRepository;

    @Inject
    OutboxRestoreRepository(Session session, OutboxRepository outboxRepository) {
        this.session = session;
        this.outboxRepository = outboxRepository;
    }

    /** Oldest first. */
    public List<OpenDecision> open() {
        return Sql.of(
                        "SELECT id, party_id, statements FROM outbox WHERE state IN ('WAITING', 'SUBMITTED', 'HELD') ORDER BY id")
                .list(session, OpenDecision.class);
    }

    /** Makes the decisions final that were signed as this batch after the backup; they would otherwise be recorded twice. Returns the others. */
    public List<OpenDecision> finish(List<OpenDecision> open, Certified certified) {
        CertifiedBlock.Batch batch = certified.batch();
        if (Sql.of("SELECT COUNT(*) FROM outbox WHERE batch_id = ?", batch.batchId())
                        .number(session)
                > 0) {
            return open;
        }
        List<OpenDecision> others = new ArrayList<>();
        int next = 0;
        for (OpenDecision decision : open) {
            List<Statement> statements = StatementCodec.read(decision.statements());
            int end = next + statements.size();
            if (decision.partyId().value().equals(batch.author())
                    && end <= batch.statements().size()
                    && batch.statements().subList(next, end).equals(statements)) {
                makeFinal(decision.id(), certified, next);
                next = end;
            } else {
                others.add(decision);
            }
        }
        return others;
    }

    /** Stores a final decision for one statement of the batch, and returns its id. */
    public long add(Certified certified, Statement statement) {
        long id = new OutboxMessage(
                        new PartyId(certified.batch().author()),
                        statement.type(),
                        List.of(statement),
                        "",
                        certified.time())
                .insert(outboxRepository);
        makeFinal(id, certified, certified.batch().statements().indexOf(statement));
        return id;
    }

    private void makeFinal(long id, Certified certified, int firstEntry) {
        String batchId = certified.batch().batchId();
        Sql.of("UPDATE outbox SET batch_id = ?, first_entry = ? WHERE id = ?", batchId, firstEntry, id)
                .execute(session);
        outboxRepository.madeFinal(List.of(batchId), certified.height(), certified.time());
    }
}
