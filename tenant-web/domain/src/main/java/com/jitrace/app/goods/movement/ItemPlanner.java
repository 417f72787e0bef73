package com.jitrace.app.goods.movement;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.lot.Lots;
import com.jitrace.app.goods.movement.command.NameLot;
import com.jitrace.app.goods.movement.command.ReceiveGoods;
import com.jitrace.app.goods.movement.command.RecordStep;
import com.jitrace.app.goods.movement.command.ReleaseGoods;
import com.jitrace.app.goods.movement.command.ReleaseRange;
import com.jitrace.app.goods.movement.command.ReturnGoods;
import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Limits;
import com.jitrace.chain.entry.Observe;
import com.jitrace.chain.entry.Receive;
import com.jitrace.chain.entry.Release;
import com.jitrace.chain.entry.Return;
import com.jitrace.chain.entry.Sell;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Plans releases, later lots, receipts, sales, returns and the business steps of packs. */
@ApplicationScoped
class ItemPlanner {
    private static final String RELEASE = "release";
    private static final String RECEIVE = "receive";
    /** The same for each business step, so that the chain does not tell competitors which it was. */
    private static final String BUSINESS_STEP_KIND = "pack-step";
    /** Some business steps are recorded for sold items, which only the brand's record knows; the rule for packs decides. */
    private static final Set<String> MAYBE_SOLD = Set.of(BlockReason.SOLD.code(), BlockReason.NOT_HELD.code());
    /** The clock of a till may be fast. */
    private static final long TILL_AHEAD_MILLIS_MAX = 300_000;

    private final SelectionResolver resolver;
    private final MovementRules rules;
    private final Recording recording;
    private final Lots lots;
    private final LaterReturns returns;

    @Inject
    ItemPlanner(SelectionResolver resolver, MovementRules rules, Recording recording, Lots lots, LaterReturns returns) {
        this.resolver = resolver;
        this.rules = rules;
        this.recording = recording;
        this.lots = lots;
        this.returns = returns;
    }

    MovementPlan release(SignedIn who, ReleaseGoods command, Map<String, String> values) {
        Recording.Event event = recording.now(RELEASE, command.where());
        if (command.lot().isEmpty()) {
            return plan(
                    who,
                    resolver.inPortions(who.organisation(), command.goods()),
                    event,
                    values,
                    ItemPlanner::withoutLot);
        }
        String lot = command.lot().get();
        ResolvedSelection goods = resolver.resolve(who.organisation(), command.goods());
        if (!goods.refusals().isEmpty()) {
            return new MovementPlan.Refused(goods.refusals());
        }
        if (!Lots.isLabel(lot)) {
            return MovementPlan.refused(lot, "capture.lot-form");
        }
        if (goods.shares().stream().anyMatch(share -> share.products().size() != 1)) {
            return MovementPlan.refused(lot, "capture.lot-one-product");
        }
        return judge(who, event, goods, StepInput.of(lot, values))
                .plan(
                        event,
                        (session, judged) -> recording.write(
                                session,
                                who,
                                judged,
                                goods.shares(),
                                (share, details) -> withLot(session, lot, share, details)));
    }

    MovementPlan release(SignedIn who, ReleaseRange command, Map<String, String> values) {
        Recording.Event event = recording.now(RELEASE, command.where());
        Selection.Range all = command.items();
        List<BrandShare> shares = new ArrayList<>();
        Ruling ruling = Ruling.of(List.of());
        int first = all.first();
        do {
            int last = (int) Math.min(all.last(), (long) first + Limits.ENTRY_ITEMS_MAX - 1);
            ResolvedSelection part = resolver.resolve(who.organisation(), new Selection.Range(all.ref(), first, last));
            ruling = ruling.and(judge(who, event, part, StepInput.of("", values)));
            shares.addAll(part.shares());
            first = last + 1;
        } while (first <= all.last() && ruling.refusals().isEmpty());
        return ruling.plan(
                event, (session, judged) -> recording.write(session, who, judged, shares, ItemPlanner::withoutLot));
    }

    static List<Statement> withoutLot(BrandShare share, Details details) {
        return List.of(new Release(share.goods(), Optional.empty(), details));
    }

    private List<Statement> withLot(Session session, String label, BrandShare share, Details details) {
        return lots.named(session, share.products().iterator().next(), label).releasing(share.goods(), details);
    }

