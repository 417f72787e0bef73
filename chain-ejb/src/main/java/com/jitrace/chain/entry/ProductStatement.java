package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * A product of the brand, or a new version of its product sheet. A GTIN belongs to the brand that registers it first.
 *
 * @param gtin SHA-256 of the GTIN-14 in ASCII, 64 hex digits
 * @param gtinCommit commitment to the GTIN
 * @param sheet hash of the product sheet, 64 hex digits
 */
public record ProductStatement(String product, Optional<String> gtin, Optional<String> gtinCommit, String sheet)
        implements PartyMasterDataStatement {
    static final String TYPE = "product";

    public ProductStatement {
        ValueFormatChecks.id(product);
        gtin.ifPresent(ValueFormatChecks::hash);
        gtinCommit.ifPresent(ValueFormatChecks::hash);
        ValueFormatChecks.hash(sheet);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY
                .with("product", product)
                .with("sheet", sheet)
                .withText("gtin", gtin)
                .withText("gtinCommit", gtinCommit);
    }

    static ProductStatement read(JsonFieldReader f) {
        return new ProductStatement(
                f.id("product"),
                f.optional("gtin", ValueFormatChecks::hash),
                f.optional("gtinCommit", ValueFormatChecks::hash),
                f.hash("sheet"));
    }
}
