package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.step.MovementTimeLimits;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.DateTimeInput;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes the steps of an event whose goods are known, and checks what the event says beside them. */
final class EpcisStepBuilder {
    private static final long AHEAD_MILLIS_MAX = 300_000;
    private static final Pattern TRANSACTION = Pattern.compile("urn:epcglobal:cbv:bt:\\d{13}:(.*)");

    private final EpcisEventMapping mapping;
    private final EpcisEvent event;
    private final EpcisMappingContext context;
    private final DocumentPackingTracker units;
    private final DocumentPackingTracker.Contents named;
    private final Set<IssuedItem> items;
    private final IssuedItem first;

    /** @param items at any depth; at least one */
    EpcisStepBuilder(EpcisEventMapping mapping, DocumentPackingTracker.Contents named, Set<IssuedItem> items) {
        this.mapping = mapping;
        this.event = mapping.event();
        this.context = mapping.context();
        this.units = context.goods().units;
        this.named = named;
        this.items = items;
        this.first = items.iterator().next();
    }

    /** @param other the parent, or what a correction takes back */
    void add(AuthorisableAct kind, String other) {
        if ((kind == AuthorisableAct.SHIP || kind == AuthorisableAct.PACK)
                && items.stream().anyMatch(item -> !item.brand().equals(first.brand()))) {
            mapping.refuse("capture.one-brand", "Ship or pack the goods of each brand in an event of its own.");
            return;
        }
        switch (kind) {
            case SHIP -> ship(other);
            case RELEASE -> plan(kind, named, event.masterData("lotNumber"));
            case OBSERVE -> plan(kind, named, event.packStep());
            case RECEIVE -> plan(kind, named, "");
            case RETURN ->
                plan(
                        !context.isForPartner(event, AuthorisableAct.RECEIVE, first) && isSold()
                                ? AuthorisableAct.RETURN
                                : AuthorisableAct.RECEIVE,
                        named,
                        "");
            default -> plan(kind, named, other);
        }
    }

    /** The disposition "returned" is used both for a buyer's return and for unsold goods that a partner sends back. */
    private boolean isSold() {
        return named.units().isEmpty()
                && context.plan()
                        .lastStepOf(first)
                        .map(step -> step.kind() == AuthorisableAct.SELL)
                        .orElseGet(() -> {
                            ItemState state = context.states().apply(first);
                            return !state.status().equals(ItemState.RELEASED)
                                    || (state.addressee().isEmpty()
                                            && state.custodian()
                                                    .equals(context.directory().ownParty(first.brand())));
                        });
    }

    private void ship(String parent) {
        Set<PartyId> parties = context.directory().destination(event, first.brand());
        Optional<String> unlisted = GtinGlnDirectory.customer(event).filter(gln -> parties.isEmpty());
        if (unlisted.filter(context.outsideCustomers()::contains).isPresent()) {
            plan(AuthorisableAct.SELL, named, "");
        } else if (unlisted.isPresent()) {
            context.plan()
                    .hold(new EpcisHoldReason(
                            new EpcisEventFault(
                                    mapping.place(),
                                    "epcis.destination",
                                    "The brand has listed no partner with the GLN " + unlisted.get()
                                            + ". Have it listed under Sites, or record the shipment as a sale."),
                            EpcisHoldReason.Cause.UNLISTED,
                            unlisted.get(),
                            List.of()));
        } else if (parties.size() != 1) {
            mapping.refuse(
                    "epcis.destination",
                    "The destinationList must name one partner by a GLN. The brand lists that GLN under Sites, for one partner only.");
        } else if (!context.mayShip().test(first.brand(), parties.iterator().next())) {
            mapping.refuse("partners.not-for-shipping", "The brand does not let you ship to this destination.");
        } else if (parent.isEmpty()
                || context.goods().packed.contains(parent)
                || isRepeated(
                        step(
                                AuthorisableAct.SHIP,
                                named,
                                parties.iterator().next().value()),
                        named)) {
            plan(AuthorisableAct.SHIP, named, parties.iterator().next().value());
        } else if (plan(AuthorisableAct.PACK, named, parent)) {
            plan(
                    AuthorisableAct.SHIP,
                    new DocumentPackingTracker.Contents(Set.of(), Set.of(parent)),
                    parties.iterator().next().value());
        }
    }

    /** False if the step is left out. */
    private boolean plan(AuthorisableAct kind, DocumentPackingTracker.Contents goods, String other) {
        EpcisEventStep step = step(kind, goods, other);
        if (isRepeated(step, goods)) {
            mapping.note(NoMovementReason.ALREADY_RECORDED);
            return false;
        }
        Optional<EpcisEventFault> fault = fault(step, goods);
        fault.ifPresentOrElse(why -> mapping.refuse(why.code(), why.detail()), () -> follow(step, goods));
        return fault.isEmpty();
    }

