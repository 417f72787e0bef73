package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the goods of one event and whether it is their turn, and adds its steps to the plan.
 *
 * @param rest of an event that has waited: the EPCs that have not moved, or none for all
 */
record EpcisEventMapping(int place, EpcisEvent event, EpcisMappingContext context, Optional<List<String>> rest) {
    /** Their senders expect a change of the goods, which only the console makes. */
    private static final Set<String> EXPECTED_TO_MOVE = Set.of(
            "TransformationEvent", "decommissioning", "void_shipping", "shipping", "receiving", "recalled", "stolen");

    void map() {
        Optional<AuthorisableAct> kind = EpcisActMapping.of(event);
        List<String> epcs = event.epcs(EpcisEvent.EPC_FIELDS);
        Optional<String> invented = epcs.stream()
                .filter(epc -> goods().isUnknownSerial(epc) && isOurProduct(epc) && !goods().isAwaitedSerial(epc))
                .findFirst();
        if (invented.isPresent()) {
            refuse(
                    "epcis.code-not-issued",
                    invented.get()
                            + " has the GTIN of a product here, but its brand has not issued this serial. If it is the line's own, the brand must first permit that under Codes, Own serials.");
        } else if (kind.isPresent()) {
            mapAs(kind.get(), "");
        } else if (Stream.of("type", "bizStep", "disposition").map(event::word).anyMatch(EXPECTED_TO_MOVE::contains)
                && epcs.stream()
                        .anyMatch(
                                epc -> isOurProduct(epc) || goods().packed.contains(DocumentEpcResolver.label(epc)))) {
            warn("epcis.only-noted", "This kind of event is only noted and moves nothing. Do the step in the console.");
        } else {
            note(NoMovementReason.NO_STEP);
        }
    }

    /** For an event that reports a recall or theft. */
    void mapReport(boolean held) {
        if (held) {
            warn("epcis.held", "Its goods are put on hold. Recall them, or mark them as stolen, in the console.");
        } else {
            map();
        }
    }

    /** @param undone for a correction, what {@link EpcisEventStep#other} says of it */
    void mapAs(AuthorisableAct kind, String undone) {
        try {
            context.plan().requireRoom();
            if (event.epcs(EpcisEvent.CLASS_FIELDS).stream().anyMatch(this::isOurProduct)) {
                warn(
                        "epcis.quantities-noted",
                        "Quantities are only noted. Name items by their serials or SSCCs to move them.");
            }
            map(kind, undone);
        } catch (EpcisStepPlan.TooManyItems e) {
            refuse(
                    "epcis.too-many-items",
                    "A document moves items at most " + EpcisStepPlan.ITEM_STEPS_MAX
                            + " times. Send this event in another one.");
        }
    }

    private void map(AuthorisableAct kind, String undone) {
        String parent = parent();
        EpcClassifier found = new EpcClassifier(goods(), kind, epcs(kind, parent));
        DocumentPackingTracker.Contents named =
                kind == AuthorisableAct.UNPACK && found.named.units().contains(parent)
                        ? goods().units.contents(parent)
                        : found.named;
        Set<IssuedItem> items = goods().units.within(named).items();
        if (items.isEmpty() && found.missing().isEmpty()) {
            withoutGoods(kind, parent, found);
        } else if (context.isOfAnotherParty(event, kind, items.stream().findFirst())) {
            warn("epcis.other-party", "It tells of another party's step, so it is only noted and moves nothing.");
        } else if (!found.canMove()) {
            await(kind, parent, found);
        } else if (!event.word("type").equals("ObjectEvent") && parent.isEmpty()) {
            warn(
                    "epcis.only-noted",
                    "It moves nothing: the parent of an aggregation is an SSCC or the SGTIN of a case, and that of an association an item that was issued here.");
        } else if (!items.isEmpty()) {
            if (!found.unknown.isEmpty()) {
                await(kind, parent, found);
            }
            new EpcisStepBuilder(this, named, items).add(kind, kind == AuthorisableAct.CORRECT ? undone : parent);
        }
    }

    /** The label of a unit, the code of an item, or "". */
    private String parent() {
        String epc = event.word("parentID");
        Optional<IssuedItem> item = goods().item(epc);
        if (event.isAggregation()) {
            return item.isPresent() ? "" : DocumentEpcResolver.label(epc);
        }
        return item.map(one -> one.code().value()).orElse("");
    }

