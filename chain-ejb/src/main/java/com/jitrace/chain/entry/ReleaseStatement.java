package com.jitrace.chain.entry;

import java.util.Optional;

/** Printed codes become products on the market: issued → released, in the author's custody. */
public record ReleaseStatement(EventGoods goods, Optional<String> lot, EventDetails details)
        implements MovementStatement {
    static final String TYPE = "release";

    public ReleaseStatement {
        EventGoods.onlyItems(goods);
        lot.ifPresent(ValueFormatChecks::id);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.RELEASE;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY)).withText("lot", lot);
    }

    static ReleaseStatement read(JsonFieldReader f) {
        return new ReleaseStatement(EventGoods.read(f), f.optional("lot", ValueFormatChecks::id), EventDetails.read(f));
    }
}
