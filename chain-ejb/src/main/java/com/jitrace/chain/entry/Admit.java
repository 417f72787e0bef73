package com.jitrace.chain.entry;

import java.util.Optional;

/**
 * A brand, or a partner that may authorise others, registers a new partner with its first key. The partner can do nothing until it is authorised.
 *
 * @param nameCommit commitment to the partner's name
 * @param pub raw Ed25519 public key, base64
 * @param auth the author's authorisation; absent only if the author is a brand
 */
public record Admit(String party, String nameCommit, String key, String pub, Optional<String> auth)
        implements Declaration {
    static final String TYPE = "admit";

    public Admit {
        Form.id(party);
        Form.hash(nameCommit);
        Form.id(key);
        Form.pub(pub);
        auth.ifPresent(Form::id);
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

    static Admit read(Fields f) {
        return new Admit(
                f.id("party"),
                f.hash("nameCommit"),
                f.id("key"),
                f.text("pub", Form::pub),
                f.optional("auth", Form::id));
    }
}
