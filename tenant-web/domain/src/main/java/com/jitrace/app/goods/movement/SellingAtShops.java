package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.NotingAttempts;
import com.jitrace.app.goods.movement.command.ReturnGoods;
import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.recording.LastPlaces;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.Sites;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The till of a shop: its staff sell and take back at its place, also clerks, who can record nothing else. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.CLERK})
public class SellingAtShops {
    private final UnitOfWork unitOfWork;
    private final Sites sites;
    private final MovementPlanner planner;
    private final NotingAttempts attempts;
    private final LastPlaces places;

    @Inject
    SellingAtShops(
            UnitOfWork unitOfWork, Sites sites, MovementPlanner planner, NotingAttempts attempts, LastPlaces places) {
        this.places = places;
        this.unitOfWork = unitOfWork;
        this.sites = sites;
        this.planner = planner;
        this.attempts = attempts;
    }

    /** The open shop at which the signed-in person works. */
    public Optional<Site> shop() {
        return sites.of(unitOfWork.user()).filter(Site::sells);
    }

    public Recorded sell(Selection.Codes goods) {
        SignedIn who = unitOfWork.user();
        return atShop(place -> {
            MovementPlan plan = planner.plan(who, new SellGoods(goods, place), Map.of());
            if (plan instanceof MovementPlan.Refused refused) {
                attempts.note(who.organisation(), Act.SELL, place.region(), refused.refusals());
            }
            return plan;
        });
    }

    public Recorded takeBack(Selection.Codes goods) {
        return atShop(place -> planner.plan(unitOfWork.user(), new ReturnGoods(goods, Optional.of(place)), Map.of()));
    }

    private Recorded atShop(Function<PlaceInput, MovementPlan> plan) {
        return unitOfWork.inOwnDatabase(shop().map(places::place)
                .map(plan)
                .orElseGet(() -> MovementPlan.refused("", "till.no-shop"))
                .writer());
    }
}
