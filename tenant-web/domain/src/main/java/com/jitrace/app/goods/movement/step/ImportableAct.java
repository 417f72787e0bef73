package com.jitrace.app.goods.movement.step;

import com.jitrace.chain.entry.AuthorisedAct;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What the rows of a table of movements can record. */
public enum ImportableAct {
    SHIP(AuthorisedAct.SHIP),
    RECEIVE(AuthorisedAct.RECEIVE),
    SELL(AuthorisedAct.SELL),
    RETURN(AuthorisedAct.RETURN),
    RELEASE(AuthorisedAct.RELEASE),
    PACK(AuthorisedAct.PACK),
    /** Business steps of industry packs; each row names its own. */
    STEP(AuthorisedAct.OBSERVE),
    /** These three are {@linkplain StepAction#forPartner for a partner} that records nothing. */
    PARTNER_RETURN(AuthorisedAct.RECEIVE),
    PARTNER_TRANSFER(AuthorisedAct.SHIP),
    PARTNER_SALE(AuthorisedAct.SELL);

    private final AuthorisedAct act;

    ImportableAct(AuthorisedAct act) {
        this.act = act;
    }

    public AuthorisedAct act() {
        return act;
    }

    /** As REST and routes write it. */
    public String written() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isForPartner() {
        return this == PARTNER_RETURN || this == PARTNER_TRANSFER || this == PARTNER_SALE;
    }

    public static List<String> allWritten() {
        return Stream.of(values()).map(ImportableAct::written).toList();
    }

    public static Optional<ImportableAct> read(String written) {
        return Stream.of(values()).filter(one -> one.written().equals(written)).findFirst();
    }
}
