package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.recording.EventRecorder;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.entry.UnpackStatement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The goods of similar steps that one entry names.
 *
 * @param share of a packing or unpacking, its unit
 * @param contents what goes into that unit or comes out of it
 * @param label the new number of that unit
 * @param pallet off which a shipped case is taken first
 * @param from the custodian in whose place the brand ships the goods, to their addressee or else to itself
 * @param seller of a buyer's return, the partner for which the brand had recorded the sale, and to whose stock the goods go
 * @param record the act of the step, which a record may need entries of other acts for
 */
record PlannedEntry(
        MovementAction action,
        EventRecorder.Event event,
        SelectionBrandShare share,
        Optional<PackingStatement.Contents> contents,
        Optional<String> label,
        Optional<String> pallet,
        Optional<String> from,
        Optional<PartyId> seller,
        AuthorisableAct record) {

    /** The same for each business step, so that the chain does not tell competitors which it was. */
    private static final String BUSINESS_STEP_KIND = "pack-step";

    /** So many ids fit into the bytes of an entry. */
    private static final int UNITS_MAX = 500;

    PlannedEntry(
            MovementAction action,
            EventRecorder.Event event,
            SelectionBrandShare share,
            Optional<PackingStatement.Contents> contents,
            Optional<String> label,
            Optional<String> pallet) {
        this(action, event, share, contents, label, pallet, Optional.empty(), Optional.empty(), event.act());
    }

    /** The entries for steps that differ only in their goods and times. */
    static List<PlannedEntry> of(MovementDraft draft, List<PlannedStep> alike) {
        return alike.getFirst().target.isEmpty() ? movements(draft, alike) : packings(draft, alike);
    }

    /** A unit that several steps fill moves at the time of the last. */
    private static List<PlannedEntry> movements(MovementDraft draft, List<PlannedStep> alike) {
        Map<String, PlannedStep> lastOfUnit = new HashMap<>();
        alike.forEach(one -> one.moved.forEach(share -> share.unit()
                .ifPresent(unit -> lastOfUnit.merge(unit, one, (known, next) -> next.at > known.at ? next : known))));
        List<PlannedEntry> entries = new ArrayList<>();
        for (List<PlannedStep> atOnce : IndependentStepGroup.grouped(
                        alike, one -> List.of(one.at, one.earlierDay, one.documents))
                .values()) {
            PlannedStep first = atOnce.getFirst();
            List<SelectionBrandShare> shares = atOnce.stream()
                    .flatMap(one -> one.stopped.movedOnChain().stream()
                            .filter(share -> share.unit()
                                    .map(lastOfUnit::get)
                                    .orElse(one)
                                    .equals(one)))
                    .toList();
            for (SelectionBrandShare share : SelectionBrandShare.joined(shares)) {
                Optional<CanonicalJson> document = Optional.ofNullable(
                                first.documents.get(share.party().tenant()))
                        .map(StepPackValuesDocument::json);
                EventRecorder.Event event = event(first, document);
                if (first.action() instanceof MovementAction.Return && share.own()) {
                    entries.addAll(new MovementOnBehalfEntries(draft, first.action(), event).ofReturn(share));
                } else if (first.action().forPartner()) {
                    entries.addAll(new MovementOnBehalfEntries(draft, first.action(), event).of(share));
                } else {
                    entries.add(new PlannedEntry(
                            first.action(),
                            event,
                            share,
                            Optional.empty(),
                            Optional.empty(),
                            EventRecorder.palletLeft(draft.goods, first.step.act(), share)));
                }
            }
        }
        return entries;
    }

    private static List<PlannedEntry> packings(MovementDraft draft, List<PlannedStep> alike) {
        PlannedStep last = Collections.max(alike, Comparator.comparingLong(one -> one.at));
        List<SelectionBrandShare> goods =
                alike.stream().flatMap(one -> one.moved.stream()).toList();
        SelectionBrandShare unit = SelectionBrandShare.together(EventGoods.unit(last.target), goods);
        List<PlannedEntry> entries = new ArrayList<>();
        for (PackingStatement.Contents contents :
                portions(SelectionBrandShare.itemsOf(goods), SelectionBrandShare.unitsOf(goods))) {
            Optional<String> label = draft.takeLabel(last.target);
            EventRecorder.Event event = event(last, label.map(sscc -> CanonicalJson.EMPTY.with("sscc", sscc)));
            entries.add(new PlannedEntry(last.action(), event, unit, Optional.of(contents), label, Optional.empty()));
        }
        return entries;
    }

    static List<PackingStatement.Contents> portions(List<BatchItems> items, List<String> units) {
        if (ItemListJoiner.ranges(items) + units.size() <= UNITS_MAX
                && ItemListJoiner.count(items) <= ChainLimits.ENTRY_ITEMS_MAX) {
            return List.of(new PackingStatement.Contents(items, units));
        }
        List<PackingStatement.Contents> portions = new ArrayList<>();
        ItemListJoiner.portions(items).forEach(some -> portions.add(new PackingStatement.Contents(some, List.of())));
        for (int from = 0; from < units.size(); from += UNITS_MAX) {
            portions.add(new PackingStatement.Contents(
                    List.of(), units.subList(from, Math.min(units.size(), from + UNITS_MAX))));
        }
        return portions;
    }

    private static EventRecorder.Event event(PlannedStep one, Optional<CanonicalJson> document) {
        return new EventRecorder.Event(one.step.act(), one.step.where(), one.at, document, one.earlierDay);
    }

    /** @param lot of a release */
    List<Statement> statements(EventDetails details, Optional<LotRepository.Named> lot) {
        EventGoods goods = share.goods();
        return switch (action) {
            case MovementAction.Release release ->
                lot.map(named -> named.releasing(goods, details))
                        .orElseGet(() -> List.of(new ReleaseStatement(goods, Optional.empty(), details)));
            case MovementAction.Pack pack ->
                List.of(new PackGoodsStatement(share.unit().orElseThrow(), contents.orElseThrow(), details));
            case MovementAction.Unpack unpack ->
                List.of(new UnpackStatement(share.unit().orElseThrow(), contents.orElseThrow(), details));
            case MovementAction.Ship ship ->
                List.of(new ShipStatement(goods, ship.to().value(), from, details));
            case MovementAction.Transfer transfer ->
                List.of(
                        new ShipStatement(goods, share.party().id().value(), details),
                        new ReceiveStatement(goods, details));
            case MovementAction.Receive receive ->
                from.isEmpty() ? List.of(new ReceiveStatement(goods, details)) : takenBack(details);
            case MovementAction.Sell sell ->
                from.isEmpty()
                        ? List.of(new SellStatement(goods, details))
                        : Stream.concat(
                                        takenBack(withoutPlace(details)).stream(),
                                        Stream.of(new SellStatement(goods, details)))
                                .toList();
            case MovementAction.Supply supply -> List.of(new SellStatement(goods, details));
            case MovementAction.Cancel cancel -> List.of(new CancelStatement(goods, details));
            case MovementAction.Return back ->
                Stream.<Statement>concat(
                                Stream.of(new ReturnStatement(goods, details)),
                                seller.stream()
                                        .map(partner -> new ShipStatement(
                                                goods,
                                                partner.value(),
                                                Optional.of(share.party().id().value()),
                                                withoutPlace(details))))
                        .toList();
            case MovementAction.PackStep step -> List.of(new ObserveStatement(goods, BUSINESS_STEP_KIND, details));
            case MovementAction.Unpredictable other -> throw new IllegalStateException("no entry records " + other);
        };
    }

    /** Only an addressee can receive goods, so the brand first orders their shipment to itself. */
    private List<Statement> takenBack(EventDetails details) {
        return List.of(
                new ShipStatement(share.goods(), share.party().id().value(), from, withoutPlace(details)),
                new ReceiveStatement(share.goods(), details));
    }

    static EventDetails withoutPlace(EventDetails details) {
        return new EventDetails(details.auth(), details.at(), Optional.empty(), Optional.empty());
    }

    /** Changes the goods as the chain will. */
    void applyTo(PendingGoodsState goods) {
        PartyId author = share.party().id();
        EventDetails details = event.where()
                .map(where -> EventDetails.none().withPlace(EventPlace.of(where.region())))
                .orElse(EventDetails.none());
        pallet.ifPresent(around -> goods.expect(
                author,
                new UnpackStatement(
                        around, PackingStatement.Contents.of(share.unit().orElseThrow()), details)));
        statements(details, Optional.empty()).forEach(statement -> goods.expect(author, statement));
    }
}
