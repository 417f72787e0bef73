package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.lot.MaterialUnit;
import com.jitrace.app.supply.assembly.ShownPart.BuiltIn;
import com.jitrace.app.supply.assembly.ShownPart.Condition;
import com.jitrace.app.supply.assembly.ShownPart.Maker;
import com.jitrace.app.supply.hold.StandardWords;
import com.jitrace.app.supply.part.MakerQueries;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.chain.entry.ItemName;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.Session;

/** Reads the parts of one item that the brand shows to everyone, with one query in the caller's transaction on the brand's database. */
@Dependent
public class ShownPartQueries {
    private static final String SHOWN_LINES = """
            JOIN bill_line l ON l.part_id = %s AND l.shown AND l.bill_id =
              (SELECT m.id FROM bill_of_material m WHERE m.product_id = ? ORDER BY m.version DESC LIMIT 1)
            """;

    /**
     * Single pieces are checked for recalls and holds of themselves, their lot, their batch and their part number; counted pieces for those of their
     * lot. A hold counts 1 if a supplier's notice has placed it, and else 2.
     */
    private static final String QUESTION = """
            SELECT n.name, SUM(s.pieces), MIN(s.since), MAX(s.latest), BIT_OR(s.makers), MAX(s.recalled), MAX(s.held), MAX(s.unit), MAX(s.used) FROM (
              SELECT l.part_id, p.part_last - p.part_first + 1 AS pieces, p.in_time AS since, p.in_time AS latest,
                (SELECT COALESCE(BIT_OR(CASE WHEN e.author = ? AND NOT (e.act = 'commission' AND
            """ + MakerQueries.isDrawn("e.ref") + """
                ) THEN 1 ELSE 2 END), 0) FROM rm_event e
                  WHERE e.ref = p.part_ref AND e.act IN ('commission', 'release')
                    AND e.first_index <= p.part_last AND e.last_index >= p.part_first) AS makers,
                EXISTS (SELECT 1 FROM rm_recall c WHERE c.lifted_at = 0
                  AND (c.scope = 'product' AND c.target = l.part_id
                    OR c.scope IN ('batch', 'items') AND c.target = p.part_ref
                      AND c.first_index <= p.part_last AND c.last_index >= p.part_first
                    OR c.scope = 'lot' AND EXISTS (SELECT 1 FROM rm_run r WHERE r.lot = c.target AND r.ref = p.part_ref
                      AND r.first_index <= p.part_last AND r.last_index >= p.part_first))) AS recalled,
                (SELECT COALESCE(MAX(IF(h.reason = ? AND h.placed_by_name = 'JiTrace', 1, 2)), 0) FROM part_hold h WHERE h.lifted_at = 0
                  AND (h.scope = 'items' AND h.target = p.part_ref
                      AND h.first_index <= p.part_last AND h.last_index >= p.part_first
                    OR h.scope = 'lot' AND EXISTS (SELECT 1 FROM rm_run r WHERE r.lot = h.target AND r.ref = p.part_ref
                      AND r.first_index <= p.part_last AND r.last_index >= p.part_first))) AS held, l.unit,
                EXISTS (SELECT 1
            """ + PartQueries.USED_PARTS + """
                  AND u.part_ref = p.part_ref AND u.part_first <= p.part_last AND u.part_last >= p.part_first
                  AND (u.parent_ref <> p.parent_ref OR u.parent_index <> p.parent_index)) AS used
              FROM rm_part p JOIN rm_batch b ON b.ref = p.part_ref
            """
            + SHOWN_LINES.formatted("b.product_id")
            + """
              WHERE p.parent_ref = ? AND p.parent_index = ? AND p.out_leaf = 0
              UNION ALL
              SELECT l.part_id, k.qty,
                (SELECT MIN(v.block_time) FROM rm_stock_event v WHERE v.to_holder = k.holder AND v.lot = k.lot),
                (SELECT MAX(v.block_time) FROM rm_stock_event v WHERE v.to_holder = k.holder AND v.lot = k.lot),
                0,
                EXISTS (SELECT 1 FROM rm_recall c WHERE c.lifted_at = 0
                  AND (c.scope = 'product' AND c.target = l.part_id OR c.scope = 'lot' AND c.target = k.lot)),
                2 * EXISTS (SELECT 1 FROM part_hold h WHERE h.lifted_at = 0 AND h.scope = 'lot' AND h.target = k.lot), l.unit, FALSE
              FROM rm_stock k JOIN rm_lot t ON t.id = k.lot
            """ + SHOWN_LINES.formatted("t.product_id") + """
              WHERE k.holder = ? AND k.qty > 0
            ) s JOIN product n ON n.id = s.part_id GROUP BY s.part_id, n.name ORDER BY n.name, s.part_id
            """;

    private final Session session;
    private final BillOfMaterialRepository billOfMaterialRepository;
    private final PartQueries partQueries;

    @Inject
    ShownPartQueries(Session session, BillOfMaterialRepository billOfMaterialRepository, PartQueries partQueries) {
        this.session = session;
        this.billOfMaterialRepository = billOfMaterialRepository;
        this.partQueries = partQueries;
    }

    /**
     * The shown parts that are in the item now, by name.
     *
     * @param product of the item
     * @param brandParty the brand's party on the chain
     */
    public List<ShownPart> in(String product, String ref, int index, String brandParty) {
        return session.doReturningWork(connection -> {
            try (PreparedStatement query = connection.prepareStatement(QUESTION)) {
                query.setString(1, brandParty);
                query.setString(2, StandardWords.CRITICAL_FAULT.stored());
                query.setString(3, product);
                query.setString(4, ref);
                query.setInt(5, index);
                query.setString(6, product);
                query.setString(7, ref + "/" + index);
                try (ResultSet rows = query.executeQuery()) {
                    List<ShownPart> shown = new ArrayList<>();
                    while (rows.next()) {
                        shown.add(part(rows));
                    }
                    return shown;
                }
            }
        });
    }

    private static ShownPart part(ResultSet row) throws SQLException {
        Condition condition =
                row.getBoolean(6) ? Condition.RECALLED : row.getInt(7) > 0 ? Condition.HELD : Condition.IN_ORDER;
        return new ShownPart(
                row.getString(1),
                row.getLong(2),
                new BuiltIn(row.getLong(3), row.getLong(4)),
                Maker.of(row.getInt(5)),
                condition,
                MaterialUnit.valueOf(row.getString(8)),
                row.getBoolean(9),
                condition == Condition.HELD && row.getInt(7) == 1);
    }

    /** The first few of each shown part number that have codes. */
    public List<ItemName> withCodes(String product, String ref, int index, int eachMax) {
        Set<String> shown = billOfMaterialRepository.of(product).stream()
                .flatMap(bill -> bill.lines().stream())
                .filter(Bill.Line::shown)
                .map(Bill.Line::part)
                .collect(Collectors.toSet());
        Map<String, List<PartQueries.CodedContent>> byPart =
                partQueries.codedContents(ref, new Run.Span(index, index)).stream()
                        .collect(Collectors.groupingBy(
                                some -> Optional.ofNullable(session.find(CertifiedBatch.class, some.ref()))
                                        .map(CertifiedBatch::productId)
                                        .orElse("")));
        return shown.stream()
                .flatMap(part -> byPart.getOrDefault(part, List.of()).stream()
                        .flatMap(some -> IntStream.rangeClosed(some.first(), some.last())
                                .mapToObj(one -> new ItemName(some.ref(), one)))
                        .limit(eachMax))
                .toList();
    }
}
