package com.jitrace.chain.entry;

/** The brand names the production lot of items that were released without one, or with the wrong one. Nothing else about them changes. */
public record AssignLotStatement(EventGoods goods, String lot, EventDetails details) implements MovementStatement {
    static final String TYPE = "assign-lot";

    public AssignLotStatement {
        EventGoods.onlyItems(goods);
        ValueFormatChecks.id(lot);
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
        return details.addTo(goods.addTo(CanonicalJson.EMPTY)).with("lot", lot);
    }

    static AssignLotStatement read(JsonFieldReader f) {
        return new AssignLotStatement(EventGoods.read(f), f.id("lot"), EventDetails.read(f));
    }
}
