package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.Tracing;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecallFlag;
import com.jitrace.app.sync.readmodel.Run;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class AssemblyQueries {
    private static final String INSIDE = """
        SELECT p.parent_index, b.product_id, SUM(IF(p.out_leaf = 0, p.part_last - p.part_first + 1, 0)) AS pieces, MAX(p.in_time) AS at
        FROM rm_part p JOIN rm_batch b ON b.ref = p.part_ref
        WHERE p.parent_ref = ? AND p.parent_index BETWEEN ? AND ? GROUP BY p.parent_index, b.product_id
        UNION ALL
        SELECT CAST(SUBSTRING(s.holder, 7) AS SIGNED), l.product_id, s.qty, 0 FROM rm_stock s JOIN rm_lot l ON l.id = s.lot
        WHERE s.holder LIKE ? AND CAST(SUBSTRING(s.holder, 7) AS SIGNED) BETWEEN ? AND ?""";

    record Inside(int item, String product, long pieces, long at) {}

    record Version(Bill bill, long until) {}

    private final Session session;

    @Inject
    AssemblyQueries(Session session) {
        this.session = session;
    }

    List<RecallFlag> recalls(ReadModelQueries readModelQueries, IssuedItem one) {
        return readModelQueries.recalls(one.productId(), one.ref(), one.index());
    }

    List<Integer> incomplete(List<Version> bills, String ref, Run.Span items) {
        return Sql.of(INSIDE, ref, items.first(), items.last(), ref + "/%", items.first(), items.last())
                .list(
                        session,
                        row -> new Inside(
                                row.getInt("parent_index"),
                                row.getString("product_id"),
                                row.getLong("pieces"),
                                row.getLong("at")))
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
