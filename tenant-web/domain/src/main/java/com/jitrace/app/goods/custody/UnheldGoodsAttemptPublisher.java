package com.jitrace.app.goods.custody;

import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Publishes attempts to receive or sell goods that the organisation does not have. Call it outside transactions. */
@ApplicationScoped
public class UnheldGoodsAttemptPublisher {
    /** Ranges of items, and units; a longer list says nothing more. */
    private static final int NAMED_GOODS_MAX = 200;

    private static final Set<MovementRefusalReason> ELSEWHERE =
            Set.of(MovementRefusalReason.NOT_HELD, MovementRefusalReason.NOT_SENT, MovementRefusalReason.SOLD);

    private final Databases databases;
    private final EventPublisher eventPublisher;
    private final Clock clock;

    @Inject
    UnheldGoodsAttemptPublisher(Databases databases, EventPublisher eventPublisher, Clock clock) {
        this.databases = databases;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
    }

    /** Notes the goods of those refusals that say they are somewhere else. */
    public void note(OrganisationId self, AuthorisableAct act, String place, Collection<MovementRefusal> refusals) {
        List<ItemRangeOrUnit> goods = refusals.stream()
                .flatMap(refusal -> refusal.code().equals("capture.unknown-unit")
                        ? Stream.of(ItemRangeOrUnit.unit(refusal.subject()))
                        : refusal
                                .blocked()
                                .filter(blocked -> ELSEWHERE.contains(blocked.why()))
                                .map(MovementObstacle::goods)
                                .stream())
                .toList();
        note(
                self,
                act,
                place,
                ItemSet.of(goods.stream()
                        .filter(ItemRangeOrUnit::isItems)
                        .map(some -> new ItemNumberRange(some.ref(), some.first(), some.last()))
                        .toList()),
                goods.stream().map(ItemRangeOrUnit::unit).toList());
    }

    /** @param unknown texts that named nothing; only the numbers of units among them are noted */
    public void note(OrganisationId self, AuthorisableAct act, String place, ItemSet items, List<String> unknown) {
        UnheldGoodsAttemptEvent attempt = new UnheldGoodsAttemptEvent(
                act.written(),
                place,
                items.stretches().stream()
                        .limit(NAMED_GOODS_MAX)
                        .map(some ->
                                new UnheldGoodsAttemptEvent.Items(some.ref().value(), some.first(), some.last()))
                        .toList(),
                unknown.stream()
                        .flatMap(text -> Sscc.read(text).stream())
                        .map(Sscc::value)
                        .distinct()
                        .limit(NAMED_GOODS_MAX)
                        .toList(),
                Duration.ofMillis(clock.millis()).toDays());
        if (!attempt.items().isEmpty() || !attempt.units().isEmpty()) {
            databases.inTransaction(self, () -> {
                eventPublisher.publish(attempt);
                return true;
            });
        }
    }
}
