package com.jitrace.app.goods.outcome;

import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds in the text of a refusal what the validators found wrong, and with which goods. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
public class ChainRefusalExplainer {
    private static final Pattern DETAIL = Pattern.compile("entry ([0-9]{1,4}): (.*)", Pattern.DOTALL);

    /** The findings with the words that identify them; the first match counts. */
    public enum Finding {
        ISSUED("is issued, not"),
        NOT_SOLD("is released, not sold"),
        RELEASED("is released, not"),
        SOLD("is sold"),
        OWNED("is owned"),
        CANCELLED("is cancelled"),
        DESTROYED("is destroyed"),
        BUILT_IN("is consumed"),
        NOT_HELD("does not hold"),
        NOT_SENT("on their way to the author|on its way to the author"),
        UNDER_WAY("is under way"),
        PACKED("is packed in|is inside another"),
        RECALLED("is recalled|^(batch|product|lot)\\.");

        private final Pattern words;

        Finding(String words) {
            this.words = Pattern.compile(words);
        }
    }

    /** @param some whether the finding concerns some of several goods; otherwise there is only one */
    public record Said(Finding finding, ItemRangeOrUnit goods, boolean some) {}

    private final Databases databases;

    private final UnitLabelRepository unitLabelRepository;
    private final CurrentUser user;
    private final OutboxRepository outboxRepository;

    @Inject
    ChainRefusalExplainer(
            Databases databases,
            UnitLabelRepository unitLabelRepository,
            CurrentUser user,
            OutboxRepository outboxRepository) {
        this.databases = databases;

        this.unitLabelRepository = unitLabelRepository;
        this.user = user;
        this.outboxRepository = outboxRepository;
    }

    /** The finding for a refused record; empty when the refusal was not about the state of goods. */
    public Optional<Said> find(long submission) {
        return databases.inTransaction(
                user.required().organisation(),
                () -> outboxRepository
                        .refused(submission)
                        .flatMap(refused -> said(refused.detail(), refused.statements()))
                        .map(said -> labelled(said)));
    }

    static Optional<Said> said(String detail, List<Statement> statements) {
        Matcher entry = DETAIL.matcher(detail);
        if (!entry.matches() || Integer.parseInt(entry.group(1)) >= statements.size()) {
            return Optional.empty();
        }
        for (Finding finding : Finding.values()) {
            if (finding.words.matcher(entry.group(2)).find()) {
                return goods(statements.get(Integer.parseInt(entry.group(1))))
                        .map(goods -> new Said(finding, goods, goods.count() > 1));
            }
        }
        return Optional.empty();
    }

    private static Optional<ItemRangeOrUnit> goods(Statement statement) {
        if (statement instanceof MovementStatement movement) {
            return movement.goods() instanceof EventGoods.Loose loose
                    ? Optional.of(stretch(loose.items()))
                    : Optional.of(ItemRangeOrUnit.unit(((EventGoods.OfUnit) movement.goods()).unit()));
        } else if (statement instanceof PackingStatement packing) {
            return packing.contents().items().isEmpty()
                    ? Optional.of(
                            ItemRangeOrUnit.unit(packing.contents().units().get(0)))
                    : Optional.of(stretch(packing.contents().items()));
        }
        return Optional.empty();
    }

    /** The range from the first to the last item of the first batch. */
    private static ItemRangeOrUnit stretch(List<BatchItems> items) {
        IndexRanges ranges = items.get(0).ranges();
        return ItemRangeOrUnit.items(
                new BatchRef(items.get(0).batch()), ranges.ranges().get(0).first(), ranges.last());
    }

    private Said labelled(Said said) {
        return said.goods().isItems()
                ? said
                : new Said(
                        said.finding(),
                        ItemRangeOrUnit.unit(unitLabelRepository
                                .sscc(said.goods().unit())
                                .orElse(said.goods().unit())),
                        said.some());
    }
}
