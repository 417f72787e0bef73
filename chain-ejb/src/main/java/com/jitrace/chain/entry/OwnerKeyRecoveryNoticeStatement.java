package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * The brand announces that an owned item gets a new owner key, because the old one is lost. The old key can veto this for 14 days.
 *
 * @param k the future owner key: raw Ed25519 public key, base64
 * @param doc hash of the evidence of ownership that the brand was shown (64 hex digits)
 */
public record OwnerKeyRecoveryNoticeStatement(ItemReference item, String k, Optional<String> doc)
        implements OwnershipStatement {
    static final String TYPE = "recover-notice";

    public OwnerKeyRecoveryNoticeStatement {
        ValueFormatChecks.pub(k);
        doc.ifPresent(ValueFormatChecks::hash);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY.with("item", item.toString()).with("k", k).withText("doc", doc);
    }

    static OwnerKeyRecoveryNoticeStatement read(JsonFieldReader f) {
        return new OwnerKeyRecoveryNoticeStatement(
                ItemReference.parse(f.text("item")),
                f.text("k", ValueFormatChecks::pub),
                f.optional("doc", ValueFormatChecks::hash));
    }
}
