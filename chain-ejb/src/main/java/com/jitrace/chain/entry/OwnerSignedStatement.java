package com.jitrace.chain.entry;

import java.util.Locale;

/**
 * What only the owner of an item can state; any party may submit it. It raises the owner sequence q, so earlier signatures of the owner become
 * void.
 *
 * @param sig by the present owner over tag "owner" and {act,chain,item,q}, base64
 */
public record OwnerSignedStatement(Kind kind, ItemReference item, String sig) implements OwnershipStatement {
    /** The lower-case name is both the entry's type and the act in the signed bytes. */
    public enum Kind {
        /** The item was stolen from the owner. */
        STOLEN,
        /** The stolen item was found. */
        FOUND,
        /** All open offers of the owner are void. */
        WITHDRAW,
        /** The owner still has its key and stops an announced recovery. */
        VETO,
        /** The owner gives the item up, so that a shop can take it back. Since rules 2. */
        RENOUNCE;

        public String written() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public OwnerSignedStatement {
        ValueFormatChecks.sig(sig);
    }

    public byte[] signature() {
        return ValueFormatChecks.base64(sig, 64);
    }

    /** The bytes that are signed under tag "owner"; q is the item's owner sequence so far. */
    public static byte[] signed(String chainId, Kind kind, ItemReference item, long q) {
        return CanonicalJson.EMPTY
                .with("act", kind.written())
                .with("chain", chainId)
                .with("item", item.toString())
                .with("q", q)
                .canonical();
    }

    @Override
    public String type() {
        return kind.written();
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY.with("item", item.toString()).with("sig", sig);
    }

    static OwnerSignedStatement read(Kind kind, JsonFieldReader f) {
        return new OwnerSignedStatement(
                kind, ItemReference.parse(f.text("item")), f.text("sig", ValueFormatChecks::sig));
    }
}