    MovementPlan nameLot(SignedIn who, NameLot command) {
        ResolvedSelection goods = resolver.asItems(who.organisation(), command.goods());
        Set<String> products = goods.shares().stream()
                .flatMap(share -> share.products().stream())
                .collect(Collectors.toSet());
        if (!goods.refusals().isEmpty()) {
            return new MovementPlan.Refused(goods.refusals());
        } else if (!Lots.isLabel(command.lot()) || products.size() != 1) {
            return MovementPlan.refused(
                    command.lot(), products.size() == 1 ? "capture.lot-form" : "capture.lot-one-product");
        }
        Recording.Event event = recording.now(Lots.ASSIGNMENT, Optional.empty());
        return MovementPlan.unless(
                rules.firstRefusals(
                        who.organisation(),
                        Movement.of(Movement.Procedure.BRAND_ORDER, event.name(), event.where(), goods.shares())),
                session -> recording.write(
                        session,
                        who,
                        event,
                        goods.shares(),
                        (share, details) -> lots.named(
                                        session, products.iterator().next(), command.lot())
                                .assigning(share.goods(), details)));
    }

    MovementPlan receive(SignedIn who, ReceiveGoods command, Map<String, String> values) {
        return plan(
                who,
                resolver.inPortions(who.organisation(), command.goods()),
                recording.now(RECEIVE, command.where()),
                values,
                (share, details) -> List.of(new Receive(share.goods(), details)));
    }

    MovementPlan sell(SignedIn who, SellGoods command, Map<String, String> values) {
        long now = recording.now("sell", Optional.of(command.where())).at();
        long at = command.at().orElse(now);
        if (at > now + TILL_AHEAD_MILLIS_MAX || !EventTime.isRecent(Math.min(at, now), now)) {
            return MovementPlan.refused("at", "capture.time-window");
        }
        ResolvedSelection goods = resolver.asItems(who.organisation(), command.goods());
        Recording.Event event = new Recording.Event("sell", Optional.of(command.where()), Math.min(at, now));
        Ruling ruling = judge(who, event, goods, StepInput.of("", values));
        if (ruling.refusals().isEmpty() && command.at().isPresent()) {
            ruling = ruling.and(Ruling.of(returns.refusals(who.organisation(), goods.shares(), at)));
        }
        return ruling.plan(
                event,
                (session, judged) -> recording.write(
                        session,
                        who,
                        judged,
                        goods.shares(),
                        (share, details) -> List.of(new Sell(share.goods(), details))));
    }

    MovementPlan takeBack(SignedIn who, ReturnGoods command, Map<String, String> values) {
        Recording.Event event = recording.now("return", command.where());
        ResolvedSelection goods = resolver.inPortions(who.organisation(), command.goods());
        return judge(who, event, goods, new StepInput("", "", values, scanned(command.goods(), goods)))
                .plan(
                        event,
                        (session, judged) -> recording.write(
                                session,
                                who,
                                judged,
                                goods.shares(),
                                (share, details) -> List.of(new Return(share.goods(), details))));
    }

    private static Pieces scanned(Selection selection, ResolvedSelection goods) {
        return selection instanceof Selection.Codes ? BrandShare.looseItemsOf(goods.shares()) : Pieces.NONE;
    }

    MovementPlan step(SignedIn who, RecordStep command, Map<String, String> values) {
        if (command.step().isEmpty()) {
            return MovementPlan.refused("", "packs.no-step");
        }
        Recording.Event event = recording.now("observe", command.where());
        ResolvedSelection named = resolver.inPortions(who.organisation(), command.goods());
        ResolvedSelection goods = resolver.asItems(who.organisation(), named);
        StepInput input = new StepInput(command.step(), "", values, scanned(command.goods(), named));
        return judge(who, event, goods, input)
                .plan(
                        event,
                        (session, judged) -> recording.write(
                                session,
                                who,
                                judged,
                                goods.shares(),
                                (share, details) -> List.of(new Observe(share.goods(), BUSINESS_STEP_KIND, details))));
    }

    private MovementPlan plan(
            SignedIn who,
            ResolvedSelection goods,
            Recording.Event event,
            Map<String, String> values,
            Recording.StatementFactory statements) {
        return judge(who, event, goods, StepInput.of("", values))
                .plan(event, (session, judged) -> recording.write(session, who, judged, goods.shares(), statements));
    }

    private Ruling judge(SignedIn who, Recording.Event event, ResolvedSelection goods, StepInput input) {
        if (!goods.refusals().isEmpty()) {
            return Ruling.of(goods.refusals());
        }
        if (!event.name().equals(RECEIVE) && !BrandShare.unitsOf(goods.shares()).isEmpty()) {
            return Ruling.of(List.of(new Refusal("", "capture.no-unit")));
        }
        Optional<LocalDate> day = event.where()
                .filter(place -> event.name().equals("sell"))
                .map(place -> TimeZones.day(event.at(), place.region()));
        return rules.judge(
                who.organisation(),
                Movement.of(event.name(), event.where(), goods.shares()).on(day).with(input),
                refusal -> !input.businessStep().isEmpty() && MAYBE_SOLD.contains(refusal.code()));
    }
}
