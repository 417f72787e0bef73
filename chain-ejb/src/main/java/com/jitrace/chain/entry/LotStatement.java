package com.jitrace.chain.entry;

import java.util.Optional;

/** A production lot of one product. The lot's number is not on the chain, only a commitment to it. */
public record LotStatement(String lot, String product, Optional<String> lotCommit) implements PartyMasterDataStatement {
    static final String TYPE = "lot";

    public LotStatement {
        ValueFormatChecks.id(lot);
        ValueFormatChecks.id(product);
        lotCommit.ifPresent(ValueFormatChecks::hash);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY.with("lot", lot).with("product", product).withText("lotCommit", lotCommit);
    }

    static LotStatement read(JsonFieldReader f) {
        return new LotStatement(f.id("lot"), f.id("product"), f.optional("lotCommit", ValueFormatChecks::hash));
    }
}
