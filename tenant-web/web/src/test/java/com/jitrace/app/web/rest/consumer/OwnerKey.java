package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItems;
import com.jitrace.app.consumer.ownership.OwnerRequest;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Body;
import com.jitrace.chain.signing.SecretKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;

/** A key that a phone has for one item. */
record OwnerKey(String code, SecretKey secret) {
    private static final AtomicInteger KEYS = new AtomicInteger();

    static OwnerKey of(String code) {
        return new OwnerKey(
                code,
                SecretKey.ofSeed(
                        ByteBuffer.allocate(32).putInt(KEYS.incrementAndGet()).array()));
    }

    OwnerKey another() {
        return of(code);
    }

    OwnableItem item() {
        return TestApplication.running().the(OwnableItems.class).find(code).orElseThrow();
    }

    String key() {
        return secret.publicKey().base64();
    }

    String sign(byte[] message) {
        return Base64.getEncoder().encodeToString(secret.sign(message));
    }

    /** The body of a signed request. */
    Body request(String act, String subject) {
        OwnableItem item = item();
        long end = item.now() + OwnerRequest.VALID_MAX.toMillis();
        String since = item.verdict().owner().orElseThrow().since().entry();
        String signed = new OwnerRequest(subject, end, "").signed(act, item.chain(), item.name(), since);
        return Body.of("for", subject).and("notAfter", end).and("sig", sign(signed.getBytes(StandardCharsets.UTF_8)));
    }
}
