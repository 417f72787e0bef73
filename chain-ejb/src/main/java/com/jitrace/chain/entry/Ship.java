package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * The custodian sends goods to a party, which gets custody when it receives them.
 *
 * @param from the custodian, when the brand orders the shipment in its place: it takes its goods back, or hands them on
 */
public record Ship(Goods goods, String to, Optional<String> from, Details details) implements Movement {
    static final String TYPE = "ship";

    public Ship {
        Form.id(to);
        from.ifPresent(Form::id);
    }

    public Ship(Goods goods, String to, Details details) {
        this(goods, to, Optional.empty(), details);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Act act() {
        return Act.SHIP;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY))
                .withText("from", from)
                .with("to", to);
    }

    static Ship read(Fields f) {
        return new Ship(Goods.read(f), f.id("to"), f.optional("from", Form::id), Details.read(f));
    }
}
