package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds the suppliers' lots of some goods, in the manufacturer's open database. */
@Dependent
class SupplierLotQueries {
    private static final int LEVELS_MAX = 10;

    private record Row(
            String number,
            PartyId party,
            String supplier,
            ProductId productId,
            String part,
            BatchRef ref,
            int firstIndex,
            int lastIndex) {}

    private final Session session;
    private final PartQueries partQueries;

    @Inject
    SupplierLotQueries(Session session, PartQueries partQueries) {
        this.session = session;
        this.partQueries = partQueries;
    }

    /** The lots to which these items belong, by supplier and number. */
    List<SupplierLot> of(ItemSet items) {
        return items.refs().stream()
                .sorted()
                .flatMap(ref -> records(ref, items.indices(ref)).stream())
                .collect(Collectors.groupingBy(row -> List.of(row.party(), row.productId(), row.number())))
                .values()
                .stream()
                .map(rows -> lot(rows, items))
                .filter(lot -> !lot.items().isEmpty())
                .sorted(Comparator.comparing(SupplierLot::supplier)
                        .thenComparing(SupplierLot::part)
                        .thenComparing(SupplierLot::number))
                .toList();
    }

    private static SupplierLot lot(List<Row> rows, ItemSet among) {
        Row any = rows.getFirst();
        ItemSet recorded = ItemSet.of(rows.stream()
                .map(row -> new ItemNumberRange(row.ref(), row.firstIndex(), row.lastIndex()))
                .toList());
        return new SupplierLot(any.number(), any.party(), any.supplier(), any.part(), recorded.and(among));
    }

    private List<Row> records(BatchRef ref, BitSet items) {
        return Sql.of(
                        """
                SELECT IF(r.lot = '', r.serial, r.lot) AS number, r.author_party AS party, s.name AS supplier, r.product_id,
                  p.name AS part, r.ref, r.first_index, r.last_index
                FROM part_record r JOIN partner s ON s.party_id = r.author_party JOIN product p ON p.id = r.product_id
                WHERE r.ref = ? AND r.first_index < ? AND r.last_index >= ? AND ?
                  AND NOT EXISTS (SELECT 1 FROM outbox o WHERE o.id = r.outbox_id AND o.state = 'REFUSED')""",
                        ref,
                        items.length(),
                        items.nextSetBit(0),
                        PartQueries.mayOverlap("r.first_index", "r.last_index", items))
                .list(session, Row.class);
    }

    /** The lots of the parts that are in these items now, at any depth, and are not among them. */
    List<SupplierLot> inside(ItemSet items) {
        ItemSet seen = items;
        ItemSet level = items;
        for (int depth = 0; depth < LEVELS_MAX && !level.isEmpty(); depth++) {
            level = contents(level).without(seen);
            seen = seen.or(level);
        }
        return of(seen.without(items));
    }

    private ItemSet contents(ItemSet items) {
        List<ItemNumberRange> parts = new ArrayList<>();
        for (BatchRef ref : items.refs()) {
            BitSet wholes = items.indices(ref);
            partQueries.codedContents(ref, new IndexSpan(wholes.nextSetBit(0), wholes.length() - 1)).stream()
                    .filter(some -> wholes.get(some.item()))
                    .forEach(some -> parts.add(new ItemNumberRange(some.ref(), some.first(), some.last())));
        }
        return ItemSet.of(parts);
    }
}
