package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.hibernate.Session;

/** Queries about which parts are built into which items, in the caller's transaction. */
@Dependent
public class PartQueries {

    private final Session session;
    private final ItemRunRepository itemRunRepository;

    @Inject
    PartQueries(Session session, ItemRunRepository itemRunRepository) {
        this.session = session;
        this.itemRunRepository = itemRunRepository;
    }

    /** Every part that is or was in an item, in the order of the log; at most {@code rowsMax} rows. */
    public List<InstalledPartRange> partsOf(BatchRef ref, int index, int rowsMax) {
        return partsOf(ref, new IndexSpan(index, index), rowsMax);
    }

    /** The same for a range of items, item by item. */
    public List<InstalledPartRange> partsOf(BatchRef ref, IndexSpan items, int rowsMax) {
        return session.createQuery(
                        "from InstalledPartRange p where p.parentRef = :ref and p.parentIndex between :first and :last"
                                + " order by p.parentIndex, p.id.leafIndex, p.id.partRef, p.id.partFirst",
                        InstalledPartRange.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("first", items.first())
                .setParameter("last", items.last())
                .setMaxResults(rowsMax)
                .list();
    }

    /**
     * Every item into which the parts are or were built, in the order of the parts' indices; at most {@code rowsMax} rows. A part is in one item at
     * a time. So, of the rows that begin before the first part, only those already taken out and the last one still inside can contain it.
     */
    public List<InstalledPartRange> usesOf(BatchRef ref, IndexSpan parts, int rowsMax) {
        List<InstalledPartRange> uses = new ArrayList<>(session.createQuery(
                        "from InstalledPartRange p where p.id.partRef = :ref and p.outLeaf > 0 and p.id.partFirst < :first"
                                + " and p.partLast >= :first order by p.id.partFirst, p.id.leafIndex",
                        InstalledPartRange.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("first", parts.first())
                .setMaxResults(rowsMax)
                .list());
        lastBefore(ref, parts.first()).ifPresent(uses::add);
        uses.addAll(session.createQuery(
                        "from InstalledPartRange p where p.id.partRef = :ref and p.id.partFirst between :first and :last"
                                + " order by p.id.partFirst",
                        InstalledPartRange.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("first", parts.first())
                .setParameter("last", parts.last())
                .setMaxResults(rowsMax)
                .list());
        return uses.size() > rowsMax ? uses.subList(0, rowsMax) : uses;
    }

    /** The row of parts still inside an item that begins before the index and contains it. */
    private Optional<InstalledPartRange> lastBefore(BatchRef ref, int index) {
        return session.createQuery(
                        "from InstalledPartRange p where p.id.partRef = :ref and p.outLeaf = 0 and p.id.partFirst < :index"
                                + " order by p.id.partFirst desc",
                        InstalledPartRange.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("index", index)
                .setMaxResults(1)
                .uniqueResultOptional()
                .filter(use -> use.parts().last() >= index);
    }

    /** Receives the first and last index of the parts in a row, and the item that contains them. */
    @FunctionalInterface
    public interface Bond {
        void is(int first, int last, BatchRef parentRef, int parentIndex);
    }

    /** Reads the items that now contain one of these parts, or a range of parts near them; without entities, for sums over many rows. */
    public void insideNow(BatchRef ref, BitSet parts, Bond bond) {
        Sql query = Sql.of(
                """
                SELECT part_first, part_last, parent_ref, parent_index FROM rm_part FORCE INDEX (rm_part_inside)
                WHERE part_ref = ? AND out_leaf = 0 AND ? AND part_first < ? AND part_first >= COALESCE(
                  (SELECT MAX(b.part_first) FROM rm_part b WHERE b.part_ref = ? AND b.out_leaf = 0 AND b.part_first <= ?), 0)""", ref, mayOverlap("part_first", "part_last", parts), parts.length(), ref, parts.nextSetBit(0));
        query.stream(session, row -> {
            bond.is(
                    row.getInt("part_first"),
                    row.getInt("part_last"),
                    new BatchRef(row.getString("parent_ref")),
                    row.getInt("parent_index"));
            return true;
        });
    }

    /** Parts first…last of a batch that are in the item with this index. */
    public record CodedContent(int item, BatchRef ref, int first, int last) {}

    /** Pieces without codes that are in the item with this index. */
    public record CountedContent(int item, ProductId product, String lot) {}

    /** Parts first…last that are in some item, and the party that built them in. */
    public record Fitting(int first, int last, PartyId party) {}

    public List<CodedContent> codedContents(BatchRef ref, IndexSpan items) {
        return Sql.of(
                        "SELECT parent_index, part_ref, part_first, part_last FROM rm_part WHERE parent_ref = ? AND parent_index BETWEEN ? AND ? AND out_leaf = 0",
                        ref,
                        items.first(),
                        items.last())
                .list(
                        session,
                        row -> new CodedContent(
                                row.getInt("parent_index"),
                                new BatchRef(row.getString("part_ref")),
                                row.getInt("part_first"),
                                row.getInt("part_last")));
    }

    public List<CountedContent> countedContents(BatchRef ref, IndexSpan items) {
        return Sql.of(
                        "SELECT CAST(SUBSTRING(s.holder, 7) AS SIGNED) AS item, l.product_id, s.lot FROM rm_stock s JOIN rm_lot l ON l.id = s.lot"
                                + " WHERE s.holder LIKE ? AND CAST(SUBSTRING(s.holder, 7) AS SIGNED) BETWEEN ? AND ?",
                        ref + "/%",
                        items.first(),
                        items.last())
                .list(
                        session,
                        row -> new CountedContent(
                                row.getInt("item"), new ProductId(row.getString("product_id")), row.getString("lot")));
    }

    /** The items that contain counted pieces of these lots, or of these products. */
    public List<ItemReference> itemsWithPiecesOf(Collection<String> lotsAndProducts) {
        return Sql.of("""
                SELECT SUBSTRING(s.holder, 1, 5) AS ref, CAST(SUBSTRING(s.holder, 7) AS SIGNED) AS item
                FROM rm_lot l JOIN rm_stock s ON s.lot = l.id WHERE (l.id IN (?) OR l.product_id IN (?)) AND s.holder LIKE '_____/%'""", lotsAndProducts, lotsAndProducts)
                .list(session, row -> new ItemReference(row.getString("ref"), row.getInt("item")));
    }

    /** Those that overlap these parts. */
    public List<Fitting> fittings(BatchRef ref, IndexSpan parts) {
        return Sql.of(
                        "SELECT part_first, part_last, in_author FROM rm_part WHERE part_ref = ? AND out_leaf = 0 AND part_first <= ? AND part_last >= ?",
                        ref,
                        parts.last(),
                        parts.first())
                .list(
                        session,
                        row -> new Fitting(
                                row.getInt("part_first"),
                                row.getInt("part_last"),
                                new PartyId(row.getString("in_author"))));
    }

    /** The same query as {@link #hasContents}, for a cache. */
    public static final QueryCache.Query<Boolean> HAS_CONTENTS = new QueryCache.Query<>("rm_part", "rm_stock");

    /** Whether anything was built into an item of this batch. */
    public boolean hasContents(BatchRef ref) {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM rm_part WHERE parent_ref = ?) OR EXISTS (SELECT 1 FROM rm_stock WHERE holder LIKE ?)",
                                ref,
                                ref + "/%")
                        .number(session)
                == 1;
    }

    /** The end of a query for the rows {@code u} of parts that were taken out of an item after its sale. */
    public static final String USED_PARTS = """
            FROM rm_part u WHERE u.out_leaf > 0 AND (SELECT SUM(IF(g.act = 'correct', -1, 1)) FROM rm_event g WHERE g.ref = u.parent_ref
              AND (g.act IN ('sell', 'claim') OR g.act = 'correct' AND g.prior_status = 'sold')
              AND u.parent_index BETWEEN g.first_index AND g.last_index AND g.leaf_index < u.out_leaf) > 0
            """;

    /** The indices of a batch's parts that were taken out of a sold item, as far as they are near these. */
    public BitSet used(BatchRef ref, IndexSpan parts) {
        BitSet used = new BitSet();
        Sql.of(
                        "SELECT u.part_first, u.part_last " + USED_PARTS
                                + " AND u.part_ref = ? AND u.part_first <= ? AND u.part_last >= ?",
                        ref,
                        parts.last(),
                        parts.first())
                .list(session, row -> new IndexSpan(row.getInt("part_first"), row.getInt("part_last")))
                .forEach(span -> used.set(span.first(), span.last() + 1));
        return used;
    }

    /** Largest number of neighbouring items in one query for counted pieces. */
    private static final int COUNTED_ITEMS_MAX = 1_000;

    /**
     * Counted pieces that were built into neighbouring items, in the order of the log; considers the first 1,000 items and returns at most {@code
     * rowsMax} rows.
     */
    public List<CountedPartsMovement> countedInto(BatchRef ref, IndexSpan items, int rowsMax) {
        List<String> names = IntStream.rangeClosed(items.first(), items.last())
                .limit(COUNTED_ITEMS_MAX)
                .mapToObj(index -> ref + "/" + index)
                .toList();
        return session.createQuery(
                        "from CountedPartsMovement e where e.toHolder in (:items) order by e.id.leafIndex",
                        CountedPartsMovement.class)
                .setParameterList("items", names)
                .setMaxResults(rowsMax)
                .list();
    }

    /** Parts of a batch that are in an item at present. */
    public List<InstalledPartRange> inside(BatchRef ref, IndexSpan parts, BatchRef parentRef, int parentIndex) {
        return session.createQuery(
                        "from InstalledPartRange p where p.parentRef = :parent and p.parentIndex = :index and p.id.partRef = :ref"
                                + " and p.outLeaf = 0 and p.id.partFirst <= :last and p.partLast >= :first"
                                + " order by p.id.partFirst",
                        InstalledPartRange.class)
                .setParameter("parent", Sql.ascii(parentRef))
                .setParameter("index", parentIndex)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("first", parts.first())
                .setParameter("last", parts.last())
                .list();
    }

    public List<ItemRun> itemsOf(String lot) {
        return itemRunRepository.where(Sql.of("r.lot = ?", lot));
    }

    /** Whether a lot has items, or ever had counted pieces. */
    public boolean hasGoods(String lot) {
        return !itemsOf(lot).isEmpty() || !flowsOf(lot, 1).isEmpty();
    }

    public Optional<CertifiedLot> lot(String id) {
        return Optional.ofNullable(session.find(CertifiedLot.class, id));
    }

    public Optional<UncodedPartStock> stock(String lot, String holder) {
        return Optional.ofNullable(session.find(UncodedPartStock.class, new UncodedPartStock.Id(lot, holder)));
    }

    /** Counted parts at a holder, in the order of their lots. */
    public List<UncodedPartStock> stockAt(String holder) {
        return session.createQuery(
                        "from UncodedPartStock s where s.id.holder = :holder order by s.id.lot", UncodedPartStock.class)
                .setParameter("holder", holder)
                .list();
    }

    /** Counted pieces in an item by lot, as far as this organisation may see the entries. */
    public Map<String, Long> countedIn(String item) {
        Map<String, Long> pieces = new TreeMap<>();
        session.createQuery(
                        "from CountedPartsMovement e where e.toHolder = :item or e.fromHolder = :item order by e.id.leafIndex",
                        CountedPartsMovement.class)
                .setParameter("item", item)
                .list()
                .forEach(event -> pieces.merge(
                        event.lot(),
                        event.flow().to().equals(item)
                                ? event.flow().qty()
                                : -event.flow().qty(),
                        Long::sum));
        pieces.values().removeIf(qty -> qty <= 0);
        return pieces;
    }

    /** The holders of a lot's pieces; at most {@code rowsMax} rows. */
    public List<UncodedPartStock> stockOf(String lot, int rowsMax) {
        return Sql.of("SELECT holder, qty FROM rm_stock WHERE lot = ? ORDER BY holder LIMIT ?", lot, rowsMax)
                .list(
                        session,
                        row -> new UncodedPartStock(
                                new UncodedPartStock.Id(lot, row.getString("holder")), row.getLong("qty")));
    }

    /** The entries that moved a lot's counted pieces, in the order of the log; at most {@code rowsMax} rows. */
    public List<CountedPartsMovement> flowsOf(String lot, int rowsMax) {
        return session.createQuery(
                        "from CountedPartsMovement e where e.id.lot = :lot order by e.id.leafIndex",
                        CountedPartsMovement.class)
                .setParameter("lot", lot)
                .setMaxResults(rowsMax)
                .list();
    }

    /**
     * The condition that a row is about one of these items, or about a range, which the caller must compare itself. It lets the database
     * skip the rows between scattered items, which is much cheaper than sending them.
     *
     * @param items indices in a batch, at least one
     */
    public static Sql mayOverlap(String firstColumn, String lastColumn, BitSet items) {
        int lowest = items.nextSetBit(0);
        Sql first = Sql.of(firstColumn);
        Sql bit = Sql.of("(? - ?)", first, lowest);
        return Sql.of(
                "(? > ? OR ? >= 0 AND (ASCII(SUBSTRING(?, (? >> 3) + 1, 1)) >> (? & 7)) & 1)",
                Sql.of(lastColumn),
                first,
                bit,
                items.get(lowest, items.length()).toByteArray(),
                bit,
                bit);
    }

    public List<IndexSpan> partsFromBatch(BatchRef itemRef, int index, BatchRef ref) {
        return Sql.of(
                        "SELECT part_first, part_last FROM rm_part WHERE parent_ref = ? AND parent_index = ? AND part_ref = ? AND out_leaf = 0",
                        itemRef,
                        index,
                        ref)
                .list(session, row -> new IndexSpan(row.getInt("part_first"), row.getInt("part_last")));
    }
}
