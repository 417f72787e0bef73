package com.jitrace.chain.entry;

/** Ends an authorisation at once; only the party that gave it can do so. */
public record RevokeStatement(String auth) implements DeclarationStatement {
    static final String TYPE = "revoke";

    public RevokeStatement {
        ValueFormatChecks.id(auth);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY.with("auth", auth);
    }

    static RevokeStatement read(JsonFieldReader f) {
        return new RevokeStatement(f.id("auth"));
    }
}
