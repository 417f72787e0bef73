package com.jitrace.chain.entry;

/** A party's commitment to documents that it keeps. It names no goods and changes no state. */
public record NoteStatement(String doc) implements DeclarationStatement {
    static final String TYPE = "note";

    public NoteStatement {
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

    static NoteStatement read(JsonFieldReader f) {
        return new NoteStatement(f.hash("doc"));
    }
}
