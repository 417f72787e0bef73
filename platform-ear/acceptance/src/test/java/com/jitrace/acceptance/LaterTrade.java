package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.ownership.SignedOwnerRequest;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.launcher.process.DeadlinePoller;
import jakarta.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;

/** What happens after a backup: codes are ordered and printed, and of their items one is sold, one handed on and one stolen. */
final class LaterTrade {
    private static final int SOLD = 0;
    private static final int HANDED_ON = 1;
    private static final int STOLEN = 2;
    private static final int UNSOLD = 3;

    private final SecretKey buyer = key(9);
    private final List<String[]> labels;
    private Client phone;

    LaterTrade(DemoSite site) {
        Client brand = Client.of(site, "brand-admin");
        phone = Client.withKey(site, "");
        labels = BackupIT.released(brand, UNSOLD + 1);
        for (int index : List.of(SOLD, HANDED_ON, STOLEN)) {
            BackupIT.sell(brand, labels.get(index));
        }
        claim(HANDED_ON);
        handOn();
        claim(STOLEN);
        byte[] theft = DomainSeparationTag.OWNER.before(
                OwnerSignedStatement.signed(chain(), OwnerSignedStatement.Kind.STOLEN, name(STOLEN), 1));
        act(STOLEN, "flags", CanonicalJson.EMPTY.with("act", "stolen").with("sig", sign(key(STOLEN), theft)), 2);
    }

    /** Call it right after the start: nothing may be wrong for a while. */
    void stands(DemoSite restored) {
        phone = Client.withKey(restored, "");
        assertThat(IntStream.of(SOLD, STOLEN, UNSOLD)
                        .mapToObj(index -> view(index).getString("state")))
                .containsExactly("SOLD", "STOLEN", "OPEN");
        assertThat(view(HANDED_ON).getJsonObject("owner").getString("key"))
                .isEqualTo(buyer.publicKey().base64());
        assertThat(view(HANDED_ON).getJsonArray("notes").toString()).contains("may be missing after a fault");
        assertThat(phone.text("/c/" + labels.get(SOLD)[2])).contains("may be missing after a fault");
        claim(SOLD);
    }

    String[] unsoldLabel() {
        return labels.get(UNSOLD);
    }

    private void claim(int index) {
        String key = key(index).publicKey().base64();
        act(
                index,
                "claims",
                CanonicalJson.EMPTY
                        .with("inner", labels.get(index)[4])
                        .with("k", key)
                        .with(
                                "sig",
                                sign(
                                        key(index),
                                        DomainSeparationTag.CLAIM.before(
                                                OwnerClaimStatement.signed(chain(), name(index), key, 0)))),
                1);
    }

    private void handOn() {
        SecretKey invitation = key(8);
        String invite = invitation.publicKey().base64();
        long end = System.currentTimeMillis() + SignedOwnerRequest.VALID_MAX.toMillis();
        String request = new SignedOwnerRequest(invite, end, "")
                .signed(
                        "offer",
                        chain(),
                        name(HANDED_ON),
                        view(HANDED_ON).getJsonObject("owner").getString("entry"));
        byte[] offer = DomainSeparationTag.OFFER.before(
                OwnerTransferStatement.Offer.signed(chain(), invite, name(HANDED_ON), end, 1));
        act(
                HANDED_ON,
                "offers",
                CanonicalJson.EMPTY
                        .with("for", invite)
                        .with("notAfter", end)
                        .with("sig", sign(key(HANDED_ON), request.getBytes(StandardCharsets.UTF_8)))
                        .with("offerSig", sign(key(HANDED_ON), offer)),
                1);
        String taker = buyer.publicKey().base64();
        byte[] acceptance = DomainSeparationTag.ACCEPT.before(OwnerTransferStatement.Accept.signed(
                name(HANDED_ON), taker, Hash.over(offer).hex()));
        act(
                HANDED_ON,
                "offers/acceptances",
                CanonicalJson.EMPTY
                        .with("invite", invite)
                        .with("k", taker)
                        .with("byInvite", sign(invitation, acceptance))
                        .with("byTaker", sign(buyer, acceptance)),
                2);
    }

    private void act(int index, String call, CanonicalJson body, int sequenceAfter) {
        phone.done(path(index) + call, body.toString());
        assertThat(DeadlinePoller.await(Duration.ofMinutes(1), () -> view(index).getInt("sequence") == sequenceAfter))
                .as(call)
                .isTrue();
    }

    private JsonObject view(int index) {
        return phone.get(path(index) + "owner").asJsonObject();
    }

    private String path(int index) {
        return "/api/v1/items/" + labels.get(index)[1] + "/" + labels.get(index)[2] + "/";
    }

    private String chain() {
        return view(SOLD).getString("chain");
    }

    private ItemReference name(int index) {
        return ItemReference.parse(view(index).getString("item"));
    }

    private static SecretKey key(int number) {
        return SecretKey.ofSeed(ByteBuffer.allocate(32).putInt(number + 1).array());
    }

    private static String sign(SecretKey key, byte[] message) {
        return Base64.getEncoder().encodeToString(key.sign(message));
    }
}