    /** An aggregation that is shipped or received moves as its parent, if that is known. */
    private List<String> epcs(AuthorisableAct kind, String parent) {
        List<String> left = rest.orElse(List.of());
        List<String> named = left.isEmpty() ? event.epcs(List.of("epcList", "childEPCs")) : left;
        if (!event.isAggregation() || kind == AuthorisableAct.PACK || !left.isEmpty()) {
            return named;
        }
        boolean known = goods().packed.contains(parent);
        boolean asParent = kind == AuthorisableAct.UNPACK
                ? !known
                        || (named.isEmpty() && event.values("childQuantityList").isEmpty())
                : known || named.isEmpty();
        return asParent || goods().unfilled.contains(parent)
                ? Stream.concat(
                                Stream.of(event.word("parentID")),
                                kind == AuthorisableAct.UNPACK ? Stream.empty() : named.stream())
                        .toList()
                : named;
    }

    private void withoutGoods(AuthorisableAct kind, String parent, EpcClassifier found) {
        if (goods().item(event.word("parentID")).isPresent()) {
            warn("epcis.only-noted", "It names no children that were issued here, so it moves nothing.");
        } else if (!found.hasIdleUnits) {
            note(NoMovementReason.OTHER_GOODS);
        } else if (kind == AuthorisableAct.RELEASE) {
            note(NoMovementReason.CASE_LABEL);
        } else if (kind == AuthorisableAct.CANCEL) {
            warn(
                    "epcis.only-noted",
                    "The end of a case's label leaves its items as they are. Name the items to cancel their codes.");
        } else {
            warn("epcis.unknown-unit", "Its units hold no goods with codes, so it is only noted.");
        }
        if (kind == AuthorisableAct.PACK && !parent.isEmpty()) {
            goods().packed.add(parent);
        }
    }

    private void await(AuthorisableAct kind, String parent, EpcClassifier found) {
        String epc = found.missing().getFirst();
        EpcisEventFault refusal =
                kind == AuthorisableAct.RELEASE ? goods().notAdopted.get(Epc.part(epc, "01")) : null;
        if (refusal != null) {
            refuse(refusal.code(), refusal.detail());
            return;
        }
        boolean expected = !found.awaited.isEmpty()
                || context.isSentByBrand()
                || goods().serials.isOfBrand(Epc.part(epc, "00"));
        String unfilled = kind == AuthorisableAct.PACK && !found.awaited.isEmpty() ? parent : "";
        if (!unfilled.isEmpty()) {
            goods().unfilled.add(unfilled);
        }
        EpcisEventFault why = goods().isAwaitedSerial(epc)
                ? new EpcisEventFault(
                        place, "epcis.unknown-serial", epc + " is not adopted yet, or was not sent to you.")
                : new EpcisEventFault(
                        place,
                        "epcis.unknown-unit",
                        "The goods of " + epc
                                + " are not known yet. Their product, their packing or their shipment to you is missing.");
        context.plan()
                .hold(new EpcisHoldReason(
                        why,
                        expected ? EpcisHoldReason.Cause.EARLIER_EVENT : EpcisHoldReason.Cause.UNKNOWN_GOODS,
                        unfilled,
                        found.canMove() ? found.unknown : List.of()));
    }

    private DocumentEpcResolver goods() {
        return context.goods();
    }

    private boolean isOurProduct(String epc) {
        return context.directory().hasProduct(Epc.part(epc, "01"));
    }

    /** Whether a refusal lets it wait for a person, and not fail its document. Programs rely on these kinds being stored whatever the goods' state. */
    boolean isLenient() {
        return event.declaresError()
                || Set.of("void_shipping", "decommissioning", "sampling").contains(event.word("bizStep"))
                || (event.isAggregation() && Set.of("shipping", "receiving").contains(event.word("bizStep")));
    }

    void refuse(String code, String detail) {
        context.plan()
                .hold(new EpcisHoldReason(
                        new EpcisEventFault(place, code, detail),
                        isLenient() ? EpcisHoldReason.Cause.PERSON : EpcisHoldReason.Cause.REFUSED));
    }

    void warn(String code, String detail) {
        context.plan().warnings().add(new EpcisEventFault(place, code, detail));
    }

    void note(NoMovementReason reason) {
        context.plan().warnings().add(reason.of(place));
    }
}
