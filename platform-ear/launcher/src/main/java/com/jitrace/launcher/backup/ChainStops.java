package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.SqlDump;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines of the {@link AccessFile} for a restore that lacks later blocks: an organisation's recalls in force, its revocations, and the items of
 * each lot or unit that is recalled or held. Such a lot or unit may be lost with the blocks, so its items are stopped by their numbers.
 */
final class ChainStops {
    /** Author, time, reason, document, scope, target, first and last item. */
    private static final String RECALL = "RECALL";

    /** Author, time, authorisation. */
    private static final String REVOKE = "REVOKE";

    /** Lot or unit, batch, first and last item. */
    private static final String ITEMS = "ITEMS";

    private static final int SCOPE = 4;

    private final Connection database;

    /** @param database in the organisation's database */
    ChainStops(Connection database) {
        this.database = database;
    }

    /** @param parties the organisation's; a brand's own comes first */
    List<AccessFileLine> read(List<String> parties, Instant since) throws SQLException {
        String own = parties.stream().map(SqlDump::quoted).collect(Collectors.joining(", "));
        List<AccessFileLine> lines = new ArrayList<>(
                AccessFileLine.query(database, RECALL, recallsQuery(own, SqlDump.quoted(parties.getFirst()))));
        lines.addAll(AccessFileLine.query(
                database,
                REVOKE,
                "SELECT by_party, revoked_at, id FROM rm_authorisation WHERE revoked_at >= " + since.toEpochMilli()
                        + " AND by_party IN (" + own + ")"));
        lines.addAll(joinNeighbours(AccessFileLine.query(database, ITEMS, stoppedItemsQuery(own))));
        return lines;
    }

    private static String recallsQuery(String parties, String brand) {
        return """
            SELECT p.brand, r.block_time, r.reason, r.doc, r.scope, r.target, r.first_index, r.last_index FROM rm_recall r
            JOIN rm_product p ON p.id = CASE r.scope WHEN 'product' THEN r.target WHEN 'lot' THEN (SELECT product_id FROM rm_lot WHERE id = r.target)
              ELSE (SELECT product_id FROM rm_batch WHERE ref = r.target) END
            WHERE r.lifted_at = 0 AND r.scope <> 'unit' AND p.brand IN (%1$s)
            UNION ALL SELECT %2$s, block_time, reason, doc, scope, target, first_index, last_index FROM rm_recall WHERE lifted_at = 0 AND scope = 'unit'""".formatted(parties, brand);
    }

    private static String stoppedItemsQuery(String parties) {
        return """
            WITH RECURSIVE units (recalled, id) AS (
              SELECT target, target FROM rm_recall WHERE lifted_at = 0 AND scope = 'unit'
              UNION SELECT units.recalled, u.id FROM units JOIN rm_unit u ON u.inside = units.id)
            SELECT units.recalled, r.ref, r.first_index, r.last_index FROM units JOIN rm_run r ON r.unit = units.id JOIN rm_batch b ON b.ref = r.ref WHERE b.brand IN (%s)
            UNION ALL SELECT r.lot, r.ref, r.first_index, r.last_index FROM (
              SELECT target FROM rm_recall WHERE lifted_at = 0 AND scope = 'lot' UNION SELECT target FROM part_hold WHERE lifted_at = 0 AND scope = 'lot') lots
            JOIN rm_run r ON r.lot = lots.target
            ORDER BY 1, 2, 3""".formatted(parties);
    }

    /** Sales split a lot into many runs. */
    private static List<AccessFileLine> joinNeighbours(List<AccessFileLine> sorted) {
        List<AccessFileLine> joined = new ArrayList<>();
        for (AccessFileLine run : sorted) {
            boolean follows = !joined.isEmpty()
                    && joined.getLast()
                            .values()
                            .subList(0, 2)
                            .equals(run.values().subList(0, 2))
                    && Long.parseLong(joined.getLast().value(3)) + 1 == Long.parseLong(run.value(2));
            String first = follows ? joined.removeLast().value(2) : run.value(2);
            joined.add(new AccessFileLine(ITEMS, List.of(run.value(0), run.value(1), first, run.value(3))));
        }
        return joined;
    }

    /** Holds the items that a held lot has lost in the restore. Call it when the holds are back. */
    void holdItemsOfLostLots(List<AccessFileLine> lines) throws SQLException {
        for (AccessFileLine items : AccessFileLine.ofKind(ITEMS, lines)) {
            if (isKnownBatch(items.value(1)) && !isInLot(items)) {
                String name = String.join(" ", items.values());
                JdbcStatements.update(
                        database,
                        "INSERT IGNORE INTO part_hold (id, scope, target, first_index, last_index, reason, placed_by, placed_by_name, placed_at)"
                                + " SELECT LEFT(SHA2(CONCAT(id, ?), 256), 32), 'items', ?, ?, ?, reason, placed_by, placed_by_name, placed_at"
                                + " FROM part_hold WHERE scope = 'lot' AND target = ? AND lifted_at = 0",
                        List.of(name, items.value(1), items.value(2), items.value(3), items.value(0)));
            }
        }
    }

    /** The recalls and revocations that the restored database lacks, for the application to record again. */
    List<AccessFileLine> missing(List<AccessFileLine> lines) throws SQLException {
        List<AccessFileLine> missing = new ArrayList<>();
        for (AccessFileLine recall : AccessFileLine.ofKind(RECALL, lines)) {
            boolean ofUnit = recall.value(SCOPE).equals("unit");
            boolean known = exists(
                    "rm_recall WHERE block_time = %s AND scope = %s AND target = %s AND first_index <= %s AND last_index >= %s",
                    recall.value(1),
                    recall.value(SCOPE),
                    recall.value(SCOPE + 1),
                    recall.value(SCOPE + 2),
                    recall.value(SCOPE + 3));
            if (!known && !ofUnit) {
                missing.add(recall);
            }
            for (AccessFileLine items : AccessFileLine.ofKind(ITEMS, lines)) {
                if (items.value(0).equals(recall.value(SCOPE + 1))
                        && isKnownBatch(items.value(1))
                        && (ofUnit ? !known : !isInLot(items))) {
                    List<String> values = new ArrayList<>(recall.values().subList(0, SCOPE));
                    values.addAll(List.of("items", items.value(1), items.value(2), items.value(3)));
                    missing.add(new AccessFileLine(RECALL, values));
                }
            }
        }
        for (AccessFileLine revocation : AccessFileLine.ofKind(REVOKE, lines)) {
            if (exists("rm_authorisation WHERE revoked_at = 0 AND id = %s", revocation.value(2))) {
                missing.add(revocation);
            }
        }
        return missing;
    }

    private boolean isKnownBatch(String ref) throws SQLException {
        return exists("rm_batch WHERE ref = %s", ref);
    }

    private boolean isInLot(AccessFileLine items) throws SQLException {
        long first = Long.parseLong(items.value(2));
        long last = Long.parseLong(items.value(3));
        return exists(
                "rm_run WHERE lot = %s AND ref = %s AND first_index <= " + last + " AND last_index >= " + first
                        + " HAVING SUM(LEAST(last_index, " + last + ") - GREATEST(first_index, " + first + ") + 1) = "
                        + (last - first + 1),
                items.value(0),
                items.value(1));
    }

    private boolean exists(String rows, String... values) throws SQLException {
        Object[] literals = Stream.of(values).map(SqlDump::quoted).toArray();
        return !JdbcStatements.texts(database, "SELECT 1 FROM " + rows.formatted(literals) + " LIMIT 1")
                .isEmpty();
    }
}
