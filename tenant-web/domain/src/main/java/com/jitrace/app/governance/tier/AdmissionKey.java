package com.jitrace.app.governance.tier;

import java.util.Base64;

/** A partner's first key, as its {@code admit} entry names it. */
record AdmissionKey(String id, String publicKey) {
    static AdmissionKey of(String id, byte[] publicKey) {
        return new AdmissionKey(id, Base64.getEncoder().encodeToString(publicKey));
    }
}
