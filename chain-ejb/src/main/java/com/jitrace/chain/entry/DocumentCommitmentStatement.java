package com.jitrace.chain.entry;

/** A party's commitment to documents that it keeps. It names no goods and changes no state. */
public record DocumentCommitmentStatement(String doc) implements PartyMasterDataStatement {
    static final String TYPE = "note";

    public DocumentCommitmentStatement {
        ValueFormatChecks.hash(doc);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY.with("doc", doc);
    }

    static DocumentCommitmentStatement read(JsonFieldReader f) {
        return new DocumentCommitmentStatement(f.hash("doc"));
    }
}
