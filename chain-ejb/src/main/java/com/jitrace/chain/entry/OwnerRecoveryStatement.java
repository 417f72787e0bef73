package com.jitrace.chain.entry;

/**
 * The brand completes a recovery that it announced 14 days ago and that the old key did not veto.
 *
 * @param k the announced key
 * @param sig by k over tag "owner" and {act:"recover",chain,item,k,q}, base64
 */
public record OwnerRecoveryStatement(ItemReference item, String k, String sig) implements OwnershipStatement {
    static final String TYPE = "recover";

    public OwnerRecoveryStatement {
        ValueFormatChecks.pub(k);
        ValueFormatChecks.sig(sig);
    }

    public byte[] signature() {
        return ValueFormatChecks.base64(sig, 64);
    }

    /** The bytes that are signed under tag "owner"; q is the item's owner sequence so far. */
    public static byte[] signed(String chainId, ItemReference item, String k, long q) {
        return CanonicalJson.EMPTY
                .with("act", TYPE)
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
        return CanonicalJson.EMPTY.with("item", item.toString()).with("k", k).with("sig", sig);
    }

    static OwnerRecoveryStatement read(JsonFieldReader f) {
        return new OwnerRecoveryStatement(
                ItemReference.parse(f.text("item")),
                f.text("k", ValueFormatChecks::pub),
                f.text("sig", ValueFormatChecks::sig));
    }
}
