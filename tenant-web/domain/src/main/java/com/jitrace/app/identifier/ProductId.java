package com.jitrace.app.identifier;

/** A product or part number, as the chain knows it: 32 hex digits. It is not the GTIN. */
public record ProductId(String value) implements Identifier, Comparable<ProductId> {
    public static final ProductId NONE = new ProductId("");

    @Override
    public int compareTo(ProductId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
