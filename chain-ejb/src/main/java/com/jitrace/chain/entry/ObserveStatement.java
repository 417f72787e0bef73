package com.jitrace.chain.entry;

/**
 * An observation about goods: surplus, inspection, refusal at a receiving gate, a sensor's value. It is added to their history and changes nothing
 * else.
 *
 * @param kind a short code
 */
public record ObserveStatement(EventGoods goods, String kind, EventDetails details) implements MovementStatement {
    static final String TYPE = "observe";

    public ObserveStatement {
        ValueFormatChecks.code(kind);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.OBSERVE;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY)).with("kind", kind);
    }

    static ObserveStatement read(JsonFieldReader f) {
        return new ObserveStatement(EventGoods.read(f), f.text("kind", ValueFormatChecks::code), EventDetails.read(f));
    }
}
