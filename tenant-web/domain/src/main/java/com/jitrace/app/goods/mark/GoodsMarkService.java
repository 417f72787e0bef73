package com.jitrace.app.goods.mark;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Marks a brand's goods as lost, stolen or testers, and lifts such marks. Consumers' pages follow at once. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class GoodsMarkService {
    public static final int WORDS_CHARACTERS_MAX = 2_000;

    public sealed interface Outcome {}

    /**
     * @param id of the new statement; empty when marks were lifted
     * @param items whose mark has changed; 0 for a product
     * @param sold items that were left out of a loss, because a shop has recorded their sale
     */
    public record Marked(Optional<Long> id, int items, int sold) implements Outcome {}

    /** Nothing was stored. */
    public record NotMarked(List<MovementRefusal> refusals) implements Outcome {
        NotMarked(String key) {
            this(List.of(new MovementRefusal("", key)));
        }
    }

    private final UnitOfWork unitOfWork;
    private final MarkTargetFinder markTargetFinder;
    private final EventPublisher eventPublisher;
    private final SecurityLog log;
    private final GoodsMarkRepository goodsMarkRepository;

    @Inject
    GoodsMarkService(
            UnitOfWork unitOfWork,
            MarkTargetFinder markTargetFinder,
            EventPublisher eventPublisher,
            SecurityLog log,
            GoodsMarkRepository goodsMarkRepository) {
        this.unitOfWork = unitOfWork;
        this.markTargetFinder = markTargetFinder;
        this.eventPublisher = eventPublisher;
        this.log = log;
        this.goodsMarkRepository = goodsMarkRepository;
    }

    /**
     * Replaces any earlier mark of these goods.
     *
     * @param words a note for colleagues, or ""
     */
    public Outcome mark(MarkTargetInput goods, GoodsMarkKind mark, String words) {
        if (words.length() > WORDS_CHARACTERS_MAX) {
            return new NotMarked("goods-mark.words-long");
        } else if (mark.stopsGoods() && goods.kind() == MarkTargetInput.Kind.PRODUCT) {
            return new NotMarked("goods-mark.whole-product");
        }
        MarkTargetFinder.Target target = markTargetFinder.find(goods);
        if (!target.refusals().isEmpty()) {
            return new NotMarked(target.refusals());
        }
        return unitOfWork.inTransaction(() -> {
            Outcome outcome = mark == GoodsMarkKind.NONE ? lift(target) : set(target, mark, words.strip());
            if (outcome instanceof Marked) {
                publish(mark, target.title());
            }
            return outcome;
        });
    }

    private Outcome set(MarkTargetFinder.Target target, GoodsMarkKind mark, String words) {
        ItemSet sold = mark.stopsGoods() ? markTargetFinder.sold(target.items()) : ItemSet.NONE;
        ItemSet items = target.items().without(sold);
        if (items.isEmpty() && target.productId().isEmpty()) {
            return new NotMarked(sold.isEmpty() ? "goods-mark.no-goods" : "goods-mark.all-sold");
        }
        long now = unitOfWork.now();

        goodsMarkRepository.remove(items, now);
        goodsMarkRepository.remove(target.productId(), now);
        long id = goodsMarkRepository.add(
                new GoodsMarkDetails(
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

    private Outcome lift(MarkTargetFinder.Target target) {

        int items = goodsMarkRepository.remove(target.items(), unitOfWork.now());
        return items > 0 || goodsMarkRepository.remove(target.productId(), unitOfWork.now())
                ? new Marked(Optional.empty(), items, 0)
                : new NotMarked("goods-mark.not-marked");
    }

    /** Lifts a statement from all its goods; false if there is none with this id. */
    public boolean lift(long id) {
        return unitOfWork.inTransaction(() -> {
            Optional<GoodsMarkEntity> found = goodsMarkRepository.find(id);
            found.filter(GoodsMarkEntity::isInForce).ifPresent(marked -> {
                goodsMarkRepository.lift(id, unitOfWork.now());
                publish(GoodsMarkKind.NONE, marked.getTitle());
            });
            return found.isPresent();
        });
    }

    public ListRows<GoodsMarkDetails> page(ListQuery query) {

        return unitOfWork
                .inTransaction(() -> goodsMarkRepository.pageIds(query))
                .load(ids -> unitOfWork.inTransaction(() -> goodsMarkRepository.findInOrder(ids)));
    }

    private void publish(GoodsMarkKind mark, String title) {
        eventPublisher.publish(new GoodsMarkedEvent(unitOfWork.newId()));
        log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.GOODS_MARKED, mark + ": " + title);
    }
}
