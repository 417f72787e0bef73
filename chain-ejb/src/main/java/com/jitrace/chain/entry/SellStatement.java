package com.jitrace.chain.entry;

/** The items were sold to consumers, in a declared region. */
public record SellStatement(EventGoods goods, EventDetails details) implements MovementStatement {
    static final String TYPE = "sell";

    public SellStatement {
        EventGoods.onlyItems(goods);
        if (details.place().isEmpty()) {
            throw MalformedStatementException.form("a sale has a place");
        }
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.SELL;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY));
    }

    static SellStatement read(JsonFieldReader f) {
        return new SellStatement(EventGoods.read(f), EventDetails.read(f));
    }
}
