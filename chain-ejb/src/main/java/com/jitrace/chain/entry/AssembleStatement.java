package com.jitrace.chain.entry;

/** The item, which is in the author's custody, consumes released parts and counted stock of the author. */
public record AssembleStatement(ItemReference item, Parts parts, EventDetails details) implements AssemblyStatement {
    static final String TYPE = "assemble";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.ASSEMBLE;
    }

    static AssembleStatement read(JsonFieldReader f) {
        return new AssembleStatement(ItemReference.parse(f.text("item")), Parts.read(f), EventDetails.read(f));
    }
}
