package com.jitrace.app.goods.mark;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.feature.FeatureUsageProbe;
import com.jitrace.app.organisation.feature.OptionalBrandFeature;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** A brand's marks of goods, in the caller's transaction on its database. An item has one mark; its own goes before its product's. */
@Dependent
public class GoodsMarkRepository {

    /** For callers that cache what they read here. */
    public static final List<String> TABLES = List.of("goods_mark", "goods_mark_item");

    private record MarkedRange(int firstIndex, int lastIndex, long markId) {}

    private final Session session;

    @Inject
    GoodsMarkRepository(Session session) {
        this.session = session;
    }

    /** Returns the products of which all items are testers. */
    public List<ProductId> testerProductIds() {
        return testerProducts().ids(session, ProductId::new);
    }

    private static Sql testerProducts() {
        return Sql.of("SELECT product_id FROM goods_mark WHERE product_id > '' AND lifted_at = 0");
    }

    public GoodsMarkKind of(BatchRef ref, int index, ProductId productId) {
        return GoodsMarkKind.valueOf(Sql.of(
                        "SELECT COALESCE((SELECT m.mark FROM goods_mark_item i JOIN goods_mark m ON m.id = i.mark_id WHERE i.ref = ? AND i.first_index <= ? AND i.last_index >= ? LIMIT 1), IF(? IN (?), 'TESTER', 'NONE'))",
                        ref,
                        index,
                        index,
                        productId,
                        testerProducts())
                .texts(session)
                .getFirst());
    }

    /** The lost and stolen items by batch. */
    public Map<BatchRef, List<IndexSpan>> newestLostRanges(int rangesMax) {
        return Sql.of(
                        "SELECT i.* FROM goods_mark_item i JOIN goods_mark m ON m.id = i.mark_id WHERE m.mark IN (?) ORDER BY m.id DESC LIMIT ?",
                        GoodsMarkKind.stoppingNames(),
                        rangesMax)
                .list(
                        session,
                        row -> new ItemNumberRange(
                                new BatchRef(row.getString("ref")),
                                row.getInt("first_index"),
                                row.getInt("last_index")))
                .stream()
                .collect(Collectors.groupingBy(
                        ItemNumberRange::ref, Collectors.mapping(ItemNumberRange::span, Collectors.toList())));
    }

    /** The losses of which some items are not found yet. */
    public List<GoodsMarkDetails> losses() {
        return rowsWhere(Sql.of("lifted_at = 0 AND mark IN (?)", GoodsMarkKind.stoppingNames()))
                .list(session, GoodsMarkDetails.class);
    }

    /** The columns of {@link GoodsMarkDetails} for the marks that meet a condition. */
    private static Sql rowsWhere(Sql condition) {
        return Sql.of(
                "SELECT m.*, (SELECT COALESCE(SUM(last_index - first_index + 1), 0) FROM goods_mark_item WHERE mark_id = m.id) AS items"
                        + " FROM goods_mark m WHERE ?",
                condition);
    }

    /** Stores a new statement about items that have no mark, and returns its id. */
    public long add(GoodsMarkDetails marked, ItemSet items) {
        GoodsMarkEntity mark = new GoodsMarkEntity(marked);
        session.persist(mark);
        insert(mark.getId(), items);
        return mark.getId();
    }

    /** Takes their marks from these items, and returns how many had one. */
    int remove(ItemSet items, long now) {
        int removed = 0;
        for (BatchRef ref : new TreeSet<>(items.refs())) {
            Map<Long, List<ItemNumberRange>> byMark = Sql.of(
                            "SELECT first_index, last_index, mark_id FROM goods_mark_item WHERE ref = ? FOR UPDATE",
                            ref)
                    .list(session, MarkedRange.class)
                    .stream()
                    .collect(Collectors.groupingBy(
                            MarkedRange::markId,
                            Collectors.mapping(
                                    row -> new ItemNumberRange(ref, row.firstIndex(), row.lastIndex()),
                                    Collectors.toList())));
            Sql.of("DELETE FROM goods_mark_item WHERE ref = ?", ref).execute(session);
            for (Map.Entry<Long, List<ItemNumberRange>> mark : byMark.entrySet()) {
                ItemSet marked = ItemSet.of(mark.getValue());
                removed += marked.and(items).count();
                insert(mark.getKey(), marked.without(items));
            }
        }
        Sql.of(
                        "UPDATE goods_mark SET lifted_at = ? WHERE product_id = '' AND lifted_at = 0 AND id NOT IN (SELECT mark_id FROM goods_mark_item)",
                        now)
                .execute(session);
        return removed;
    }

    /** False if the product had no mark. */
    boolean remove(ProductId productId, long now) {
        List<Long> marks = Sql.of(
                        "SELECT id FROM goods_mark WHERE product_id = ? AND product_id <> '' AND lifted_at = 0",
                        productId)
                .list(session, row -> row.getLong("id"));
        marks.forEach(id -> lift(id, now));
        return !marks.isEmpty();
    }

    Optional<GoodsMarkEntity> find(long id) {
        return Optional.ofNullable(session.find(GoodsMarkEntity.class, id));
    }

    /** It locks the items before their mark, as {@link #remove(ItemSet, long)} does. */
    void lift(long id, long now) {
        Sql.of("DELETE FROM goods_mark_item WHERE mark_id = ?", id).execute(session);
        RowLocks.lock(session, GoodsMarkEntity.class, id).ifPresent(mark -> mark.lift(now));
        session.flush();
    }

    private void insert(long id, ItemSet items) {
        Sql.insert(
                session,
                "INSERT INTO goods_mark_item (ref, first_index, last_index, mark_id)",
                items.stretches().stream()
                        .map(some -> List.of(some.ref(), some.first(), some.last(), id))
                        .toList(),
                "");
    }

    ListRows<String> pageIds(ListQuery query) {
        SqlList list = new SqlList(
                        "id",
                        Sql.of("goods_mark WHERE ?", SqlList.containing(query.text(), "title, words, who")),
                        "lifted_at > 0, id DESC")
                .sortable("goods", "title")
                .sortable("state", "mark")
                .sortable("when", "marked_at");
        return list.keys(session, query);
    }

    List<GoodsMarkDetails> findInOrder(List<String> ids) {
        return rowsWhere(SqlList.inOrder("id", ids)).list(session, GoodsMarkDetails.class);
    }

    @Produces
    static FeatureUsageProbe useOfGoodsMark() {
        return new FeatureUsageProbe(OptionalBrandFeature.MARKS, "SELECT 1 FROM goods_mark");
    }
}
