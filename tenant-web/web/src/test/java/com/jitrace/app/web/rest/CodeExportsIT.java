package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Codes on their way to the printer: a second person approves, a link works once, and the labels can be scanned. */
class CodeExportsIT {
    /** One more than a file of labels may have. */
    private static final int CODES = 10_001;

    private static final TestBrand BRAND = TestBrand.shared();
    private static final Batch WINE = BRAND.issued(BRAND.product("Printed wine"), CODES);
    private static final String EXPORTS = "batches/" + WINE.ref() + "/exports";

    @Test
    void theListIsCompleteAndUnique() {
        List<String> lines = download(Body.of("format", "csv")).text().lines().toList();
        assertThat(lines.getFirst()).isEqualTo("item,gtin,serial,digital_link,inner_code");
        assertThat(lines).hasSize(CODES + 1);
        for (int i = 0; i < CODES; i++) {
            assertThat(lines.get(i + 1))
                    .startsWith(i + "," + WINE.gtin() + "," + WINE.code(i) + ",")
                    .contains("/01/" + WINE.gtin() + "/21/" + WINE.code(i) + ",");
        }
        assertThat(WINE.codes()).doesNotHaveDuplicates();
    }

    @Test
    void aListNeedsASecondPersonIsFetchedOnceAndIsLogged() throws NoSuchAlgorithmException {
        String approval = ask(BRAND.admin, export(0, 9, "csv"));
        assertThat(TestBrand.decide(BRAND.admin, approval).expect(403).text()).contains("OWN_REQUEST");
        String job = BRAND.approve(approval);
        JsonObject result = BRAND.admin.read("jobs/" + job).getJsonObject("result");
        assertThat(result).doesNotContainKey("href");
        BRAND.admin.get("jobs/" + job + "/result").expect(404);

        String link = link(job);
        byte[] file = BRAND.admin.get(link).expect(200).bytes();
        assertThat(BRAND.admin.get(link).status()).as("the link works once").isEqualTo(404);
        String sha256 =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file));
        assertThat(result.getString("sha256")).isEqualTo(sha256);
        assertThat(BRAND.admin.list("exports/downloads").getFirst().getString("sha256"))
                .isEqualTo(sha256);
        assertThat(BRAND.admin.list("people/security-log"))
                .extracting(event -> event.getString("kind") + " " + event.getString("subject"))
                .contains("EXPORT " + result.getString("name"));
    }

    @Test
    void aLinkEndsWhenItsAccountIsDisabled() {
        SignedInUser leaver = BRAND.organisation.anotherPerson(Role.BRAND_USER);
        String job = BRAND.approve(ask(ApiClient.of(leaver), export(20, 21, "csv")));
        String link = ApiClient.of(leaver)
                .post("exports/" + job + "/links", Body.EMPTY)
                .expect(201)
                .object()
                .getString("href");
        BRAND.admin.send("POST", "people/" + leaver.accountId() + "/disablings").expect(204);

        BRAND.secondAdmin.get(link).expect(404);
        BRAND.secondAdmin
                .get(BRAND.secondAdmin
                        .post("exports/" + job + "/links", Body.EMPTY)
                        .object()
                        .getString("href"))
                .expect(200);
    }

    @Test
    void aColleagueWhoNeitherAskedNorApprovedGetsNoCodes() {
        String job = BRAND.approve(ask(BRAND.admin, export(22, 23, "csv")));
        String link = link(job);

        BRAND.user.post("exports/" + job + "/links", Body.EMPTY).expect(403);
        BRAND.user.get(link).expect(404);
        BRAND.admin.get(link).expect(200);
    }

    @Test
    void aPrinterGetsNoHiddenCodes() {
        List<String> lines = download(export(3, 4, "print")).text().lines().toList();
        assertThat(lines).hasSize(3).first().isEqualTo("item,gtin,serial,digital_link");
        assertThat(lines.get(1).split(",", -1)).hasSize(4).startsWith("3");
    }

    @Test
    void theLabelsScanAndResolve(@TempDir Path folder) throws IOException, InterruptedException {
        BRAND.admin.post(EXPORTS, export(0, CODES - 1, "svg")).expect(422);
        int first = CODES - TestSize.of("codes.labels", 20, 3);
        byte[] zip = download(export(first, CODES - 1, "svg")).bytes();
        List<String> scanned = new ArrayList<>();
        try (ZipFile labels =
                new ZipFile(Files.write(folder.resolve("labels.zip"), zip).toFile())) {
            for (ZipEntry label : labels.stream().toList()) {
                Path svg = Files.write(
                        folder.resolve("label.svg"),
                        labels.getInputStream(label).readAllBytes());
                String path = URI.create(Scanner.read(svg)).getPath();
                String serial = path.substring(path.lastIndexOf('/') + 1);
                assertThat(label.getName()).endsWith("-" + serial + ".svg");
                assertThat(ApiClient.VISITOR
                                .with("Accept", "application/json")
                                .read(path)
                                .getString("state"))
                        .isEqualTo("NOT_RELEASED");
                scanned.add(serial);
            }
        }
        assertThat(scanned).isEqualTo(WINE.codes().subList(first, CODES));
    }

    @Test
    void twoWhoDecideAtTheSameMomentStartOneJob() throws Exception {
        String approval = ask(BRAND.user, export(10, 19, "csv"));
        int before = BRAND.user.list("exports").size();
        assertThat(AtOnce.each(
                        List.of(BRAND.admin, BRAND.secondAdmin),
                        person -> TestBrand.decide(person, approval).status()))
                .containsExactlyInAnyOrder(200, 409);
        assertThat(BRAND.user.list("exports")).hasSize(before + 1);
        TestBrand.decide(BRAND.user, approval).expect(403);
    }

    private static Body export(int first, int last, String format) {
        return Body.range(first, last).and("format", format);
    }

    private static String ask(ApiClient person, Body export) {
        return person.post(EXPORTS, export).expect(202).object().getString("approval");
    }

    private static String link(String job) {
        return BRAND.admin
                .post("exports/" + job + "/links", Body.EMPTY)
                .expect(201)
                .object()
                .getString("href");
    }

    private static Reply download(Body export) {
        return BRAND.admin.get(link(BRAND.approve(ask(BRAND.admin, export)))).expect(200);
    }
}
