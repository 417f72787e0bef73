package com.jitrace.chain.entry;

/** The items no longer exist. */
public record DestroyStatement(EventGoods goods, EventDetails details) implements MovementStatement {
    static final String TYPE = "destroy";

    public DestroyStatement {
        EventGoods.onlyItems(goods);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.DESTROY;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY));
    }

    static DestroyStatement read(JsonFieldReader f) {
        return new DestroyStatement(EventGoods.read(f), EventDetails.read(f));
    }
}
