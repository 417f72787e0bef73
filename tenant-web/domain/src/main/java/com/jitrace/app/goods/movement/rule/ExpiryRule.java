package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

/** Goods are not sold after the day on which their lot expires, at the place of the sale. A best-before day stops nothing. */
@ApplicationScoped
class ExpiryRule implements MovementRule {
    private static final QueryCache.Query<Boolean> ANY_EXPIRED = new QueryCache.Query<>("production_lot");

    private final Databases databases;
    private final QueryCache cache;
    private final Clock clock;
    private final MovementRuleQueries movementRuleQueries;

    @Inject
    ExpiryRule(Databases databases, QueryCache cache, Clock clock, MovementRuleQueries movementRuleQueries) {
        this.cache = cache;
        this.databases = databases;
        this.clock = clock;
        this.movementRuleQueries = movementRuleQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return act == AuthorisableAct.SELL;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        LocalDate day = movement.day()
                .orElseGet(() -> TimeZones.day(
                        clock.millis(), movement.where().map(PlaceInput::region).orElse("")));
        return movement.shares().stream()
                .flatMap(share -> Stream.concat(
                        databases.readOnly(share.party().tenant(), () -> expired(share, day)).stream(),
                        releasedExpired(movement, share, day)))
                .map(MovementObstacle::refusal)
                .toList();
    }

    /** The items that an earlier step of the same list releases with an expired lot. */
    private static Stream<MovementObstacle> releasedExpired(
            Movement movement, SelectionBrandShare share, LocalDate day) {
        return movement.input().earlier().of(share.items()).stream()
                .flatMap(part -> part
                        .value()
                        .release()
                        .flatMap(release -> release.days().expires())
                        .filter(day::isAfter)
                        .map(expiry -> MovementObstacle.of(
                                MovementRefusalReason.EXPIRED,
                                ItemRangeOrUnit.items(part.ref(), part.first(), part.last()),
                                expiry.toString()))
                        .stream());
    }

    private List<MovementObstacle> expired(SelectionBrandShare share, LocalDate day) {

        if (!cache.get(
                ANY_EXPIRED, List.of(share.products(), day), () -> movementRuleQueries.hasExpiredLot(share, day))) {
            return List.of();
        }
        List<String> days = movementRuleQueries.pastExpiryDays(share.products(), day, share.items());
        return days.stream()
                .flatMap(expiry -> movementRuleQueries.goodsExpiringOn(share, expiry).stream()
                        .map(goods -> MovementObstacle.of(MovementRefusalReason.EXPIRED, goods, expiry)))
                .toList();
    }
}
