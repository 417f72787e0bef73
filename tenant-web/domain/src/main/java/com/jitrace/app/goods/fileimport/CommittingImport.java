package com.jitrace.app.goods.fileimport;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.outcome.Recorded;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.LockModeType;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.hibernate.Session;

/** Records the good rows of an imported file and marks the file as committed, in one transaction. */
@ApplicationScoped
public class CommittingImport {
    private final RecordingMovements movements;
    private final Clock clock;

    @Inject
    CommittingImport(RecordingMovements movements, Clock clock) {
        this.movements = movements;
        this.clock = clock;
    }

    /** The receipt of an earlier commit of the same file for the same act. */
    Optional<ImportingMovements.Receipt> earlier(Session session, String key, boolean again) {
        return session.createQuery("from MovementImport i where i.commitKey = :key", MovementImport.class)
                .setParameter("key", key)
                .uniqueResultOptional()
                .map(row -> receipt(row, again));
    }

    static ImportingMovements.Receipt receipt(MovementImport row, boolean again) {
        return receipt(row, again, List.of());
    }

    private static ImportingMovements.Receipt receipt(MovementImport row, boolean again, List<PackFinding> findings) {
        List<Integer> lines = row.leftOut().isEmpty()
                ? List.of()
                : row.leftOut().stream().map(row.file().table()::line).toList();
        return new ImportingMovements.Receipt(
                row.id(), row.act(), row.fileHash(), row.items(), row.submissions(), again, lines, findings);
    }

    ImportingMovements.Outcome commit(MovementImport file, CheckingImport.Result checked, Consumer<Session> first) {
        return movements.record(checked.rows(), (session, write) -> {
            first.accept(session);
            MovementImport row = session.find(MovementImport.class, file.id(), LockModeType.PESSIMISTIC_WRITE);
            Optional<ImportingMovements.Receipt> earlier = earlier(session, row.commitKeyToBe(), true);
            if (earlier.isPresent()) {
                return earlier.get();
            }
            return switch (write.get()) {
                case Recorded.Waiting waiting -> {
                    row.leaveOut(checked.faults().stream()
                            .map(RowFault::row)
                            .distinct()
                            .toList());
                    row.committed(row.commitKeyToBe(), waiting.outboxIds(), waiting.items(), clock.millis());
                    yield receipt(row, false, waiting.findings());
                }
                case Recorded.NotRecorded not ->
                    new ImportingMovements.NotTaken(not.refusals().getFirst().code());
            };
        });
    }
}
