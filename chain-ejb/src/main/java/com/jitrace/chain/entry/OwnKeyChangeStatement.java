package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * Sets, replaces or removes the key that a brand keeps itself. Since rules 5.
 *
 * @param pub the key from now on; empty for none
 * @param lost whether the change waits {@link ChainLimits#LOST_KEY_DELAY_MILLIS} instead of being countersigned
 */
public record OwnKeyChangeStatement(String brand, Optional<String> pub, long seq, boolean lost)
        implements PartyMasterDataStatement {
    public static final String TYPE = "own-key";
    public static final String LOST_TYPE = "own-key-lost";

    public OwnKeyChangeStatement {
        ValueFormatChecks.id(brand);
        pub.ifPresent(ValueFormatChecks::pub);
        ValueFormatChecks.between("seq", seq, 1, ChainLimits.NUMBER_MAX);
    }

    @Override
    public String type() {
        return lost ? LOST_TYPE : TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY.with("brand", brand).withText("pub", pub).with("seq", seq);
    }

    static OwnKeyChangeStatement read(JsonFieldReader f, boolean lost) {
        return new OwnKeyChangeStatement(
                f.id("brand"),
                f.optional("pub", ValueFormatChecks::pub),
                f.whole("seq", 1, ChainLimits.NUMBER_MAX),
                lost);
    }
}
