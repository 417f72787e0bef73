package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * The first owner of an item registers a key. The author is the brand, or a party with an authorisation of the brand.
 *
 * @param auth the author's authorisation; absent only if the author is the brand
 * @param k the owner's key: raw Ed25519 public key, base64
 * @param sig by k over tag "claim" and {chain,item,k,q}, base64
 */
public record OwnerClaimStatement(ItemReference item, Optional<String> auth, String k, String sig)
        implements OwnershipStatement {
    static final String TYPE = "claim";

    public OwnerClaimStatement {
        auth.ifPresent(ValueFormatChecks::id);
        ValueFormatChecks.pub(k);
        ValueFormatChecks.sig(sig);
    }

    public byte[] signature() {
        return ValueFormatChecks.base64(sig, 64);
    }

    /** The bytes that are signed under tag "claim"; q is the item's current owner sequence (0 if it never had an owner). */
    public static byte[] signed(String chainId, ItemReference item, String k, long q) {
        return CanonicalJson.EMPTY
                .with("chain", chainId)
                .with("item", item.toString())
                .with("k", k)
                .with("q", q)
                .canonical();
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY
                .withText("auth", auth)
                .with("item", item.toString())
                .with("k", k)
                .with("sig", sig);
    }

    static OwnerClaimStatement read(JsonFieldReader f) {
        return new OwnerClaimStatement(
                ItemReference.parse(f.text("item")),
                f.optional("auth", ValueFormatChecks::id),
                f.text("k", ValueFormatChecks::pub),
                f.text("sig", ValueFormatChecks::sig));
    }
}
