package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * The brand announces that an owned item gets a new owner key, because the old one is lost. The old key can veto this for 14 days.
 *
 * @param k the future owner key: raw Ed25519 public key, base64
 * @param doc hash of the evidence of ownership that the brand was shown (64 hex digits)
 */
public record RecoveryNotice(ItemName item, String k, Optional<String> doc) implements Ownership {
    static final String TYPE = "recover-notice";

    public RecoveryNotice {
        Form.pub(k);
        doc.ifPresent(Form::hash);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY.with("item", item.toString()).with("k", k).withText("doc", doc);
    }

    static RecoveryNotice read(Fields f) {
        return new RecoveryNotice(
                ItemName.parse(f.text("item")), f.text("k", Form::pub), f.optional("doc", Form::hash));
    }
}
