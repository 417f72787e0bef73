package com.jitrace.app.exchange.epcis.step;


import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.EventFault;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.Lots;
import com.jitrace.app.goods.movement.EventTime;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.WrittenTime;
import com.jitrace.chain.entry.Act;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what one event means for goods that were issued here, and adds that to the plan. */
record EventMapping(int place, EpcisEvent event, Context context) {
    private static final long AHEAD_MILLIS_MAX = 300_000;
    /** Their senders expect a change of the goods, which only the console makes. */
    private static final Set<String> EXPECTED_TO_MOVE = Set.of(
            "TransformationEvent", "decommissioning", "void_shipping", "shipping", "receiving", "recalled", "stolen");

    /** What the events of a document share. */
    record Context(
            StepPlan plan,
            TradeDirectory directory,
            DocumentUnits units,
            Function<Code, Optional<IssuedItem>> items,
            BiPredicate<OrganisationId, String> mayShip,
            long now) {}

    void map() {
        Optional<String> invented = links(EpcisEvent.EPC_FIELDS)
                .filter(link -> isOurProduct(link)
                        && !Epc.part(link, "21").isEmpty()
                        && item(link).isEmpty())
                .findFirst();
        if (invented.isPresent()) {
            refuse(
                    "epcis.code-not-issued",
                    invented.get() + " has the GTIN of a product here, but its brand has not issued this serial.");
            return;
        }
        Optional<Act> kind = EventActs.of(event);
        if (kind.isPresent()) {
            mapWithinLimits(kind.get());
        } else if (Stream.of("type", "bizStep", "disposition").map(event::word).anyMatch(EXPECTED_TO_MOVE::contains)
                && links(EpcisEvent.EPC_FIELDS).anyMatch(this::isOurProduct)) {
            warn("epcis.only-noted", "This kind of event is only noted and moves nothing. Do the step in the console.");
        }
    }

    private void mapWithinLimits(Act kind) {
        try {
            context.plan().requireRoom();
            map(kind);
        } catch (StepPlan.TooManyItems e) {
            refuse(
                    "epcis.too-many-items",
                    "A document moves items at most " + StepPlan.ITEM_STEPS_MAX
                            + " times. Send this event in another one.");
        }
    }

    /** The correction of a submission, with the goods that this event names. */
    EventStep correction(String submission) {
        List<String> links = links(EpcisEvent.EPC_FIELDS).distinct().toList();
        return new EventStep(
                place,
                Act.CORRECT,
                links.stream()
                        .flatMap(link -> item(link).stream())
                        .map(item -> item.code().value())
                        .toList(),
                links.stream()
                        .map(link -> Epc.part(link, "00"))
                        .filter(sscc -> !sscc.isEmpty())
                        .toList(),
                submission,
                context.directory().place(event, brands(links)),
                context.now(),
                DespatchAdvice.NONE,
                "",
                Map.of());
    }

    private void map(Act kind) {
        if (links(EpcisEvent.CLASS_FIELDS).anyMatch(this::isOurProduct)) {
            warn(
                    "epcis.quantities-noted",
                    "Quantities are only noted. Name items by their serials or SSCCs to move them.");
        }
        String parent = parent(kind);
        DocumentUnits.Contents named = named(kind, parent);
        DocumentUnits.Contents all = context.units().within(named);
        Set<OrganisationId> brands = all.items().stream().map(IssuedItem::brand).collect(Collectors.toSet());
        boolean needsParent = !event.word("type").equals("ObjectEvent");
        if (brands.isEmpty()) {
            if (needsParent && item(event.word("parentID")).isPresent()) {
                warn("epcis.only-noted", "It names no children that were issued here, so it moves nothing.");
            }
            return;
        }
        OrganisationId brand = brands.iterator().next();
        if (context.directory().isOfAnotherParty(event, brand)) {
            warn("epcis.other-party", "It tells of another party's step, so it is only noted and moves nothing.");
        } else if (needsParent && parent.isEmpty()) {
            warn(
                    "epcis.only-noted",
                    "It moves nothing: an aggregation needs an SSCC as its parent, and an association an item that was issued here.");
        } else if (brands.size() > 1 && (kind == Act.SHIP || kind == Act.PACK)) {
            refuse("capture.one-brand", "Ship or pack the goods of each brand in an event of its own.");
        } else {
            Optional<String> other = switch (kind) {
                case SHIP -> addressee(brand);
                case RELEASE -> Optional.of(event.masterData("lotNumber"));
                case OBSERVE -> Optional.of(event.packStep());
                default -> Optional.of(parent);
            };
            other.map(target -> step(kind, named, target, brands))
                    .filter(step -> isPossible(step, named))
                    .ifPresent(step -> add(step, named, all));
        }
    }

    private Set<OrganisationId> brands(List<String> links) {
        Set<OrganisationId> ofItems = links.stream()
                .flatMap(link -> item(link).stream())
                .map(IssuedItem::brand)
                .collect(Collectors.toSet());
        return ofItems.isEmpty() ? context.directory().brands() : ofItems;
    }

    private String parent(Act kind) {
        String link = event.word("parentID");
        return kind == Act.PACK || kind == Act.UNPACK
                ? Epc.part(link, "00")
                : item(link).map(item -> item.code().value()).orElse("");
    }

