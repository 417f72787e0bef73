package com.jitrace.chain.entry;

/** The item, which is in the author's custody, consumes released parts and counted stock of the author. */
public record AssembleStatement(ItemName item, Parts parts, EventDetails details) implements AssemblyStatement {
    static final String TYPE = "assemble";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisedAct act() {
        return AuthorisedAct.ASSEMBLE;
    }

    static AssembleStatement read(JsonFieldReader f) {
        return new AssembleStatement(ItemName.parse(f.text("item")), Parts.read(f), EventDetails.read(f));
    }
}
