package com.jitrace.chain.entry;

/** The brand names the production lot of items that were released without one, or with the wrong one. Nothing else about them changes. */
public record AssignLot(Goods goods, String lot, Details details) implements Movement {
    static final String TYPE = "assign-lot";

    public AssignLot {
        Goods.onlyItems(goods);
        Form.id(lot);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Act act() {
        return Act.RELEASE;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY)).with("lot", lot);
    }

    static AssignLot read(Fields f) {
        return new AssignLot(Goods.read(f), f.id("lot"), Details.read(f));
    }
}
