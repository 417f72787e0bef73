package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Sorts the EPCs of one event into goods that can move and those that are not known yet. */
final class EpcClassifier {
    private static final int SSCC_PREFIX_END = 8;

    final DocumentPackingTracker.Contents named = DocumentPackingTracker.Contents.none();

    /** EPCs that may turn out to be units with goods. The others move without them. */
    final List<String> unknown = new ArrayList<>();

    /** EPCs without which nothing of the event moves. */
    final List<String> awaited = new ArrayList<>();

    /** Whether it names units that hold no goods from here, or whose contents it does not concern. */
    boolean hasIdleUnits;

    private final DocumentEpcResolver document;

    EpcClassifier(DocumentEpcResolver document, AuthorisableAct kind, List<String> epcs) {
        this.document = document;
        for (String epc : epcs) {
            document.item(epc).ifPresentOrElse(named.items()::add, () -> sort(kind, epc));
        }
        // a reader at a gate sees a pallet and also what is on it
        for (String unit : List.copyOf(named.units())) {
            DocumentPackingTracker.Contents inside = document.units.within(document.units.contents(unit));
            named.items().removeAll(inside.items());
            named.units().removeAll(inside.units());
        }
        if (kind == AuthorisableAct.PACK) {
            Set<String> series =
                    named.units().stream().map(EpcClassifier::series).collect(Collectors.toSet());
            unknown.stream()
                    .filter(epc -> series.contains(series(DocumentEpcResolver.label(epc))))
                    .forEach(awaited::add);
        }
    }

    private void sort(AuthorisableAct kind, String epc) {
        String label = DocumentEpcResolver.label(epc);
        if (document.isAwaitedSerial(epc)) {
            awaited.add(epc);
        } else if (label.isEmpty()
                || (document.isUnknownSerial(epc) && !document.serials.isOfBrand(Epc.part(epc, "01")))) {
            return;
        } else if ((kind == AuthorisableAct.RELEASE || kind == AuthorisableAct.CANCEL)
                && !document.isUnknownSerial(epc)) {
            hasIdleUnits = true;
        } else if (document.unfilled.contains(label)) {
            awaited.add(epc);
        } else if (!document.packed.contains(label)) {
            unknown.add(epc);
        } else if (document.units.contents(label).isEmpty()) {
            hasIdleUnits = true;
        } else {
            named.units().add(label);
        }
    }

    /** Cases of one packer share their GTIN, or the company prefix of their SSCC. */
    private static String series(String label) {
        return label.contains("(21)") ? label.substring(0, label.indexOf("(21)")) : label.substring(1, SSCC_PREFIX_END);
    }

    boolean canMove() {
        return awaited.isEmpty() && !named.isEmpty();
    }

    List<String> missing() {
        return awaited.isEmpty() ? unknown : awaited;
    }
}
