package com.jitrace.chain.entry;

/** The author packs released items and topmost units of its own into a new unit, or into a topmost unit in its custody. */
public record PackGoodsStatement(String unit, Contents contents, EventDetails details) implements PackingStatement {
    static final String TYPE = "pack";

    public PackGoodsStatement {
        ValueFormatChecks.id(unit);
        if (contents.units().contains(unit)) {
            throw MalformedStatementException.form("a unit in itself");
        }
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.PACK;
    }

    static PackGoodsStatement read(JsonFieldReader f) {
        return new PackGoodsStatement(f.id("unit"), Contents.read(f), EventDetails.read(f));
    }
}
