package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.UnheldGoodsAttemptPublisher;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.idempotency.IdempotentAnswer;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The till of a shop: its staff sell and take back at its place, also clerks, who can record nothing else. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.CLERK})
public class TillSaleService {
    private final UnitOfWork unitOfWork;
    private final SiteFinder siteFinder;
    private final MovementPlanner planner;
    private final UnheldGoodsAttemptPublisher unheldGoodsAttemptPublisher;
    private final LastUserPlaceService lastUserPlaceService;
    private final SaleBatcher saleBatcher;

    @Inject
    TillSaleService(
            UnitOfWork unitOfWork,
            SiteFinder siteFinder,
            MovementPlanner planner,
            UnheldGoodsAttemptPublisher unheldGoodsAttemptPublisher,
            LastUserPlaceService lastUserPlaceService,
            SaleBatcher saleBatcher) {
        this.saleBatcher = saleBatcher;
        this.lastUserPlaceService = lastUserPlaceService;
        this.unitOfWork = unitOfWork;
        this.siteFinder = siteFinder;
        this.planner = planner;
        this.unheldGoodsAttemptPublisher = unheldGoodsAttemptPublisher;
    }

    /** The open shop at which the signed-in person works. */
    public Optional<Site> shop() {
        return siteFinder.of(unitOfWork.user()).filter(Site::sells);
    }

    public RecordingResult sell(GoodsSelection.Codes goods, Optional<IdempotentAnswer<RecordingResult.Waiting>> keyed) {
        SignedInUser who = unitOfWork.user();
        return atShop(place -> {
            SellGoodsCommand sale = new SellGoodsCommand(goods, place);
            return saleBatcher.record(who, sale, Map.of(), keyed, () -> sellAlone(who, sale));
        });
    }

    private RecordingResult sellAlone(SignedInUser who, SellGoodsCommand sale) {
        MovementPlan plan = planner.plan(who, sale, Map.of());
        if (plan instanceof MovementPlan.Refused refused) {
            unheldGoodsAttemptPublisher.note(
                    who.organisation(), AuthorisableAct.SELL, sale.where().region(), refused.refusals());
        }
        return unitOfWork.inTransaction(plan.writer());
    }

    public RecordingResult takeBack(GoodsSelection.Codes goods) {
        return atShop(place -> unitOfWork.inTransaction(
                planner.plan(unitOfWork.user(), new ReturnGoodsCommand(goods, Optional.of(place)), Map.of())
                        .writer()));
    }

    private RecordingResult atShop(Function<PlaceInput, RecordingResult> record) {
        return shop().map(lastUserPlaceService::place)
                .map(record)
                .orElseGet(() -> new RecordingResult.NotRecorded(List.of(new MovementRefusal("", "till.no-shop"))));
    }
}
