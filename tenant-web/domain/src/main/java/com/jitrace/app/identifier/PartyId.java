package com.jitrace.app.identifier;

/** The party as which an organisation acts on the chain for one brand: 32 hex digits. */
public record PartyId(String value) implements Identifier, Comparable<PartyId> {
    public static final PartyId NONE = new PartyId("");

    @Override
    public int compareTo(PartyId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
