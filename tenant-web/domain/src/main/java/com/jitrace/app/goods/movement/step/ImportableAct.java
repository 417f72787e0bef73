package com.jitrace.app.goods.movement.step;

import com.jitrace.chain.entry.Act;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What the rows of a table of movements can record. */
public enum ImportableAct {
    SHIP(Act.SHIP),
    RECEIVE(Act.RECEIVE),
    SELL(Act.SELL),
    RETURN(Act.RETURN),
    RELEASE(Act.RELEASE),
    PACK(Act.PACK),
    /** Business steps of industry packs; each row names its own. */
    STEP(Act.OBSERVE),
    /** These three are {@linkplain StepAction#forPartner for a partner} that records nothing. */
    PARTNER_RETURN(Act.RECEIVE),
    PARTNER_TRANSFER(Act.SHIP),
    PARTNER_SALE(Act.SELL);

    private final Act act;

    ImportableAct(Act act) {
        this.act = act;
    }

    public Act act() {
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
