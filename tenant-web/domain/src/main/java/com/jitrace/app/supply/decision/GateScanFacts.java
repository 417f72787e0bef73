package com.jitrace.app.supply.decision;

import com.jitrace.app.identifier.ProductId;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** What is known of the scanned thing at the moment of the decision. */
public sealed interface GateScanFacts {
    /** There was no code on it. */
    record NoCode() implements GateScanFacts {}

    /** The text on it is no code, or has a wrong check symbol. */
    record Mistyped() implements GateScanFacts {}

    /** The number of a lot that comes in more than one box. */
    record SeveralBoxes() implements GateScanFacts {}

    /** A code that this organisation did not issue. The clerk does not learn whether another one did. */
    record Unknown() implements GateScanFacts {}

    /**
     * A part of this organisation.
     *
     * @param authorisedThen whether its maker was authorised at the block of the commission
     * @param authorisedNow whether its maker and its sender are authorised now
     */
    record Known(ProductId product, Whereabouts where, boolean authorisedThen, boolean authorisedNow, Warnings warnings)
            implements GateScanFacts {
        /** The same part at another place. */
        public Known at(Whereabouts place) {
            return new Known(product, place, authorisedThen, authorisedNow, warnings);
        }

        public Known with(List<GateRefusalReason> lasting) {
            return new Known(
                    product,
                    where,
                    authorisedThen,
                    authorisedNow,
                    new Warnings(warnings.recalled(), warnings.held(), warnings.expired(), lasting));
        }
    }

    /** Where the part is according to the chain. */
    enum Whereabouts {
        /** On its way to this organisation, by itself. */
        ARRIVING,
        /** On its way to this organisation, in a unit. */
        ARRIVING_IN_UNIT,
        /** This organisation holds it, or a gate has accepted it and the receipt is on its way to the chain. */
        HERE,
        /** Built into another item, so a loose part with its code may be a copy. */
        BUILT_IN,
        /** Another party holds or expects it, or it was never made. */
        ELSEWHERE,
        /** Cancelled or scrapped. */
        ENDED;

        /** Whether the part is past the gate, so that earlier findings say nothing about the one that is scanned now. */
        public boolean isPastTheGate() {
            return this == HERE || this == BUILT_IN;
        }
    }

    /** Reasons not to use the part. */
    record Warnings(boolean recalled, boolean held, Optional<LocalDate> expired, List<GateRefusalReason> lasting) {
        public Warnings(boolean recalled, boolean held) {
            this(recalled, held, Optional.empty(), List.of());
        }
    }
}
