package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.movement.rule.UnfinishedGoods;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.hold.BlockedContents;
import com.jitrace.app.supply.part.Tracing;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hibernate.Session;

/**
 * Finds items whose assembly has begun and that are not complete, not checked, or contain blocked parts. An item is complete by the bill that was
 * in force at its last assembly, or by a later one, so a new bill stops no finished goods.
 */
@ApplicationScoped
public class UnfinishedItems implements UnfinishedGoods {
    private static final String INSIDE = """
        SELECT p.parent_index, b.product_id, SUM(IF(p.out_leaf = 0, p.part_last - p.part_first + 1, 0)), MAX(p.in_time)
        FROM rm_part p JOIN rm_batch b ON b.ref = p.part_ref
        WHERE p.parent_ref = ? AND p.parent_index BETWEEN ? AND ? GROUP BY p.parent_index, b.product_id
        UNION ALL
        SELECT CAST(SUBSTRING(s.holder, 7) AS SIGNED), l.product_id, s.qty, 0 FROM rm_stock s JOIN rm_lot l ON l.id = s.lot
        WHERE s.holder LIKE ? AND CAST(SUBSTRING(s.holder, 7) AS SIGNED) BETWEEN ? AND ?""";
    private static final String MADE = """
        SELECT item_index, MAX(IF(step = 'CHECKED', id, 0)) = MAX(id) FROM bench_step
        WHERE ref = ? AND item_index BETWEEN ? AND ? AND step <> 'SCRAPPED'
        GROUP BY item_index HAVING SUM(step = 'MADE') > 0""";

    private record Made(int item, boolean checked) {}

    private record Inside(int item, String product, long pieces, long at) {}

    private record Version(Bill bill, long until) {}

    private final ReadModelQueries readModelQueries;
    private final Clock clock;

    @Inject
    UnfinishedItems(ReadModelQueries readModelQueries, Clock clock) {
        this.readModelQueries = readModelQueries;
        this.clock = clock;
    }

    @Override
    public Map<Integer, BlockReason> among(Session session, Act act, String ref, Run.Span items) {
        String product =
                readModelQueries.batch(session, ref).map(CertifiedBatch::productId).orElse("");
        List<Version> bills = versions(session, product);
        if (bills.isEmpty()) {
            return Map.of();
        }
        Map<Integer, BlockReason> found = ofMadeItems(session, ref, items);
        List<Integer> incomplete = incomplete(session, bills, ref, items);
        if (!incomplete.isEmpty() && act == Act.SHIP && isBuiltByPartners(session, product)) {
            incomplete.forEach(index -> found.remove(index, BlockReason.UNCHECKED));
        } else {
            incomplete.forEach(index -> found.put(index, BlockReason.INCOMPLETE));
        }
        return found;
    }

    private Map<Integer, BlockReason> ofMadeItems(Session session, String ref, Run.Span items) {
        List<Made> made = Sql.of(MADE, ref, items.first(), items.last())
                .list(session, row -> new Made(row.getInt(1), row.getBoolean(2)));
        BitSet blocked = made.isEmpty() ? new BitSet() : new BlockedContents(session, readModelQueries).among(ref, items);
        Map<Integer, BlockReason> found = new TreeMap<>();
        for (Made one : made) {
            if (blocked.get(one.item())) {
                found.put(one.item(), BlockReason.BLOCKED_PARTS);
            } else if (!one.checked()) {
                found.put(one.item(), BlockReason.UNCHECKED);
            }
        }
        return found;
    }

    /** Unfinished items may go to a partner that finishes them. */
    private boolean isBuiltByPartners(Session session, String product) {
        return readModelQueries.authorisationsForOwnGoods(session).stream()
                .anyMatch(auth -> auth.allows("assemble", clock.millis()) && auth.covers(product));
    }

    private static List<Version> versions(Session session, String product) {
        BillOfMaterialRepository bills = new BillOfMaterialRepository(session);
        List<Version> all = new ArrayList<>();
        long until = Long.MAX_VALUE;
        for (BillOfMaterial row : bills.versions(product)) {
            all.add(new Version(bills.bill(row), until));
            until = row.createdAt();
        }
        return all;
    }

    private static List<Integer> incomplete(Session session, List<Version> bills, String ref, Run.Span items) {
        return Sql.of(INSIDE, ref, items.first(), items.last(), ref + "/%", items.first(), items.last())
                .list(session, row -> new Inside(row.getInt(1), row.getString(2), row.getLong(3), row.getLong(4)))
                .stream()
                .collect(Collectors.groupingBy(Inside::item))
                .entrySet()
                .stream()
                .filter(item -> bills.stream().noneMatch(bill -> fills(item.getValue(), bill)))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean fills(List<Inside> inside, Version version) {
        Map<String, Long> pieces =
                inside.stream().collect(Collectors.toMap(Inside::product, Inside::pieces, Long::sum));
        return inside.stream().allMatch(some -> some.at() < version.until())
                && version.bill().lines().stream()
                        .allMatch(line ->
                                line.tracing() == Tracing.NONE || pieces.getOrDefault(line.part(), 0L) >= line.least());
    }
}
