package com.jitrace.chain.entry;

/** Items and units leave the unit that directly contains them; the custodian of the topmost unit gets custody of them. */
public record UnpackStatement(String unit, Contents contents, EventDetails details) implements PackingStatement {
    static final String TYPE = "unpack";

    public UnpackStatement {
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
        return AuthorisableAct.UNPACK;
    }

    static UnpackStatement read(JsonFieldReader f) {
        return new UnpackStatement(f.id("unit"), Contents.read(f), EventDetails.read(f));
    }
}
