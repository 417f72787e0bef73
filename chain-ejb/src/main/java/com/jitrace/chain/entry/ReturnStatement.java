package com.jitrace.chain.entry;

/** A sold item comes back and can be sold again. */
public record ReturnStatement(EventGoods goods, EventDetails details) implements MovementStatement {
    static final String TYPE = "return";

    public ReturnStatement {
        EventGoods.onlyItems(goods);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.RETURN;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY));
    }

    static ReturnStatement read(JsonFieldReader f) {
        return new ReturnStatement(EventGoods.read(f), EventDetails.read(f));
    }
}