    /** Some systems tell of a shipment or receipt twice: as an object and as an aggregation. */
    private boolean isRepeated(EpcisEventStep step, DocumentPackingTracker.Contents goods) {
        return switch (step.kind()) {
            case PACK -> units.canUnpack(goods, step.other());
            case SHIP, RECEIVE ->
                items.stream()
                        .allMatch(item -> context.plan()
                                .lastStepOf(item)
                                .filter(last -> last.kind() == step.kind()
                                        && last.other().equals(step.other())
                                        && (last.lenient() || step.lenient()))
                                .isPresent());
            default -> false;
        };
    }

    private EpcisEventStep step(AuthorisableAct kind, DocumentPackingTracker.Contents goods, String other) {
        return new EpcisEventStep(
                mapping.place(),
                kind,
                goods.items().stream().map(item -> item.code().value()).toList(),
                List.copyOf(goods.units()),
                other,
                context.place(event, items),
                event.declaresError() ? context.now() : event.time(),
                kind == AuthorisableAct.SHIP
                        ? DespatchAdvice.ofOrders(
                                numbers("po").toList(),
                                numbers("desadv").findFirst().orElse(""))
                        : DespatchAdvice.NONE,
                kind == AuthorisableAct.RELEASE
                                || (kind == AuthorisableAct.CORRECT && other.startsWith(EpcisEventStep.TO_LOT))
                        ? event.masterData("itemExpirationDate")
                        : "",
                event.declaresError() || (kind == AuthorisableAct.PACK && mapping.isLenient())
                        ? Map.of()
                        : event.packValues(),
                mapping.isLenient(),
                context.isForPartner(event, kind, first));
    }

    /** CBV's URN for a transaction ends with the number that people know. */
    private Stream<String> numbers(String type) {
        return event.typed("bizTransaction", type).stream().map(uri -> {
            Matcher urn = TRANSACTION.matcher(uri);
            String number = urn.matches() ? ScannedLabelText.unescaped(urn.group(1)) : uri;
            return number.substring(Math.max(0, number.length() - DespatchAdvice.NUMBER_CHARACTERS_MAX));
        });
    }

    private Optional<EpcisEventFault> fault(EpcisEventStep step, DocumentPackingTracker.Contents goods) {
        AuthorisableAct kind = step.kind();
        long now = context.now();
        if (step.at() > now + AHEAD_MILLIS_MAX) {
            return because("epcis.time", "The eventTime is in the future. Check the clock and its zone.");
        } else if (kind == AuthorisableAct.SELL
                && !step.forPartner()
                && mapping.rest().isEmpty()
                && !event.word("bizStep").equals("shipping")
                && !MovementTimeLimits.fits(Math.min(step.at(), now), now, step.action())) {
            return because("capture.time-window", "A sale must be captured within 90 days.");
        } else if (kind == AuthorisableAct.SELL && step.where().isEmpty()) {
            return because(
                    "epcis.place",
                    "A sale needs the GLN of one of your sites as its readPoint or bizLocation. Add it under Sites.");
        } else if (kind == AuthorisableAct.RELEASE && !step.other().isEmpty() && !LotRepository.isLabel(step.other())) {
            return Optional.of(step.fault(new MovementRefusal(step.other(), "capture.lot-form")));
        } else if (!step.expires().isEmpty()
                && DateTimeInput.meanings(step.expires()).size() != 1) {
            return because("lots.day-bad", "Write the itemExpirationDate like 2031-12-31.");
        } else if (kind == AuthorisableAct.PACK
                && UnitLabelRepository.numberIn(step.other()).isEmpty()) {
            return Optional.of(step.fault(new MovementRefusal(step.other(), "capture.sscc-check")));
        } else if (kind == AuthorisableAct.PACK && !units.canPack(goods, step.other())) {
            return because(
                    "capture.packed", "An earlier event packs one of the children, or the parent is inside them.");
        } else if (kind == AuthorisableAct.UNPACK && !units.canUnpack(goods, step.other())) {
            return because("capture.not-inside", "Not all children are directly in this parent.");
        }
        return Optional.empty();
    }

    private Optional<EpcisEventFault> because(String code, String detail) {
        return Optional.of(new EpcisEventFault(mapping.place(), code, detail));
    }

    /** Adds the step, and lets later events meet the units as it leaves them. */
    private void follow(EpcisEventStep step, DocumentPackingTracker.Contents goods) {
        if (step.where().isEmpty() && !(event.word("readPoint/id") + event.word("bizLocation/id")).isEmpty()) {
            mapping.warn("epcis.place", "The step has no place, because none of your sites has its GLN.");
        }
        DocumentPackingTracker.Contents all = units.within(goods);
        switch (step.kind()) {
            case PACK -> {
                all.units().add(step.other());
                units.pack(goods, step.other());
                context.goods().packed.add(step.other());
            }
            case UNPACK -> {
                all.units().add(step.other());
                units.takeOut(goods);
            }
            case ASSEMBLE, DISASSEMBLE -> {
                context.goods().item(event.word("parentID")).ifPresent(all.items()::add);
                units.takeOut(goods);
            }
            case SHIP, SELL, DESTROY, CANCEL -> units.takeOut(goods);
            default -> {
                // units stay as they are
            }
        }
        context.plan().add(step, all);
    }
}
