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
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stopped goods are not sold, and are shipped only back: to their brand, a party that had them before, or another site of their holder. They can always
 * be received and returned.
 */
@ApplicationScoped
class StoppedGoodsRule implements MovementRule {

    private static final Set<MovementRefusalReason> OF_RECALL =
            Set.of(MovementRefusalReason.RECALLED, MovementRefusalReason.ONLY_BACK);

    private final Databases databases;
    private final SelectionResolver resolver;
    private final StoppedGoods stoppedGoods;
    private final MovementRuleQueries movementRuleQueries;
    private final Projector projector;
    private final Clock clock;

    @Inject
    StoppedGoodsRule(
            Databases databases,
            SelectionResolver resolver,
            StoppedGoods stoppedGoods,
            MovementRuleQueries movementRuleQueries,
            Projector projector,
            Clock clock) {
        this.clock = clock;
        this.projector = projector;
        this.databases = databases;
        this.resolver = resolver;
        this.stoppedGoods = stoppedGoods;
        this.movementRuleQueries = movementRuleQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return act == AuthorisableAct.SELL
                || act == AuthorisableAct.ASSEMBLE
                || (act == AuthorisableAct.SHIP
                        && (procedure == Movement.Procedure.PLAIN || procedure == Movement.Procedure.BRAND_ORDER));
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        List<MovementObstacle> found = obstacles(self, movement);
        if (found.stream().anyMatch(stop -> OF_RECALL.contains(stop.why()))) {
            // the recall may have been lifted, and the brand's read model may not know it yet
            movement.shares().stream()
                    .map(share -> share.party().tenant())
                    .distinct()
                    .forEach(projector::follow);
            found = obstacles(self, movement);
        }
        return MovementObstacle.refusals(found);
    }

    private List<MovementObstacle> obstacles(OrganisationId self, Movement movement) {
        return movement.shares().stream()
                .flatMap(share -> resolver.opened(self, share).stream())
                .flatMap(share -> databases.readOnly(share.party().tenant(), () -> obstacles(movement, share)).stream())
                .toList();
    }

    private List<MovementObstacle> obstacles(Movement movement, SelectionBrandShare share) {
        if (movement.act() == AuthorisableAct.SELL) {
            LocalDate day = movement.day()
                    .orElseGet(() -> TimeZones.day(
                            clock.millis(),
                            movement.where().map(PlaceInput::region).orElse("")));
            return Stream.concat(
                            stoppedGoods.among(share.items(), share.products(), Optional.of(day)).stream(),
                            releasedExpired(movement, share, day))
                    .toList();
        }
        Stream<MovementObstacle> stops = stoppedGoods.among(share.items(), share.products(), Optional.empty()).stream();
        // a held item may be reworked, and the bench words the refusal of held and recalled parts itself
        return movement.act() == AuthorisableAct.ASSEMBLE
                ? stops.filter(stop -> stop.why() == MovementRefusalReason.LOST).toList()
                : stops.filter(stop -> !movementRuleQueries.isBack(
                                stop.goods(), share.party().id(), movement.addressee()))
                        .map(StoppedGoodsRule::ofShipment)
                        .toList();
    }

    private static MovementObstacle ofShipment(MovementObstacle stop) {
        return stop.why() == MovementRefusalReason.RECALLED
                ? new MovementObstacle(MovementRefusalReason.ONLY_BACK, stop.goods(), stop.other(), stop.remedy())
                : stop;
    }

    /** The items that an earlier step of the same list releases with an expired lot, which no table has yet. */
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
}
