package com.jitrace.chain.entry;

import java.util.Locale;

/** A step of the brand in a dispute about an item's registration. Since rules 5. */
public record DisputeStatement(Kind kind, ItemReference item) implements OwnershipStatement {
    /** The lower-case name is the entry's type. */
    public enum Kind {
        /** Marks the registration as disputed, which is the public notice to its holder. */
        DISPUTE,
        /** Removes the mark; the registration stands. */
        UPHOLD,
        /** Ends a disputed registration that no sale backs. */
        VOID;

        public String written() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public String type() {
        return kind.written();
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY.with("item", item.toString());
    }

    static DisputeStatement read(Kind kind, JsonFieldReader f) {
        return new DisputeStatement(kind, ItemReference.parse(f.text("item")));
    }
}
