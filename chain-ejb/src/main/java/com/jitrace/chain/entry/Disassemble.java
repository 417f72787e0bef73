package com.jitrace.chain.entry;

/** Parts are taken out of the item that consumed them; the item's custodian gets custody of them. */
public record Disassemble(ItemName item, Parts parts, Details details) implements Building {
    static final String TYPE = "disassemble";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Act act() {
        return Act.DISASSEMBLE;
    }

    static Disassemble read(Fields f) {
        return new Disassemble(ItemName.parse(f.text("item")), Parts.read(f), Details.read(f));
    }
}
