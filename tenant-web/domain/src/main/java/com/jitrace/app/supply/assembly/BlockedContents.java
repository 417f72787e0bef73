package com.jitrace.app.supply.assembly;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.hold.BlockedParts;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.app.sync.readmodel.Run;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds the items that contain held or recalled parts, at any level, in the caller's transaction. A bit is an item's index in its batch. */
final class BlockedContents {
    private static final int LEVELS_MAX = 10;
    private static final String CODED = """
        SELECT parent_index, part_ref, part_first, part_last FROM rm_part
        WHERE parent_ref = ? AND parent_index BETWEEN ? AND ? AND out_leaf = 0""";
    private static final String COUNTED = """
        SELECT CAST(SUBSTRING(s.holder, 7) AS SIGNED), l.product_id, s.lot FROM rm_stock s JOIN rm_lot l ON l.id = s.lot
        WHERE s.holder LIKE ? AND CAST(SUBSTRING(s.holder, 7) AS SIGNED) BETWEEN ? AND ?""";

    private record Coded(int item, String ref, int first, int last) {}

    private record Counted(int item, String product, String lot) {}

    private final Session session;
    private final ReadModel model;
    private final BlockedParts blocked;

    BlockedContents(Session session, ReadModel model) {
        this.session = session;
        this.model = model;
        this.blocked = new BlockedParts(session, model);
    }

    /** Recalled items are left out: they cannot be sold anyway, and must be able to travel back. */
    BitSet among(String ref, Run.Span items) {
        BitSet found = containing(ref, items, LEVELS_MAX);
        if (!found.isEmpty()) {
            String product = product(ref);
            found.andNot(ofRuns(ref, items, run -> blocked.recalled(product, ref, run)));
        }
        return found;
    }

    private BitSet containing(String ref, Run.Span items, int levels) {
        BitSet found = new BitSet();
        if (levels == 0) {
            return found;
        }
        Sql.of(COUNTED, ref + "/%", items.first(), items.last())
                .list(session, row -> new Counted(row.getInt(1), row.getString(2), row.getString(3)))
                .stream()
                .filter(some -> blocked.concernsLot(some.product(), some.lot()))
                .forEach(some -> found.set(some.item()));
        Sql.of(CODED, ref, items.first(), items.last())
                .list(session, row -> new Coded(row.getInt(1), row.getString(2), row.getInt(3), row.getInt(4)))
                .stream()
                .collect(Collectors.groupingBy(Coded::ref))
                .forEach((partRef, parts) -> {
                    BitSet bad = blockedOrContaining(partRef, hull(parts), levels - 1);
                    parts.stream()
                            .filter(some ->
                                    !bad.get(some.first(), some.last() + 1).isEmpty())
                            .forEach(some -> found.set(some.item()));
                });
        return found;
    }

    private BitSet blockedOrContaining(String ref, Run.Span parts, int levels) {
        BitSet found = containing(ref, parts, levels);
        String product = product(ref);
        if (blocked.mayConcern(product, ref)) {
            found.or(ofRuns(ref, parts, run -> blocked.either(product, ref, run)));
        }
        return found;
    }

    /** @param ofRun bit 0 is the run's first item */
    private BitSet ofRuns(String ref, Run.Span span, Function<Run, BitSet> ofRun) {
        BitSet found = new BitSet();
        for (Run run : Run.within(model.runs(session, ref, span.first(), span.last()), span.first(), span.last())) {
            ofRun.apply(run).stream().forEach(bit -> found.set(run.first() + bit));
        }
        return found;
    }

    private String product(String ref) {
        return model.batch(session, ref).map(CertifiedBatch::productId).orElse("");
    }

    private static Run.Span hull(List<Coded> parts) {
        return new Run.Span(
                parts.stream().mapToInt(Coded::first).min().orElseThrow(),
                parts.stream().mapToInt(Coded::last).max().orElseThrow());
    }
}
