package com.jitrace.app.goods.mark;

import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.feature.Feature;
import com.jitrace.app.organisation.feature.FeatureUse;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Marks a brand's goods as lost, stolen or testers, and lifts such marks. Consumers' pages follow at once. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class MarkingGoods {
    public static final int WORDS_CHARACTERS_MAX = 2_000;

    public sealed interface Outcome {}

    /**
     * @param id of the new statement; empty when marks were lifted
     * @param items whose mark has changed; 0 for a product
     * @param sold items that were left out of a loss, because a shop has recorded their sale
     */
    public record Marked(Optional<Long> id, int items, int sold) implements Outcome {}

    /** Nothing was stored. */
    public record NotMarked(List<Refusal> refusals) implements Outcome {
        NotMarked(String key) {
            this(List.of(new Refusal("", key)));
        }
    }

    private final UnitOfWork unitOfWork;
    private final MarkTargets targets;
    private final Events events;
    private final SecurityLog log;

    @Inject
    MarkingGoods(UnitOfWork unitOfWork, MarkTargets targets, Events events, SecurityLog log) {
        this.unitOfWork = unitOfWork;
        this.targets = targets;
        this.events = events;
        this.log = log;
    }

    /**
     * Replaces any earlier mark of these goods.
     *
     * @param words a note for colleagues, or ""
     */
    public Outcome mark(GoodsName goods, GoodsMark mark, String words) {
        if (words.length() > WORDS_CHARACTERS_MAX) {
            return new NotMarked("goods-mark.words-long");
        } else if (mark.isLoss() && goods.kind() == GoodsName.Kind.PRODUCT) {
            return new NotMarked("goods-mark.whole-product");
        }
        MarkTargets.Target target = targets.find(goods);
        if (!target.refusals().isEmpty()) {
            return new NotMarked(target.refusals());
        }
        return unitOfWork.inOwnDatabase(session -> {
            Outcome outcome =
                    mark == GoodsMark.NONE ? lift(session, target) : set(session, target, mark, words.strip());
            if (outcome instanceof Marked) {
                publish(session, mark, target.title());
            }
            return outcome;
        });
    }

    private Outcome set(Session session, MarkTargets.Target target, GoodsMark mark, String words) {
        Pieces sold = mark.isLoss() ? targets.sold(session, target.items()) : Pieces.NONE;
        Pieces items = target.items().without(sold);
        if (items.isEmpty() && target.productId().isEmpty()) {
            return new NotMarked(sold.isEmpty() ? "goods-mark.no-goods" : "goods-mark.all-sold");
        }
        long now = unitOfWork.now();
        GoodsMarkRepository marks = new GoodsMarkRepository(session);
        marks.remove(items, now);
        marks.remove(target.productId(), now);
        long id = marks.add(
                new MarkedGoods(
                        0,
                        mark,
                        target.productId(),
                        target.title(),
                        words,
                        unitOfWork.user().displayName(),
                        now,
                        0,
                        items.count()),
                items);
        return new Marked(Optional.of(id), items.count(), sold.count());
    }

    private Outcome lift(Session session, MarkTargets.Target target) {
        GoodsMarkRepository marks = new GoodsMarkRepository(session);
        int items = marks.remove(target.items(), unitOfWork.now());
        return items > 0 || marks.remove(target.productId(), unitOfWork.now())
                ? new Marked(Optional.empty(), items, 0)
                : new NotMarked("goods-mark.not-marked");
    }

    /** Lifts a statement from all its goods; false if there is none with this id. */
    public boolean lift(long id) {
        return unitOfWork.inOwnDatabase(session -> {
            GoodsMarkRepository marks = new GoodsMarkRepository(session);
            Optional<MarkedGoods> found = marks.find(id);
            found.filter(marked -> marked.liftedAt() == 0).ifPresent(marked -> {
                marks.lift(id, unitOfWork.now());
                publish(session, GoodsMark.NONE, marked.title());
            });
            return found.isPresent();
        });
    }

    public ListRows<MarkedGoods> page(ListQuery query) {
        SqlList list = new SqlList(
                        "id",
                        Sql.of("goods_mark WHERE ?", SqlList.containing(query.text(), "title, words, who")),
                        "lifted_at > 0, id DESC")
                .sortable("goods", "title")
                .sortable("state", "mark")
                .sortable("when", "marked_at");
        return unitOfWork
                .inOwnDatabase(session -> list.keys(session, query))
                .load(ids ->
                        unitOfWork.inOwnDatabase(session -> new GoodsMarkRepository(session).where(SqlList.inOrder("id", ids))));
    }

    public List<MarkedGoods> list(int offset, int rowsMax) {
        return unitOfWork.inOwnDatabase(
                session -> new GoodsMarkRepository(session).newestFirst(Sql.of("LIMIT ? OFFSET ?", rowsMax, offset)));
    }

    private void publish(Session session, GoodsMark mark, String title) {
        events.publish(session, new GoodsMarked(unitOfWork.newId()));
        log.record(session, unitOfWork.user(), SecurityEvent.Kind.GOODS_MARKED, mark + ": " + title);
    }

    @Produces
    static FeatureUse useOfGoodsMark() {
        return new FeatureUse(Feature.MARKS, "SELECT 1 FROM goods_mark");
    }
}
