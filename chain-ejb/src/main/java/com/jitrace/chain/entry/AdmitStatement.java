package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * A brand, or a partner that may authorise others, registers a new partner with its first key. The partner can do nothing until it is authorised.
 *
 * @param nameCommit commitment to the partner's name
 * @param pub raw Ed25519 public key, base64
 * @param auth the author's authorisation; absent only if the author is a brand
 */
public record AdmitStatement(String party, String nameCommit, String key, String pub, Optional<String> auth)
        implements PartyMasterDataStatement {
    static final String TYPE = "admit";

    public AdmitStatement {
        ValueFormatChecks.id(party);
        ValueFormatChecks.hash(nameCommit);
        ValueFormatChecks.id(key);
        ValueFormatChecks.pub(pub);
        auth.ifPresent(ValueFormatChecks::id);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public CanonicalJson body() {
        return CanonicalJson.EMPTY
                .withText("auth", auth)
                .with("key", key)
                .with("nameCommit", nameCommit)
                .with("party", party)
                .with("pub", pub);
    }

    static AdmitStatement read(JsonFieldReader f) {
        return new AdmitStatement(
                f.id("party"),
                f.hash("nameCommit"),
                f.id("key"),
                f.text("pub", ValueFormatChecks::pub),
                f.optional("auth", ValueFormatChecks::id));
    }
}
