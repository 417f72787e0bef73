package com.jitrace.app.governance.tier;

import java.util.Base64;

/** A partner's first key, as its {@code admit} entry names it. */
record PartnerFirstKey(String id, String publicKey) {
    static PartnerFirstKey of(String id, byte[] publicKey) {
        return new PartnerFirstKey(id, Base64.getEncoder().encodeToString(publicKey));
    }
}
