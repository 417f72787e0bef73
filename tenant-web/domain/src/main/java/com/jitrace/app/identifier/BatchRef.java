package com.jitrace.app.identifier;

/** A batch of codes, by the five characters with which each of its codes begins. The chain and REST call it "batch". */
public record BatchRef(String value) implements Identifier, Comparable<BatchRef> {
    public static final BatchRef NONE = new BatchRef("");

    @Override
    public int compareTo(BatchRef other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
