package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.command.NameLotCommand;
import com.jitrace.app.goods.movement.step.LabelLotDateReader;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.EventRecorder;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.release.UnnamedLotQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Plans the naming of a lot for items that are released already, wherever they are. */
@ApplicationScoped
class LaterLotPlanner {

    private final SelectionResolver resolver;
    private final MovementRules rules;
    private final EventRecorder eventRecorder;
    private final LotRepository lotRepository;
    private final Databases databases;
    private final UnnamedLotQueries unnamedLotQueries;
    private final ReadModelQueries readModelQueries;

    @Inject
    LaterLotPlanner(
            SelectionResolver resolver,
            MovementRules rules,
            EventRecorder eventRecorder,
            LotRepository lotRepository,
            Databases databases,
            UnnamedLotQueries unnamedLotQueries,
            ReadModelQueries readModelQueries) {
        this.readModelQueries = readModelQueries;
        this.resolver = resolver;
        this.rules = rules;
        this.eventRecorder = eventRecorder;
        this.lotRepository = lotRepository;
        this.databases = databases;
        this.unnamedLotQueries = unnamedLotQueries;
    }

    MovementPlan plan(SignedInUser who, NameLotCommand command) {
        ResolvedSelection goods = resolver.asItems(who.organisation(), command.goods());
        List<ProductId> products = goods.shares().stream()
                .flatMap(share -> share.products().stream())
                .distinct()
                .toList();
        if (!goods.refusals().isEmpty()) {
            return new MovementPlan.Refused(goods.refusals());
        } else if (!goods.shares().stream().allMatch(SelectionBrandShare::own)) {
            return MovementPlan.refused("", "capture.only-brand");
        } else if (!LotRepository.isLabel(command.lot()) || products.size() != 1) {
            return MovementPlan.refused(
                    command.lot(), products.size() == 1 ? "capture.lot-form" : "capture.lot-one-product");
        } else if (wouldLoseDates(who, goods, products.getFirst(), command.lot())) {
            return MovementPlan.refused(command.lot(), "capture.lot-lost");
        }
        Optional<MovementRefusal> otherDays = databases.readOnly(
                who.organisation(),
                () -> lotRepository
                        .find(products.getFirst(), command.lot())
                        .flatMap(known ->
                                LabelLotDateReader.contradiction(known.label(), known.days(), command.days())));
        if (otherDays.isPresent()) {
            return new MovementPlan.Refused(List.of(otherDays.get()));
        }
        EventRecorder.Event event = eventRecorder.now(AuthorisableAct.RELEASE, Optional.empty());
        Movement movement = Movement.of(Movement.Procedure.BRAND_ORDER, event.act(), event.where(), goods.shares());
        List<MovementRefusal> refusals = rules.firstRefusals(who.organisation(), movement);
        return MovementPlan.unless(
                refusals.isEmpty() ? intoRecalledLot(who, products.getFirst(), command.lot()) : refusals, () -> {
                    EventRecorder.Entries entries = eventRecorder.begin(LotRepository.ASSIGNMENT);
                    goods.shares()
                            .forEach(items -> entries.add(event, items, Optional.empty(), (share, details) -> {
                                LotRepository.Named lot = lotRepository.named(products.getFirst(), command.lot());
                                lotRepository.addDays(lot.id(), command.days());
                                return lot.assigning(share.goods(), details);
                            }));
                    return entries.send(who);
                });
    }

    /** Items cannot leave a recalled lot, so one person would recall them for good. A recall of the items takes two, and can be lifted. */
    private List<MovementRefusal> intoRecalledLot(SignedInUser who, ProductId product, String label) {
        return databases.readOnly(
                who.organisation(),
                () -> lotRepository
                        .find(product, label)
                        .filter(lot -> readModelQueries.isLotRecalled(lot.id()))
                        .map(lot -> new MovementRefusal(lot.label(), "capture.into-recalled-lot")
                                .withArguments(lot.label()))
                        .stream()
                        .toList());
    }

    /** A restore has lost a lot's dates with its name, and a new lot without dates would turn expired items green. */
    private boolean wouldLoseDates(SignedInUser who, ResolvedSelection goods, ProductId product, String lot) {
        ItemSet items = SelectionBrandShare.looseItemsOf(goods.shares());
        return databases.readOnly(
                who.organisation(),
                () -> lotRepository.find(product, lot).isEmpty()
                        && unnamedLotQueries.rangesIn(items.refs()).stream()
                                .filter(lost -> !lost.lotRecalled())
                                .anyMatch(
                                        lost -> !items.and(ItemSet.of(lost.ref(), lost.firstIndex(), lost.lastIndex()))
                                                .isEmpty()));
    }
}
