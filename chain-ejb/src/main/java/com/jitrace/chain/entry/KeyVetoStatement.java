package com.jitrace.chain.entry;

/** The author stops one of its own new keys before it becomes active. */
public record KeyVetoStatement(String key) implements PartyMasterDataStatement {
    static final String TYPE = "key-veto";

    public KeyVetoStatement {
        ValueFormatChecks.id(key);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY.with("key", key);
    }

    static KeyVetoStatement read(JsonFieldReader f) {
        return new KeyVetoStatement(f.id("key"));
    }
}
