package com.jitrace.chain.entry;

/** The item, which is in the author's custody, consumes released parts and counted stock of the author. */
public record Assemble(ItemName item, Parts parts, Details details) implements Building {
    static final String TYPE = "assemble";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Act act() {
        return Act.ASSEMBLE;
    }

    static Assemble read(Fields f) {
        return new Assemble(ItemName.parse(f.text("item")), Parts.read(f), Details.read(f));
    }
}
