package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.assembly.PublicPartView.BuiltIn;
import com.jitrace.app.supply.assembly.PublicPartView.Condition;
import com.jitrace.app.supply.assembly.PublicPartView.Maker;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.part.PartMakerQueries;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.InstalledPartQueries;
import com.jitrace.app.sync.readmodel.PartOriginQueries;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.Session;

/** Reads the parts of one item that the brand shows to everyone, with one query in the caller's transaction on the brand's database. */
@Dependent
public class PublicPartQueries {
    /** A hold counts 1 if a supplier's notice has placed it, and else 2. */
    private static final int HELD_BY_NOTICE = 1;

    private final Session session;
    private final BillOfMaterialRepository billOfMaterialRepository;
    private final PartQueries partQueries;
    private final BatchLotAndProductQueries batchLotAndProductQueries;

    @Inject
    PublicPartQueries(
            Session session,
            BillOfMaterialRepository billOfMaterialRepository,
            PartQueries partQueries,
            BatchLotAndProductQueries batchLotAndProductQueries) {
        this.session = session;
        this.billOfMaterialRepository = billOfMaterialRepository;
        this.partQueries = partQueries;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
    }

    /**
     * The shown parts that are in the item now, by name.
     *
     * @param product of the item
     * @param brandParty the brand's party on the chain
     */
    public List<PublicPartView> in(ProductId product, BatchRef ref, int index, PartyId brandParty) {
        return Sql.of("""
                SELECT n.name, SUM(s.pieces) AS all_pieces, MIN(s.since) AS first_time, MAX(s.latest) AS last_time, BIT_OR(s.makers) AS all_makers,
                  MAX(s.recalled) AS any_recalled, MAX(s.held) AS hold, MAX(s.unit) AS material_unit, MAX(s.used) AS any_used
                FROM (? UNION ALL ?) s JOIN product n ON n.id = s.part_id GROUP BY s.part_id, n.name ORDER BY n.name, s.part_id""", coded(product, ref, index, brandParty), counted(product, ref, index))
                .list(session, PublicPartQueries::part);
    }

    /** Single pieces are checked for recalls and holds of themselves, their lot, their batch and their part number. */
    private static Sql coded(ProductId product, BatchRef ref, int index, PartyId brandParty) {
        Sql makers =
                Sql.of("""
                SELECT COALESCE(BIT_OR(CASE WHEN e.author = ? AND NOT (e.act = 'commission' AND ?) THEN 1 ELSE 2 END), 0)
                FROM (?) e WHERE e.ref = p.part_ref AND e.first_index <= p.part_last AND e.last_index >= p.part_first""", brandParty, Sql.of(PartMakerQueries.isDrawn("e.ref")), PartOriginQueries.makingSteps());
        Sql held =
                Sql.of("""
                SELECT COALESCE(MAX(IF(h.reason = ? AND h.placed_by_name = 'JiTrace', 1, 2)), 0) FROM part_hold h WHERE h.lifted_at = 0
                  AND (h.scope = 'items' AND h.target = p.part_ref AND h.first_index <= p.part_last AND h.last_index >= p.part_first
                    OR h.scope = 'lot' AND ?)""", StandardHoldReasons.CRITICAL_FAULT.stored(), InstalledPartQueries.codedIsOfLot("h.target"));
        return Sql.of(
                """
                SELECT l.part_id, p.part_last - p.part_first + 1 AS pieces, p.in_time AS since, p.in_time AS latest,
                  (?) AS makers, ? AS recalled, (?) AS held, l.unit, ? AS used
                FROM (?) p JOIN bill_line l ON l.part_id = p.product_id AND ?""",
                makers,
                InstalledPartQueries.CODED_IS_RECALLED,
                held,
                InstalledPartQueries.CODED_WAS_USED,
                InstalledPartQueries.codedPartsIn(ref, index),
                isShownLine(product));
    }

    /** Counted pieces are checked for those of their lot. */
    private static Sql counted(ProductId product, BatchRef ref, int index) {
        Sql arrivals =
                Sql.of("(?) v WHERE v.holder = k.holder AND v.lot = k.lot", InstalledPartQueries.countedArrivals());
        return Sql.of(
                """
                SELECT l.part_id, k.qty, (SELECT MIN(v.block_time) FROM ?), (SELECT MAX(v.block_time) FROM ?), 0, ?,
                  2 * EXISTS (SELECT 1 FROM part_hold h WHERE h.lifted_at = 0 AND h.scope = 'lot' AND h.target = k.lot), l.unit, FALSE
                FROM (?) k JOIN bill_line l ON l.part_id = k.product_id AND ?""",
                arrivals,
                arrivals,
                InstalledPartQueries.COUNTED_IS_RECALLED,
                InstalledPartQueries.countedPartsIn(ref, index),
                isShownLine(product));
    }

    private static Sql isShownLine(ProductId product) {
        return Sql.of(
                "l.shown AND l.bill_id = (SELECT m.id FROM bill_of_material m WHERE m.product_id = ? ORDER BY m.version DESC LIMIT 1)",
                product);
    }

    private static PublicPartView part(ResultSet row) throws SQLException {
        Condition condition = row.getBoolean("any_recalled")
                ? Condition.RECALLED
                : row.getInt("hold") > 0 ? Condition.HELD : Condition.IN_ORDER;
        return new PublicPartView(
                row.getString("name"),
                row.getLong("all_pieces"),
                new BuiltIn(row.getLong("first_time"), row.getLong("last_time")),
                Maker.of(row.getInt("all_makers")),
                condition,
                MaterialMeasureUnit.valueOf(row.getString("material_unit")),
                row.getBoolean("any_used"),
                condition == Condition.HELD && row.getInt("hold") == HELD_BY_NOTICE);
    }

    /** The first few of each shown part number that have codes. */
    public List<ItemReference> withCodes(ProductId product, BatchRef ref, int index, int eachMax) {
        Set<ProductId> shown = billOfMaterialRepository.of(product).stream()
                .flatMap(bill -> bill.lines().stream())
                .filter(BillOfMaterialView.Line::shown)
                .map(BillOfMaterialView.Line::part)
                .collect(Collectors.toSet());
        Map<ProductId, List<PartQueries.CodedContent>> byPart =
                partQueries.codedContents(ref, new IndexSpan(index, index)).stream()
                        .collect(Collectors.groupingBy(some -> batchLotAndProductQueries
                                .findBatch(some.ref())
                                .map(CertifiedBatch::productId)
                                .orElse(ProductId.NONE)));
        return shown.stream()
                .flatMap(part -> byPart.getOrDefault(part, List.of()).stream()
                        .flatMap(some -> IntStream.rangeClosed(some.first(), some.last())
                                .mapToObj(one -> new ItemReference(some.ref().value(), one)))
                        .limit(eachMax))
                .toList();
    }
}
