package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecallFlag;
import com.jitrace.app.sync.readmodel.RunBuffer;
import com.jitrace.app.sync.readmodel.RunQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.BatchItems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The rows that one block changes in a read model, collected so that many are written by one statement. */
final class BlockRows {
    private final ReadModelQueries readModelQueries;
    private final Session session;
    private final RunBuffer runs;
    private final SumWriter sums = new SumWriter();
    private final List<ItemEvent> steps = new ArrayList<>();
    private final Map<String, Boolean> ownBatches = new HashMap<>();
    private final Map<String, Optional<RecallFlag>> unitRecalls = new HashMap<>();
    private Optional<Boolean> anyUnitRecalled = Optional.empty();
    private final Set<String> unknownUnits = new HashSet<>();
    private boolean copiedRecall;

    BlockRows(ReadModelQueries readModelQueries, Session session) {
        this.readModelQueries = readModelQueries;
        this.session = session;
        this.runs = new RunBuffer(session, RunQueries.READ_MODEL);
    }

    Session session() {
        return session;
    }

    RunBuffer runs() {
        return runs;
    }

    SumWriter sums() {
        return sums;
    }

    void add(ItemEvent step) {
        steps.add(step);
    }

    /** Stores the recall of items that have left a recalled unit. */
    void addCopy(RecallFlag flag) {
        session.persist(flag);
        copiedRecall = true;
    }

    boolean hasCopiedRecall() {
        return copiedRecall;
    }

    /** Looks up together the items that the block names. A batch that is not found may still be issued in the block. */
    void preload(List<BatchItems> items) {
        runs.preload(items);
        Set<String> refs = items.stream().map(BatchItems::batch).collect(Collectors.toSet());
        if (refs.size() > 1) {
            CertifiedBatch.productsByRef(session, refs).keySet().forEach(ref -> ownBatches.put(ref, true));
        }
    }

    /** Looks up together the units that the next entries pack into. */
    void preloadUnits(List<String> ids) {
        if (ids.size() > 1) {
            unknownUnits.addAll(ids);
            Sql.of("SELECT id FROM rm_unit WHERE id IN (?)", ids).texts(session).forEach(unknownUnits::remove);
        }
    }

    /** If it is empty, the caller creates the unit. */
    Optional<PackedUnit> unitToPack(String id) {
        return unknownUnits.remove(id) ? Optional.empty() : new UnitRepository(session).find(id);
    }

    /** Whether this organisation issued the batch. */
    boolean isOwn(String ref) {
        return ownBatches.computeIfAbsent(
                ref, unknown -> readModelQueries.batch(session, ref).isPresent());
    }

    /** The oldest recall in force of a unit, or of one around it. */
    Optional<RecallFlag> recallOf(String unit) {
        if (anyUnitRecalled.isEmpty()) {
            anyUnitRecalled =
                    Optional.of(Sql.of("SELECT COUNT(*) FROM rm_recall WHERE scope = 'unit' AND lifted_at = 0")
                                    .number(session)
                            > 0);
        }
        return anyUnitRecalled.get()
                ? unitRecalls.computeIfAbsent(
                        unit,
                        unknown -> new UnitRepository(session).recalls(unit).stream().findFirst())
                : Optional.empty();
    }

    /**
     * Makes the changes visible to queries. It also empties the session: every query checks all its entities for changes, so the time for a block of
     * thousands of statements would grow with the square of their number.
     */
    void flush() {
        runs.flush();
        new ItemEventRepository(session).insert(steps);
        steps.clear();
        unitRecalls.clear();
        anyUnitRecalled = Optional.empty();
        session.flush();
        session.clear();
    }
}
