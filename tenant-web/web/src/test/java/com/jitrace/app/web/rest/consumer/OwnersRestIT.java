package com.jitrace.app.web.rest.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.OwnerKey;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.entry.OwnerTransferStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Consumers and owners call the REST interface without an account. */
class OwnersRestIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final Batch BAGS = BRAND.released(BRAND.product("Owned bag"), 4);
    private static final List<String> HIDDEN_CODES = BRAND.hiddenCodes(BAGS);
    private static final ApiClient PHONE = ApiClient.VISITOR;

    @Test
    void theVerdictHasItsProofAndAReportReachesTheBrand() {
        JsonObject verdict = PHONE.post(path(0, "checks"), Body.of("city", "Kassel"))
                .expect(200)
                .object();

        assertThat(verdict).containsKey("proof");
        assertThat(PHONE.post(path(0, "checks"), Body.EMPTY).problem(400)).isEqualTo("FIELD_MISSING");
        assertThat(PHONE.get("items/123/" + BAGS.code(0)).problem(400)).isEqualTo("GTIN");
        assertThat(PHONE.list("cities?name=Hamburg").getFirst().getString("region"))
                .isEqualTo("DE-HH");

        JsonObject receipt = PHONE.post(
                        path(0, "reports"), Body.of("kind", "OPENED").and("shop", "Corner"))
                .expect(201)
                .object();
        assertThat(receipt.getString("evidence"))
                .isEqualTo(receipt.getString("status").replace("/status#", "/evidence.pdf#"));
        JsonObject listed = BRAND.admin.list("reports").stream()
                .filter(row -> row.getString("reference").equals(receipt.getString("reference")))
                .findFirst()
                .orElseThrow();
        assertThat(listed).doesNotContainKey("photos");
        String report = "reports/" + listed.getString("id");
        BRAND.admin
                .post(report + "/answers", Body.of("status", "CLOSED").and("answer", "Thanks"))
                .expect(204);
        JsonObject closed = BRAND.admin.read(report);
        assertThat(Stream.of("serial", "shop", "status", "answer").map(closed::getString))
                .containsExactly(BAGS.code(0), "Corner", "CLOSED", "Thanks");
        assertThat(closed.getJsonArray("photos")).isEmpty();
    }

    @Test
    void aMalformedBodyTellsNothingAboutTheCode() {
        String unknown = "items/" + BAGS.gtin() + "/" + Batch.UNKNOWN_CODE + "/";
        for (String call : List.of("claims", "claims/checks", "offers", "erasures", "recoveries", "transfers")) {
            assertThat(PHONE.post(path(0, call), Body.EMPTY).expect(400).text())
                    .isEqualTo(PHONE.post(unknown + call, Body.EMPTY).text());
        }
        assertThat(PHONE.post(unknown + "claims/checks", Body.of("inner", "x")).problem(422))
                .isEqualTo("UNKNOWN_CODE");
        assertThat(PHONE.post(path(0, "claims/checks"), Body.of("inner", "x")).problem(422))
                .isEqualTo("HIDDEN_CODE");
        assertThat(PHONE.post(
                                path(0, "erasures"),
                                Body.of("for", "").and("notAfter", 1.5).and("sig", ""))
                        .problem(400))
                .isEqualTo("FIELD_FORM");
    }

    @Test
    void anOwnerShowsAnItemAndReportsItStolen() {
        OwnerKey owner = claimed(1);
        String link = PHONE.post(path(1, "proofs"), owner.request("show", "For Anna"))
                .expect(200)
                .object()
                .getString("number");
        choosesMessages(owner);
        PHONE.post(path(1, "proofs/answers"), owner.request("answer", "1234")).expect(204);
        PHONE.post(path(1, "proofs/endings"), owner.request("end", link)).expect(204);
        PHONE.post(path(1, "erasures"), owner.request("erase", "")).expect(204);
        assertThat(PHONE.post(path(1, "erasures"), owner.request("end", "")).problem(422))
                .isEqualTo("SIGNATURE");

        byte[] file = PHONE.post(path(1, "certificates"), owner.request("certificate", "jwt"))
                .expect(200)
                .bytes();
        JsonObject checked = PHONE.post(
                        "certificates/checks", Body.of("sha256", Hash.over(file).hex()))
                .expect(200)
                .object();
        assertThat(checked.getBoolean("holds")).isTrue();
        assertThat(checked).doesNotContainKey("code");
        String list =
                payload(file).getJsonArray("credentialStatus").getJsonObject(0).getString("statusListCredential");
        Reply status = PHONE.get(list.replaceFirst(".*/api/v1/", "")).expect(200);
        assertThat(status.header("Access-Control-Allow-Origin")).isEqualTo("*");
        assertThat(payload(status.bytes()).getString("id")).isEqualTo(list);

        OwnableItem item = owner.item();
        byte[] stolen = DomainSeparationTag.OWNER.before(OwnerSignedStatement.signed(
                item.chain(), OwnerSignedStatement.Kind.STOLEN, item.name(), item.sequence()));
        JsonObject flagged = PHONE.post(
                        path(1, "flags"), Body.of("act", "stolen").and("sig", owner.sign(stolen)))
                .expect(202)
                .object();
        APPLICATION.settle();
        JsonObject view = PHONE.read(path(1, "owner"));
        new AnswerDescription(OwnableItemResponse.class).check(view).check(checked);
        assertThat(view.getInt("sequence")).isEqualTo(flagged.getInt("sequence"));
        assertThat(view.getJsonObject("owner").getBoolean("stolen")).isTrue();
    }

    @Test
    void anOwnerHandsAnItemOn() {
        OwnerKey owner = claimed(2);
        OwnerKey invite = owner.another();
        OwnerKey taker = owner.another();
        Body offer = owner.request("offer", invite.key());
        PHONE.post(path(2, "offers"), offer).expect(204);
        PHONE.post(path(2, "offers/cancellations"), owner.request("cancel", "")).expect(204);
        PHONE.post(path(2, "offers"), offer.and("offerSig", "")).expect(204);

        Body invitation = Body.of("invite", invite.key());
        JsonObject open =
                PHONE.post(path(2, "offers/readings"), invitation).expect(200).object();
        assertThat(open.getBoolean("present")).isFalse();
        OwnableItem item = owner.item();
        byte[] offered = DomainSeparationTag.OFFER.before(OwnerTransferStatement.Offer.signed(
                item.chain(),
                invite.key(),
                item.name(),
                open.getJsonNumber("notAfter").longValue(),
                item.sequence()));
        byte[] accepted = DomainSeparationTag.ACCEPT.before(OwnerTransferStatement.Accept.signed(
                item.name(), taker.key(), Hash.over(offered).hex()));
        Body byTaker = invitation.and("k", taker.key());
        PHONE.post(
                        path(2, "offers/acceptances"),
                        byTaker.and("byInvite", invite.sign(accepted)).and("byTaker", taker.sign(accepted)))
                .expect(202);
        PHONE.post(path(2, "transfers"), byTaker.and("sig", owner.sign(offered)))
                .expect(202);
        APPLICATION.settle();
        assertThat(PHONE.read(path(2, "owner")).getJsonObject("owner").getString("key"))
                .isEqualTo(taker.key());
    }

    @Test
    void anOwnerKeepsAShelfAndAsksForANewKey() {
        Body shelf = Body.of("name", "5e".repeat(32));
        PHONE.post("shelves", shelf.and("content", "AAAA")).expect(204);
        assertThat(PHONE.post("shelves/readings", shelf).object().getString("content"))
                .isEqualTo("AAAA");

        OwnerKey owner = claimed(3);
        Body newKey = Body.of("k", owner.another().key());
        Body request = newKey.and("inner", HIDDEN_CODES.get(3)).and("words", "My phone is lost");
        assertThat(PHONE.post(path(3, "recoveries"), request)
                        .expect(200)
                        .object()
                        .getString("stage"))
                .isEqualTo("ASKED");
        assertThat(PHONE.post(path(3, "recoveries/readings"), newKey).object().getString("stage"))
                .isEqualTo("ASKED");
        assertThat(PHONE.post(path(3, "recoveries/completions"), newKey.and("sig", ""))
                        .problem(422))
                .isEqualTo("RECOVERY_NOT_DUE");
        PHONE.post(path(3, "recoveries/cancellations"), newKey).expect(204);
        assertThat(PHONE.post(path(3, "recoveries/readings"), newKey).problem(422))
                .isEqualTo("NOTHING_TO_DO");
    }

    private static void choosesMessages(OwnerKey owner) {
        assertThat(PHONE.read("owner-messages/push-key").getString("key")).hasSize(87);
        assertThat(PHONE.post(path(1, "subscriptions/push"), owner.request("push", "nothing"))
                        .problem(422))
                .isEqualTo("PUSH_ADDRESS");
        PHONE.post(path(1, "subscriptions/mail"), owner.request("mail", "bag@owner.example " + "7".repeat(32)))
                .expect(200);
        assertThat(PHONE.post(path(1, "subscriptions/news"), owner.request("news", "yes"))
                        .expect(200)
                        .object())
                .containsKey("mail");
        assertThat(PHONE.post(path(1, "subscriptions/endings"), owner.request("unsubscribe", "mail"))
                        .expect(200)
                        .object())
                .doesNotContainKey("mail");
        assertThat(PHONE.post(
                                "owner-messages/mail-choices",
                                Body.of("token", "链接").and("choice", "CONFIRM"))
                        .problem(422))
                .isEqualTo("MAIL_LINK");
        BRAND.admin.get("recalls/owners").expect(200);
    }

    private static String path(int index, String call) {
        return "items/" + "0".repeat(14) + "/" + BAGS.code(index) + "/" + call;
    }

    private static JsonObject payload(byte[] jwt) {
        String encoded = new String(jwt, StandardCharsets.US_ASCII).split("\\.")[1];
        return Json.createReader(new ByteArrayInputStream(Base64.getUrlDecoder().decode(encoded)))
                .readObject();
    }

    private static OwnerKey claimed(int index) {
        return OwnerKey.claimed(BAGS.code(index), HIDDEN_CODES.get(index));
    }
}
