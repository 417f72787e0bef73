package com.jitrace.app.web.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.leaving.DataExportService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.HostReply;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.proof.ExportedSiteVerifier;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Caps, bottles and boxes arrive coded and unordered, and the line's file says which came together. */
class LinkedLabelsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Loose caps");
    private static final String DOMAIN = "ma.loose-caps.example";
    private static final String FILES = "packing-files?region=CN-SC";
    private static final SplittableRandom RANDOM = new SplittableRandom(116);

    private final String product = BRAND.product("Liquor");
    private final Batch caps = BRAND.issued(product, 3);
    private final String inCase = "X" + caps.ref() + "01";

    @BeforeAll
    static void serveDomain() {
        BRAND.admin.post("domains", Body.of("name", DOMAIN)).expect(200);
        BRAND.admin.post("domains/" + DOMAIN + "/validations", Body.EMPTY).expect(200);
    }

    private static String randomText() {
        return HexFormat.of().toHexDigits(RANDOM.nextLong());
    }

    private static void pack(ApiClient line, String... rows) {
        String job = line.csv(FILES, rows).expect(202).object().getString("job");
        APPLICATION.settleAndPublish();
        assertThat(line.read("jobs/" + job).getString("state")).isEqualTo("DONE");
    }

    private String row(String... labels) {
        return String.join(",", labels) + "," + inCase;
    }

    @Test
    void theCodeOfABottleOrBoxFindsTheItemOfItsCap() {
        Batch bottles = BRAND.issued(product, 3);
        Batch boxes = BRAND.issued(product, 3);
        pack(
                BRAND.user,
                "盒码,瓶码,盖码,箱码",
                row(boxes.code(1), bottles.code(0), caps.code(2)),
                row(boxes.code(2), bottles.code(2), caps.code(0)),
                row(boxes.code(0), bottles.code(1), caps.code(1)));

        assertThat(boxes.verdict(1).getString("code")).isEqualTo(caps.code(2));
        HostReply page = HostReply.get("/01/" + caps.gtin() + "/21/" + bottles.code(2) + "?lang=zh");
        assertThat(page.status()).isEqualTo(303);
        assertThat(page.text()).contains("/21/" + caps.code(0) + "?lang=zh");
        assertThat(BRAND.user.get("search?q=" + boxes.code(0)).text()).contains(caps.ref());

        BRAND.user.record("sales", Body.codes(bottles.code(0), boxes.code(1)).in("CN-SC"));
        String file = BRAND.user
                .csv("imports?act=sell", "code,region", boxes.code(2) + ",CN-SC")
                .expect(201)
                .object()
                .getString("id");
        BRAND.user.record("imports/" + file + "/commits", Body.EMPTY);
        assertThat(List.of(caps.state(0), caps.state(1), caps.state(2))).containsExactly("SOLD", "OPEN", "SOLD");
        assertThat(BRAND.user.post("releases", boxes.all()).faults()).containsExactly("line.linked-code");
    }

    @Test
    void aPrintersRandomTextsFindTheItemForEverybodyAndItsCountersOnlyForTheBrand() {
        BRAND.admin.post("adoptions/permits", Body.of("gtin", caps.gtin()).and("random", true));
        List<String> boxes =
                Stream.generate(LinkedLabelsIT::randomText).limit(3).toList();
        String link = "https://" + DOMAIN + "/b/";
        pack(
                BRAND.user,
                "box,cap,bottle,case",
                row(link + boxes.get(0), caps.code(0), "P70001"),
                row(link + boxes.get(1), caps.code(1), "P70002"),
                row(link + boxes.get(2), caps.code(2), "P70003"));
        TestPartner shop = BRAND.partner();
        shop.expects(Body.codes("P70001", "P70002"));
        shop.distributor.record(
                "receipts", Body.codes(link + boxes.get(0), link + boxes.get(1)).in(TestPartner.REGION));

        assertThat(HostReply.get(DOMAIN, "/b/" + boxes.get(1)).text()).contains("/21/" + caps.code(1));
        assertThat(HostReply.get(DOMAIN, "/verify?code=P70002").text()).doesNotContain(caps.code(1));
        assertThat(shop.distributor
                        .post("sales", Body.codes("P70001").in(TestPartner.REGION))
                        .faults())
                .containsExactly("capture.mistyped");
        shop.distributor.record("sales", Body.codes(link + boxes.get(0)).in(TestPartner.REGION));
        assertThat(caps.state(0)).isEqualTo("SOLD");
        assertThat(BRAND.admin
                        .post(
                                "adoptions",
                                Body.of("gtin", caps.gtin())
                                        .and("serials", List.of("P70003"))
                                        .and("alone", true))
                        .faults())
                .containsExactly("serials.taken");
    }

    @Test
    void withoutAnAdministratorsStatementNoTextLeadsAConsumerToTheItem() {
        String box = randomText();
        pack(BRAND.user, "cap,gift box,case", row(caps.code(0), box));

        assertThat(HostReply.get(DOMAIN, "/verify?code=" + box).text()).doesNotContain(caps.code(0));
        assertThat(BRAND.user.get("search?q=" + box).text()).contains(caps.ref());
    }

    @Test
    void aLabelBelongsToOneItem() {
        String box = randomText();
        Batch released = BRAND.released(product, 1);
        Batch other = BRAND.issued(BRAND.product("Water"), 1);
        pack(BRAND.user, "cap,box,case", caps.code(0) + "," + box + ",Y" + caps.ref() + "01");

        assertThat(Stream.of(box, released.code(0), other.code(0), "395060000000000016", caps.code(2), inCase)
                        .flatMap(label -> BRAND
                                .user
                                .csv(FILES, "cap,box,case", row(caps.code(1), label), row(caps.code(2), ""))
                                .faults()
                                .stream()))
                .containsExactly(
                        "line.label-taken",
                        "line.label-taken",
                        "line.label-other-product",
                        "line.label-form",
                        "list.twice",
                        "list.twice");
    }

    @Test
    void aBoxIsStillTheCaseInAFileWithoutAnother() {
        pack(BRAND.user, "code,box", row(caps.code(0)), row(caps.code(1)));

        assertThat(BRAND.user.read("units/" + inCase).getInt("items")).isEqualTo(2);
    }

    @Test
    void aCapMakersInnerCodeIsTheHiddenCodeOfItsItem() {
        List<String> outer = List.of(randomText(), randomText());
        List<String> inner = List.of(randomText(), randomText());
        String adoption = "adoptions/imports?alone=true&random=true&gtin=" + caps.gtin();
        assertThat(BRAND.admin
                        .csv(adoption, "盖码,内码", outer.get(0) + ",4711", outer.get(1) + ",8150")
                        .faults())
                .containsExactly("serials.inner-guessable");
        String ref = BRAND.admin
                .csv(adoption, "盖码,内码", outer.get(0) + "," + inner.get(0), outer.get(1) + "," + inner.get(1))
                .expect(200)
                .object()
                .getJsonArray("ids")
                .getString(0);
        APPLICATION.settleAndPublish();
        pack(BRAND.user, "盖码,瓶码,箱码", row(outer.get(1), caps.code(0)), row(outer.get(0), caps.code(1)));
        BRAND.offerVouchers(caps, "A", "B");

        String code = caps.verdict(0).getString("code");
        assertThat(code).startsWith(ref);
        assertThat(HostReply.get(DOMAIN, "/c/" + inner.get(1)).text()).contains("/h/" + code);
        use(code, inner.get(0)).expect(422);
        assertThat(use(code, inner.get(1)).expect(200).text()).contains(caps.ref() + "-");
    }

    private static Reply use(String code, String inner) {
        return ApiClient.VISITOR.send(
                "POST", "/voucher/c/" + code, "application/x-www-form-urlencoded", "inner=" + inner);
    }

    @Test
    void theExportHasEachLinkAndItsSiteLeadsFromALinkedCodeToTheItem() throws IOException, GeneralSecurityException {
        TestBrand brand = TestBrand.fresh("Leaving caps");
        String liquor = brand.product("Liquor");
        Batch cap = brand.issued(liquor, 1);
        Batch box = brand.issued(liquor, 1);
        String bottle = randomText();
        pack(brand.user, "cap,bottle,box,case", row(cap.code(0), bottle, box.code(0)));

        try (ZipFile export = export(brand)) {
            JsonObject record = JsonFactory.read(read(export, "site" + ExportedSiteVerifier.path(box.code(0))));
            assertThat(record.getJsonObject("answer").getString("item")).startsWith(box.ref());
            assertThat(record.toString()).doesNotContain(cap.code(0));
            byte[] carrier = HexFormat.of().parseHex(record.getString("carrier"));
            byte[] pad = MessageDigest.getInstance("SHA-256")
                    .digest(("jitrace/v1/site-link\n" + box.code(0)).getBytes(UTF_8));
            IntStream.range(0, carrier.length).forEach(at -> carrier[at] ^= pad[at]);
            assertThat(new String(carrier, UTF_8)).isEqualTo(cap.code(0));

            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(
                    HexFormat.of().parseHex(read(export, "links/key.txt").strip()), "HmacSHA256"));
            assertThat(read(export, "links/labels.csv").lines())
                    .containsExactly(
                            "hash,gtin,batch,item,kind",
                            HexFormat.of().formatHex(mac.doFinal(bottle.getBytes(UTF_8)), 0, 12) + ",," + cap.ref()
                                    + ",0,GUESSABLE");
        }
    }

    private static ZipFile export(TestBrand brand) throws IOException {
        DataExportService dataExportService = APPLICATION.the(DataExportService.class);
        brand.organisation.as(Role.BRAND_ADMIN, dataExportService::askWithSite);
        String approval = brand.organisation
                .as(Role.BRAND_ADMIN, APPLICATION.the(ApprovalService.class)::all)
                .getFirst()
                .id();
        TestBrand.decide(brand.secondAdmin, approval).expect(200);
        APPLICATION.settleAndPublish();
        return new ZipFile(brand.organisation
                .as(Role.BRAND_ADMIN, dataExportService::fetch)
                .orElseThrow()
                .file()
                .toFile());
    }

    private static String read(ZipFile export, String name) throws IOException {
        assertThat(export.getEntry(name)).as(name).isNotNull();
        return new String(export.getInputStream(export.getEntry(name)).readAllBytes(), UTF_8);
    }
}
