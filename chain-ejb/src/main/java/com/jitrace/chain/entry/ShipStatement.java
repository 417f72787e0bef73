package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * The custodian sends goods to a party, which gets custody when it receives them.
 *
 * @param from the custodian, when the brand orders the shipment in its place: it takes its goods back, or hands them on
 */
public record ShipStatement(EventGoods goods, String to, Optional<String> from, EventDetails details)
        implements MovementStatement {
    static final String TYPE = "ship";

    public ShipStatement {
        ValueFormatChecks.id(to);
        from.ifPresent(ValueFormatChecks::id);
    }

    public ShipStatement(EventGoods goods, String to, EventDetails details) {
        this(goods, to, Optional.empty(), details);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.SHIP;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY))
                .withText("from", from)
                .with("to", to);
    }

    static ShipStatement read(JsonFieldReader f) {
        return new ShipStatement(
                EventGoods.read(f), f.id("to"), f.optional("from", ValueFormatChecks::id), EventDetails.read(f));
    }
}