    private DocumentUnits.Contents named(Act kind, String parent) {
        List<String> links = links(List.of("epcList", "childEPCs")).distinct().toList();
        if (kind == Act.UNPACK
                && links.isEmpty()
                && event.values("childQuantityList").isEmpty()) {
            return context.units().contents(parent);
        }
        DocumentUnits.Contents named = DocumentUnits.Contents.none();
        for (String link : links) {
            item(link).ifPresent(named.items()::add);
            String sscc = kind == Act.RELEASE ? "" : Epc.part(link, "00");
            if (!sscc.isEmpty() && context.units().contents(sscc).isEmpty()) {
                warn("epcis.unknown-unit", "No goods are known in the unit " + sscc + ", so it is only noted.");
            } else if (!sscc.isEmpty()) {
                named.units().add(sscc);
            }
        }
        // a reader at a gate sees a pallet and also what is on it
        for (String unit : List.copyOf(named.units())) {
            DocumentUnits.Contents inside =
                    context.units().within(context.units().contents(unit));
            named.items().removeAll(inside.items());
            named.units().removeAll(inside.units());
        }
        return named;
    }

    private Optional<String> addressee(OrganisationId brand) {
        Set<String> parties = context.directory().destination(event, brand);
        if (parties.size() != 1) {
            refuse(
                    "epcis.destination",
                    "The destinationList must name one partner by a GLN. The brand lists that GLN under Sites, for one partner only.");
        } else if (!context.mayShip().test(brand, parties.iterator().next())) {
            refuse("partners.not-for-shipping", "The brand does not let you ship to this destination.");
        } else {
            return parties.stream().findFirst();
        }
        return Optional.empty();
    }

    private EventStep step(Act kind, DocumentUnits.Contents named, String other, Set<OrganisationId> brands) {
        return new EventStep(
                place,
                kind,
                named.items().stream().map(item -> item.code().value()).toList(),
                List.copyOf(named.units()),
                other,
                context.directory().place(event, brands),
                event.time(),
                kind == Act.SHIP ? DespatchAdvice.of(number("po"), number("desadv")) : DespatchAdvice.NONE,
                kind == Act.RELEASE ? event.masterData("itemExpirationDate") : "",
                event.packValues());
    }

    /** CBV's URN for a transaction ends with the number that people know. */
    private String number(String type) {
        String number = event.typed("bizTransaction", type).stream()
                .findFirst()
                .orElse("")
                .replaceFirst("^urn:epcglobal:cbv:bt:\\d{13}:", "");
        return number.substring(Math.max(0, number.length() - DespatchAdvice.NUMBER_CHARACTERS_MAX));
    }

    private boolean isPossible(EventStep step, DocumentUnits.Contents named) {
        Act kind = step.kind();
        if (step.at() > context.now() + AHEAD_MILLIS_MAX) {
            refuse("epcis.time", "The eventTime is in the future. Check the clock and its zone.");
        } else if (kind == Act.SELL && !EventTime.isRecent(Math.min(step.at(), context.now()), context.now())) {
            refuse("capture.time-window", "A sale must be captured within 71 hours.");
        } else if (kind == Act.SELL && step.where().isEmpty()) {
            refuse(
                    "epcis.place",
                    "A sale needs the GLN of one of your sites as its readPoint or bizLocation. Add it under Sites.");
        } else if (kind == Act.RELEASE && !step.other().isEmpty() && !Lots.isLabel(step.other())) {
            context.plan().errors().add(step.fault(new Refusal(step.other(), "capture.lot-form")));
        } else if (!step.expires().isEmpty()
                && WrittenTime.meanings(step.expires()).size() != 1) {
            refuse("lots.day-bad", "Write the itemExpirationDate like 2031-12-31.");
        } else if (kind == Act.PACK && Sscc.read(step.other()).isEmpty()) {
            context.plan().errors().add(step.fault(new Refusal(step.other(), "capture.sscc-check")));
        } else if (kind == Act.PACK && !context.units().canPack(named, step.other())) {
            refuse("capture.packed", "An earlier event packs one of the children, or the parent is inside them.");
        } else if (kind == Act.UNPACK && !context.units().canUnpack(named, step.other())) {
            refuse("capture.not-inside", "Not all children are directly in this parent.");
        } else {
            return true;
        }
        return false;
    }

    private void add(EventStep step, DocumentUnits.Contents named, DocumentUnits.Contents all) {
        if (step.where().isEmpty() && !(event.word("readPoint/id") + event.word("bizLocation/id")).isEmpty()) {
            warn("epcis.place", "The step has no place, because none of your sites has its GLN.");
        }
        switch (step.kind()) {
            case PACK -> {
                all.units().add(step.other());
                context.units().pack(named, step.other());
            }
            case UNPACK -> {
                all.units().add(step.other());
                context.units().takeOut(named);
            }
            case ASSEMBLE, DISASSEMBLE -> {
                item(event.word("parentID")).ifPresent(all.items()::add);
                context.units().takeOut(named);
            }
            case SHIP, SELL, DESTROY -> context.units().takeOut(named);
            default -> {
                // units stay as they are
            }
        }
        context.plan().add(step, all);
    }

    private Stream<String> links(List<String> fields) {
        return fields.stream().flatMap(field -> event.texts(field).stream()).map(Epc::canonical);
    }

    private boolean isOurProduct(String link) {
        return context.directory().hasProduct(Epc.part(link, "01"));
    }

    private Optional<IssuedItem> item(String link) {
        return isOurProduct(link)
                ? Code.read(Epc.part(link, "21"))
                        .flatMap(context.items())
                        .filter(item -> item.gtin().value().equals(Epc.part(link, "01")))
                : Optional.empty();
    }

    private void refuse(String code, String detail) {
        context.plan().errors().add(new EventFault(place, code, detail));
    }

    private void warn(String code, String detail) {
        context.plan().warnings().add(new EventFault(place, code, detail));
    }
}
