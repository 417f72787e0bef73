package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * Sets, replaces or removes the key that a brand keeps itself. Since rules 5.
 *
 * @param pub the key from now on; empty for none
 * @param lost whether the change waits {@link Limits#LOST_KEY_DELAY_MILLIS} instead of being countersigned
 */
public record OwnKeyChange(String brand, Optional<String> pub, long seq, boolean lost) implements Declaration {
    public static final String TYPE = "own-key";
    public static final String LOST_TYPE = "own-key-lost";

    public OwnKeyChange {
        Form.id(brand);
        pub.ifPresent(Form::pub);
        Form.between("seq", seq, 1, Limits.NUMBER_MAX);
    }

    @Override
    public String type() {
        return lost ? LOST_TYPE : TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY.with("brand", brand).withText("pub", pub).with("seq", seq);
    }

    static OwnKeyChange read(Fields f, boolean lost) {
        return new OwnKeyChange(
                f.id("brand"), f.optional("pub", Form::pub), f.whole("seq", 1, Limits.NUMBER_MAX), lost);
    }
}
