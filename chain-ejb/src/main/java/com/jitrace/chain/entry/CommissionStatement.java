package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * Has the same effect as {@link ReleaseStatement}, under the EPCIS term commissioning. It is an act of its own so that an authorisation can allow one and
 * not the other.
 */
public record CommissionStatement(EventGoods goods, Optional<String> lot, EventDetails details)
        implements MovementStatement {
    static final String TYPE = "commission";

    public CommissionStatement {
        EventGoods.onlyItems(goods);
        lot.ifPresent(ValueFormatChecks::id);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.COMMISSION;
    }

    @Override
    public CanonicalJson body() {
        return details.addTo(goods.addTo(CanonicalJson.EMPTY)).withText("lot", lot);
    }

    static CommissionStatement read(JsonFieldReader f) {
        return new CommissionStatement(
                EventGoods.read(f), f.optional("lot", ValueFormatChecks::id), EventDetails.read(f));
    }
}
