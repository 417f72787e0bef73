package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.custody.RecalledGoods;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.sync.readmodel.KnownRecalls;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Recalled goods cannot be sold, and are shipped only back: to their brand, their maker, a party that had them before, or another site of their holder. */
@ApplicationScoped
class RecallRule implements MovementRule {
    private final RecalledGoods recalled;
    private final Projector projector;
    private final SelectionResolver resolver;
    private final Databases databases;
    private final KnownRecalls known;

    @Inject
    RecallRule(
            RecalledGoods recalled,
            Projector projector,
            SelectionResolver resolver,
            Databases databases,
            KnownRecalls known) {
        this.known = known;
        this.resolver = resolver;
        this.databases = databases;
        this.recalled = recalled;
        this.projector = projector;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, Act act) {
        return act == Act.SELL
                || (act == Act.SHIP
                        && (procedure == Movement.Procedure.PLAIN || procedure == Movement.Procedure.BRAND_ORDER));
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        if (recalled(self, movement).isEmpty()) {
            return List.of();
        }
        // the recall may have been lifted, and the brand's read model may not know it yet
        movement.shares().stream()
                .map(share -> share.party().tenant())
                .distinct()
                .forEach(projector::follow);
        return BlockedGoods.refusals(recalled(self, movement));
    }

    private List<BlockedGoods> recalled(OrganisationId self, Movement movement) {
        return movement.shares().stream()
                .filter(this::mayBeRecalled)
                .flatMap(share -> movement.act() == Act.SELL
                        ? recalled.among(self, share).stream()
                        : goingOn(self, share, movement.addressee()))
                .toList();
    }

    private boolean mayBeRecalled(BrandShare share) {
        return databases.read(
                share.party().tenant(),
                session -> known.anyInForce(
                        session,
                        share.products(),
                        share.items().stream().map(BatchItems::batch).collect(Collectors.toSet())));
    }

    private Stream<BlockedGoods> goingOn(OrganisationId self, BrandShare share, String addressee) {
        if (addressee.isEmpty() || addressee.equals(share.party().id())) {
            return Stream.empty();
        }
        return resolver.opened(self, share).stream()
                .flatMap(items -> recalled.among(self, items).stream())
                .filter(one -> !databases.of(
                        share.party().tenant(),
                        session -> isBack(session, one.goods(), share.party().id(), addressee)))
                .map(one -> new BlockedGoods(BlockReason.ONLY_BACK, one.goods(), one.other(), one.remedy()));
    }

    /** Judged in the brand's read model, which has every step. */
    private static boolean isBack(Session session, NamedGoods goods, String sender, String addressee) {
        if (Sql.of("SELECT COUNT(*) FROM rm_batch WHERE ref = ? AND brand = ?", goods.ref(), addressee)
                        .number(session)
                > 0) {
            return true;
        }
        Map<String, Long> firstSteps = Sql.of(
                        "SELECT author, MIN(leaf_index) FROM rm_event WHERE ref = ? AND first_index <= ? AND last_index >= ?"
                                + " AND act IN ('commission', 'release', 'receive') GROUP BY author",
                        goods.ref(),
                        goods.last(),
                        goods.first())
                .sums(session);
        return firstSteps.getOrDefault(addressee, Long.MAX_VALUE) < firstSteps.getOrDefault(sender, Long.MAX_VALUE);
    }
}
