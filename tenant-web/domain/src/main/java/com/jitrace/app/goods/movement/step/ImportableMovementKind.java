package com.jitrace.app.goods.movement.step;

import com.jitrace.chain.entry.AuthorisableAct;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What the rows of a table of movements can record. */
public enum ImportableMovementKind {
    SHIP(AuthorisableAct.SHIP),
    RECEIVE(AuthorisableAct.RECEIVE),
    SELL(AuthorisableAct.SELL),
    RETURN(AuthorisableAct.RETURN),
    RELEASE(AuthorisableAct.RELEASE),
    PACK(AuthorisableAct.PACK),
    /** Business steps of industry packs; each row names its own. */
    STEP(AuthorisableAct.OBSERVE),
    /** These three are {@linkplain MovementAction#forPartner for a partner} that records nothing. */
    PARTNER_RETURN(AuthorisableAct.RECEIVE),
    PARTNER_TRANSFER(AuthorisableAct.SHIP),
    PARTNER_SALE(AuthorisableAct.SELL);

    private final AuthorisableAct act;

    ImportableMovementKind(AuthorisableAct act) {
        this.act = act;
    }

    public AuthorisableAct act() {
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
        return Stream.of(values()).map(ImportableMovementKind::written).toList();
    }

    public static Optional<ImportableMovementKind> read(String written) {
        return Stream.of(values()).filter(one -> one.written().equals(written)).findFirst();
    }
}
