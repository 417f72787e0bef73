package com.jitrace.chain.entry;

/** The items will never be on the market, or leave it for good. */
public record CancelStatement(EventGoods goods, EventDetails details) implements MovementStatement {
    static final String TYPE = "cancel";

    public CancelStatement {
        EventGoods.onlyItems(goods);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.CANCEL;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY));
    }

    static CancelStatement read(JsonFieldReader f) {
        return new CancelStatement(EventGoods.read(f), EventDetails.read(f));
    }
}
