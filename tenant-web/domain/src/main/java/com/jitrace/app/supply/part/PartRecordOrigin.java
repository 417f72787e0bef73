package com.jitrace.app.supply.part;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.chain.entry.CanonicalJson;
import java.util.Locale;
import java.util.Optional;

/** How the record of a supplier's part came to be signed by its customer. */
public enum PartRecordOrigin {
    /** The customer's staff entered it. */
    CUSTOMER,
    /** The supplier sent it with the link of an order. */
    LINK;

    private static final String FIELD = "entered";

    /** What such a record has besides the usual fields. */
    public CanonicalJson fields(PartyId makerParty) {
        return CanonicalJson.EMPTY.with(FIELD, name().toLowerCase(Locale.ROOT)).with("maker", makerParty.value());
    }

    static Optional<PartRecordOrigin> of(CanonicalJson record) {
        return record.optionalText(FIELD).map(word -> valueOf(word.toUpperCase(Locale.ROOT)));
    }
}
