package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.SampleFiles;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A foundry without an account sends its sheet with the link of an order. */
class OrderLinksIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Ordering");

    private final TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
    private final String order = "part-orders/"
            + BRAND.user
                    .post(
                            "part-orders",
                            Body.of("party", foundry.party())
                                    .and("product", foundry.part())
                                    .and("number", "PO <7>")
                                    .and("pieces", 1)
                                    .and(
                                            "due",
                                            LocalDate.now(APPLICATION.clock())
                                                    .plusDays(9)
                                                    .toString()))
                    .expect(201)
                    .object()
                    .getString("id");

    @Test
    void itsSheetReachesTheGateAndTheLinkEndsWithTheDelivery() {
        String link = link(BRAND.user);
        assertThat(ApiClient.VISITOR.open(link).expect(200).text()).contains("PO &lt;7&gt;", foundry.name());
        assertThat(ApiClient.VISITOR.open(link, "&template=csv").text())
                .endsWith("serial,lot,heat,box,quantity,made,expires,certificate,wall [mm]\r\n");

        assertThat(send(link, "L-1,H1,twelve,", ",H1,12,").expect(422).text())
                .contains("Nothing was recorded", "Row 3");
        assertThat(send(link, "L-1,H1,12,", "L-2,H1,12,", "L-3,H1,12,")
                        .expect(422)
                        .text())
                .contains("can have 2 pieces");
        assertThat(send(link, "L-1,H1,12,H1.pdf").expect(200).text()).contains("New rows: 1.");
        APPLICATION.settleAndPublish();

        JsonObject scan = TestGate.open(BRAND, foundry.part()).scan("L-1");
        TestGate.assertDecision(scan, "ACCEPT");
        assertThat(scan.getJsonObject("onRecord").toString())
                .contains(foundry.name(), "LINK", "Certificate of conformity");
        assertThat(BRAND.user.get("notices").text()).contains("part.sheet-received");
        send(link, "L-2,H1,12,").expect(404);
    }

    @Test
    void aSheetWaitsForItsLargeZipFileAndIsThenRecordedOnce() {
        String link = link(BRAND.user);
        Map<String, byte[]> files = IntStream.rangeClosed(1, 101)
                .boxed()
                .collect(
                        Collectors.toMap(number -> "H" + number + ".pdf", number -> TestFoundry.certificate("H1.pdf")));
        String waiting = "&waiting="
                + send(link, files, "Z-1,H1,12,H1.pdf")
                        .expect(202)
                        .text()
                        .replaceFirst("(?s).*name=\"waiting\" value=\"(\\w+)\".*", "$1");

        assertThat(ApiClient.VISITOR.open(link, waiting).expect(202).text()).contains("0 of 101 files");
        APPLICATION.settle();
        ApiClient.VISITOR.open(new OrderLinksIT().link(BRAND.user), waiting).expect(422);
        assertThat(ApiClient.VISITOR.open(link, waiting).expect(200).text()).contains("New rows: 1.");
        ApiClient.VISITOR.open(link, waiting).expect(200);
        APPLICATION.settleAndPublish();

        JsonObject scan = TestGate.open(BRAND, foundry.part()).scan("Z-1");
        assertThat(scan.getJsonObject("onRecord").toString()).contains("LINK", "Certificate of conformity");
    }

    @Test
    void theRequestLineOpensNothingAndAPastedOrOldAddressOpensTheOrder() {
        String link = link(BRAND.user);
        assertThat(link).startsWith("/supplier-sheet/#");

        assertThat(ApiClient.VISITOR.get("/supplier-sheet/").expect(200).text())
                .contains("secret-link.js", "paste-link")
                .doesNotContain(foundry.name());
        assertThat(ApiClient.VISITOR
                        .open("/supplier-sheet/#https://trace.example" + link)
                        .text())
                .contains(foundry.name());
        assertThat(ApiClient.VISITOR.get(link.replace("#", "")).expect(200).text())
                .contains(foundry.name(), "data-address=\"" + link.replace("#", "?lang=en#"))
                .doesNotContain(link.replace("#", ""));
    }

    @Test
    void aRestoreEndsTheLink() {
        String link = link(BRAND.user);
        ApiClient.VISITOR.open(link).expect(200);

        APPLICATION.the(Databases.class).inTransaction(BRAND.organisation.id(), () -> {
            APPLICATION.the(SecretLinkService.class).endAfterRestore();
            return true;
        });

        ApiClient.VISITOR.open(link).expect(404);
    }

    @Test
    void aLinkEndsWithANewOneWithItsMakerAndWithTheAuthorisation() {
        String replaced = link(BRAND.user);
        SignedInUser buyer = BRAND.organisation.anotherPerson(Role.BRAND_USER);
        String ofBuyer = link(ApiClient.of(buyer));
        ApiClient.VISITOR.open(replaced).expect(404);
        ApiClient.VISITOR.open(ofBuyer).expect(200);

        BRAND.admin.post("people/" + buyer.accountId() + "/disablings", Body.EMPTY);
        ApiClient.VISITOR.open(ofBuyer).expect(404);

        String last = link(BRAND.user);
        TestBrand.shared().admin.post(order + "/links", Body.EMPTY).expect(404);
        foundry.revoke();
        assertThat(ApiClient.VISITOR.open(last).expect(404).text())
                .contains("This link has ended")
                .doesNotContain(foundry.name());
    }

    private String link(ApiClient person) {
        return person.post(order + "/links", Body.EMPTY)
                .expect(200)
                .object()
                .getString("url")
                .replaceFirst("https?://[^/]+", "");
    }

    private static Reply send(String link, String... rows) {
        return send(link, TestFoundry.certificates(rows), rows);
    }

    private static Reply send(String link, Map<String, byte[]> files, String... rows) {
        String archive = files.isEmpty()
                ? ""
                : new String(SampleFiles.zip(StandardCharsets.UTF_8, files), StandardCharsets.ISO_8859_1);
        String secret = "--boundary\r\nContent-Disposition: form-data; name=\"secret\"\r\n\r\n"
                + link.replaceFirst(".*#", "") + "\r\n";
        String form = secret + part("sheet", TestFoundry.HEADER + "\n" + String.join("\n", rows))
                + part("archive", archive) + "--boundary--\r\n";
        return ApiClient.VISITOR.upload(
                link.replaceFirst("#.*", ""),
                "multipart/form-data; boundary=boundary",
                form.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String part(String name, String content) {
        return "--boundary\r\nContent-Disposition: form-data; name=\"" + name + "\"; filename=\"file\"\r\n\r\n"
                + content + "\r\n";
    }
}
