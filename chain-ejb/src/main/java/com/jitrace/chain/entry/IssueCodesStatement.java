package com.jitrace.chain.entry;

/**
 * A brand issues a batch of codes.
 *
 * @param batch the reference that every code of the batch starts with: 5 Crockford symbols
 * @param count number of codes, 1 to 2^26
 * @param root Merkle tree hash over the item digests, 64 hex digits
 */
public record IssueCodesStatement(String batch, String brand, int count, String licence, String product, String root)
        implements PartyMasterDataStatement {
    static final String TYPE = "issue";

    public IssueCodesStatement {
        ValueFormatChecks.ref(batch);
        ValueFormatChecks.id(brand);
        ValueFormatChecks.between("count", count, 1, ChainLimits.ISSUE_CODES_MAX);
        ValueFormatChecks.id(licence);
        ValueFormatChecks.id(product);
        ValueFormatChecks.hash(root);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY
                .with("batch", batch)
                .with("brand", brand)
                .with("count", count)
                .with("licence", licence)
                .with("product", product)
                .with("root", root);
    }

    static IssueCodesStatement read(JsonFieldReader f) {
        return new IssueCodesStatement(
                f.text("batch", ValueFormatChecks::ref),
                f.id("brand"),
                (int) f.whole("count", 1, ChainLimits.ISSUE_CODES_MAX),
                f.id("licence"),
                f.id("product"),
                f.hash("root"));
    }
}
