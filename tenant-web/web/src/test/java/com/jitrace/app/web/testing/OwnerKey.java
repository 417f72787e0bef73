package com.jitrace.app.web.testing;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.consumer.ownership.OwnableItemFinder;
import com.jitrace.app.consumer.ownership.SignedOwnerRequest;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.signing.SecretKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicInteger;

/** A key that a phone has for one item. */
public record OwnerKey(String code, SecretKey secret) {
    private static final AtomicInteger KEYS = new AtomicInteger();

    public static OwnerKey of(String code) {
        return new OwnerKey(
                code,
                SecretKey.ofSeed(
                        ByteBuffer.allocate(32).putInt(KEYS.incrementAndGet()).array()));
    }

    public OwnerKey another() {
        return of(code);
    }

    public OwnableItem item() {
        return TestApplication.running().the(OwnableItemFinder.class).find(code).orElseThrow();
    }

    public String key() {
        return secret.publicKey().base64();
    }

    public String sign(byte[] message) {
        return Base64.getEncoder().encodeToString(secret.sign(message));
    }

    /** The body of a signed request. */
    public Body request(String act, String subject) {
        OwnableItem item = item();
        long end = item.now() + SignedOwnerRequest.VALID_MAX.toMillis();
        String since = item.verdict().owner().orElseThrow().since().entry();
        String signed = new SignedOwnerRequest(subject, end, "").signed(act, item.chain(), item.name(), since);
        return Body.of("for", subject).and("notAfter", end).and("sig", sign(signed.getBytes(StandardCharsets.UTF_8)));
    }

    /** Registers an item that was bought today in Hamburg. */
    public static OwnerKey claimed(String code, String hiddenCode) {
        OwnerKey owner = of(code);
        OwnableItem item = owner.item();
        Body hidden = Body.of("inner", hiddenCode);
        owner.post("claims/checks", hidden).expect(204);
        String sig = owner.sign(DomainSeparationTag.CLAIM.before(
                OwnerClaimStatement.signed(item.chain(), item.name(), owner.key(), item.sequence())));
        String today = LocalDate.now(TestApplication.running().clock()).toString();
        owner.post(
                        "claims",
                        hidden.and("k", owner.key()).and("sig", sig).in("DE-HH").and("day", today))
                .expect(202);
        TestApplication.running().settleAndPublish();
        return owner;
    }

    public Reply post(String call, Body body) {
        return ApiClient.VISITOR.post("items/" + "0".repeat(14) + "/" + code + "/" + call, body);
    }
}
