package com.jitrace.chain.entry;

/** Ends an authorisation at once; only the party that gave it can do so. */
public record RevokeAuthorisationStatement(String auth) implements PartyMasterDataStatement {
    static final String TYPE = "revoke";

    public RevokeAuthorisationStatement {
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

    static RevokeAuthorisationStatement read(JsonFieldReader f) {
        return new RevokeAuthorisationStatement(f.id("auth"));
    }
}
