package com.jitrace.chain.entry;

/** Parts are taken out of the item that consumed them; the item's custodian gets custody of them. */
public record DisassembleStatement(ItemReference item, Parts parts, EventDetails details) implements AssemblyStatement {
    static final String TYPE = "disassemble";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public AuthorisableAct act() {
        return AuthorisableAct.DISASSEMBLE;
    }

    static DisassembleStatement read(JsonFieldReader f) {
        return new DisassembleStatement(ItemReference.parse(f.text("item")), Parts.read(f), EventDetails.read(f));
    }
}
