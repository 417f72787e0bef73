package com.jitrace.app.web.rest.ownkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.chain.signing.SecretKey;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class OwnKeyIT {
    private static final SecretKey KEY = SecretKey.ofSeed(new byte[32]);
    private static final TestBrand BRAND = TestBrand.fresh("Signer");
    private static final Batch WINE = BRAND.issued(BRAND.product("Wine"), 2);

    private static String signature(String text) {
        return Base64.getEncoder().encodeToString(KEY.sign(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static Body offer(String party) {
        return Body.of("publicKey", KEY.publicKey().base64())
                .and("proof", signature("jitrace/v1/possession\n" + party));
    }

    private static JsonObject firstRequest() {
        TestApplication.running().settle();
        return BRAND.admin.list("signing-requests").getFirst();
    }

    private static String path(JsonObject request) {
        return "signing-requests/" + request.getInt("id");
    }

    private static Body signed(JsonObject request) {
        return Body.of("notAfter", request.getJsonNumber("notAfter").longValue())
                .and("signature", signature(request.getString("message")));
    }

    @BeforeAll
    static void register() {
        assertThat(BRAND.admin.send("DELETE", "own-key").faults()).containsExactly("ownkey.none");
        Reply registered = BRAND.admin.post("own-key", offer(BRAND.party));
        assertThat(BRAND.admin.post("own-key", offer(BRAND.party)).faults()).containsExactly("ownkey.busy");
        BRAND.admin.certified(registered);
    }

    @Test
    void anOrderWaitsForItsBrandsSignatureWhileGoodsMove() {
        BRAND.user
                .post("batches", Body.of("product", WINE.product()).and("count", 7))
                .expect(202);
        JsonObject request = firstRequest();
        BRAND.user.record("releases", WINE.all().in("FR-GES"));
        JsonObject submission = BRAND.user.read("submissions/" + request.getInt("id"));
        assertThat(submission.getString("state")).isEqualTo("WAITING");
        assertThat(submission.getString("advice")).contains("own key");
        assertThat(BRAND.admin.get("events?type=submission.held").text()).contains("issue");

        String path = path(request) + "/signature";
        ApiClient stranger = TestBrand.shared().admin;
        assertThat(stranger.list("signing-requests")).isEmpty();
        assertThat(stranger.post(path, signed(request)).faults()).containsExactly("ownkey.not-waiting");
        assertThat(stranger.send("DELETE", path(request)).faults()).containsExactly("ownkey.not-waiting");
        BRAND.user.post(path, signed(request)).expect(403);
        assertThat(BRAND.admin.post(path, signed(request).and("signature", "?")).faults())
                .containsExactly("ownkey.signature-bad");
        assertThat(BRAND.admin.post(path, signed(request).and("notAfter", 1)).faults())
                .containsExactly("ownkey.expired");
        BRAND.admin.record(path, signed(request));
        BRAND.assertRebuildsTheSame();
    }

    @Test
    void aKeyNeedsAProofForThisBrand() {
        assertThat(BRAND.admin.post("own-key", offer("another")).faults()).containsExactly("ownkey.proof-bad");
        assertThat(BRAND.admin
                        .post("own-key", offer(BRAND.party).and("publicKey", "A".repeat(43) + "="))
                        .faults())
                .containsExactly("ownkey.key-bad");
        BRAND.admin.post("own-key/loss", "{\"next\":{}}").expect(400);
    }

    @Test
    void aDeclinedRequestIsRefused() {
        Reply asked = BRAND.admin.send("DELETE", "own-key").expect(202);
        BRAND.admin.send("DELETE", path(firstRequest())).expect(204);
        assertThat(BRAND.admin.outcomes(asked).getFirst().getString("reason")).isEqualTo("DECLINED");
        assertThat(BRAND.admin.read("own-key")).containsKey("publicKey");
    }

    @Test
    void theKeyVetoesAReportOfItsLoss() {
        assertThat(BRAND.admin.send("DELETE", "own-key/loss").faults()).containsExactly("ownkey.not-lost");
        BRAND.admin.record("own-key/loss", Body.EMPTY);
        BRAND.admin.send("DELETE", "own-key/loss").expect(202);
        JsonObject veto = firstRequest();
        assertThat(BRAND.admin.read("own-key")).containsKey("lapsesAt");
        BRAND.admin.record(path(veto) + "/signature", signed(veto));
        assertThat(BRAND.admin.read("own-key")).containsOnlyKeys("brand", "publicKey");
    }
}
