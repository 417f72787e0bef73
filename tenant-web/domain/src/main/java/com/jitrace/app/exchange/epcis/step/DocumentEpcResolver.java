package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tells what the EPCs of one document stand for. */
final class DocumentEpcResolver {
    final DocumentPackingTracker units;
    final BrandSerialSchemes serials;

    /** Units whose packing waits. Whatever moves them waits too, or it would leave goods behind. */
    final Set<String> unfilled = new HashSet<>();

    /** Units that have been packed, with any goods. An empty one is not waited for. */
    final Set<String> packed;

    /** Why the serials of a GTIN were not adopted. */
    final Map<String, EpcisEventFault> notAdopted = new HashMap<>();

    private final Map<String, IssuedItem> items;
    private final Set<String> parents;

    /** @param items by EPC */
    DocumentEpcResolver(
            Map<String, IssuedItem> items,
            Set<String> parents,
            Set<String> packed,
            DocumentPackingTracker units,
            BrandSerialSchemes serials) {
        this.items = items;
        this.parents = parents;
        this.packed = new HashSet<>(packed);
        this.units = units;
        this.serials = serials;
    }

    /** The label that a unit with this EPC has, or "". */
    static String label(String epc) {
        return Epc.part(epc, "21").isEmpty()
                ? Epc.part(epc, "00")
                : UnitLabelRepository.numberIn(epc).orElse("");
    }

    Optional<IssuedItem> item(String epc) {
        return Optional.ofNullable(items.get(epc));
    }

    /** Whether it has a GTIN and a serial, and is known neither as an item nor as a case. */
    boolean isUnknownSerial(String epc) {
        return !items.containsKey(epc)
                && !Epc.part(epc, "21").isEmpty()
                && !parents.contains(epc)
                && !packed.contains(label(epc))
                && !unfilled.contains(label(epc));
    }

    /** Whether such a serial may yet be adopted, or be sent to this organisation. */
    boolean isAwaitedSerial(String epc) {
        return isUnknownSerial(epc) && serials.adopting().contains(Epc.part(epc, "01"));
    }
}
