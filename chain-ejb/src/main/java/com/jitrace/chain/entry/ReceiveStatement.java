package com.jitrace.chain.entry;

/** The addressee takes custody of goods that were shipped to it. */
public record ReceiveStatement(EventGoods goods, EventDetails details) implements MovementStatement {
    static final String TYPE = "receive";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.RECEIVE;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY));
    }

    static ReceiveStatement read(JsonFieldReader f) {
        return new ReceiveStatement(EventGoods.read(f), EventDetails.read(f));
    }
}
