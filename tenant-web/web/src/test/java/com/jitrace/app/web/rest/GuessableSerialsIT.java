package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A guessable serial shows no possession, and does not lead to the code that opens its item's record. */
class GuessableSerialsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Counted");
    private static final TestPartner DEALER = BRAND.partner();
    private static final ApiClient SHOP = DEALER.distributor;
    private static final String SSCC = "340123450000000017";

    private static final String PASSED_ON = "SN-1";
    private static final String PASSED_ON_LIKE_A_CODE =
            Code.withCheck("2031000000000000002").value();
    private static final String SOLD_HERE = "SN-3";
    private static final String HELD = "SN-4";
    private static final String NEVER_SENT = "SN-5";
    private static final Batch PUMPS = BRAND.adopted(
            BRAND.gtin("Pump"), Body.EMPTY, List.of(PASSED_ON, PASSED_ON_LIKE_A_CODE, SOLD_HERE, HELD, NEVER_SENT));
    private static final List<String> CODES =
            TestCodes.first(PUMPS.ref(), 5).stream().map(Code::value).toList();

    @BeforeAll
    static void trade() {
        DEALER.authorise(TestPartner.scope("release", "observe"));
        BRAND.admin.post("workshops", Body.of("party", DEALER.party).and("appointed", true));
        BRAND.admin.record("releases", PUMPS.all().and("lot", "P1"));
        DEALER.holds(PUMPS.items(0, 3));
        DEALER.delivers(PUMPS.items(0, 1));
        BRAND.admin.record("receipts", PUMPS.items(0, 1));
        BRAND.admin.record("sales", PUMPS.items(0, 1).in("DE-HH"));
        SHOP.record("sales", Body.codes(SOLD_HERE).in("DE-HH"));
    }

    private static String scan(String serial) {
        return new PrintedSerial(PUMPS.gtin(), serial).name();
    }

    private static void assertNamesOnly(String serial, Reply reply) {
        assertThat(reply.text().replace(" ", "")).contains(serial).doesNotContain(CODES);
    }

    @Test
    void filesNameItemsByTheirSerials() {
        String sale = SHOP.csv("imports?act=sell", "code,region", scan(HELD) + ",DE-HH")
                .object()
                .getString("id");
        ImportResult preview = DEALER.organisation.as(
                Role.DISTRIBUTOR,
                () -> APPLICATION.the(FileImportService.class).look(sale, new ImportFileCheck.Window(0, 1)));

        assertThat(((ImportResult.Preview) preview).check().shown())
                .extracting(row -> row.change().subject().english())
                .containsExactly(HELD);
        assertNamesOnly(HELD, SHOP.csv("dry-runs/packing-files", "code,case", HELD + "," + SSCC));
        assertNamesOnly(PASSED_ON, SHOP.csv("dry-runs/packing-files", "code,case", PASSED_ON + "," + SSCC));
    }

    @Test
    void aPackingStationNamesItemsByTheirSerials() {
        Body setup = Body.of("itemsPerCase", 3).in("DE-HH");
        SHOP.post("packing-station", setup).expect(200);
        assertNamesOnly(
                HELD, SHOP.post("packing-station/scans", Body.of("code", HELD)).expect(200));
        assertNamesOnly(
                PASSED_ON,
                SHOP.post("packing-station/scans", Body.of("code", PASSED_ON)).expect(422));

        DEALER.supplier.post("packing-station", setup.and("lot", "P2")).expect(200);
        assertNamesOnly(
                PASSED_ON,
                DEALER.supplier
                        .post("packing-station/scans", Body.of("code", PASSED_ON))
                        .expect(422));
    }

    @Test
    void aBenchAndAWorkshopNameItemsByTheirSerials() {
        assertNamesOnly(
                PASSED_ON,
                DEALER.supplier.post("assemblies", Body.of("item", PASSED_ON).and("parts", List.of(HELD))));
        assertNamesOnly(
                HELD,
                DEALER.supplier.post(
                        "assemblies/removals", Body.of("item", PASSED_ON).and("parts", List.of(HELD))));
        assertNamesOnly(
                PASSED_ON,
                SHOP.post(
                        "service-entries/replacements",
                        Body.of("code", SOLD_HERE).and("oldPart", PASSED_ON).and("newPart", HELD)));
    }

    @Test
    void theSearchFindsOnlyWhatThePartnerHadAndNamesNoCode() {
        assertNamesOnly(scan(PASSED_ON), SHOP.get("search?q=" + PASSED_ON));
        assertNamesOnly(scan(PASSED_ON_LIKE_A_CODE), SHOP.get("search?q=" + PASSED_ON_LIKE_A_CODE));
        assertThat(SHOP.list("search?q=" + NEVER_SENT)).isEmpty();
    }

    @Test
    void aFormerHolderCannotTakeBackWhatAnotherSold() {
        Reply refused = SHOP.post("returns", Body.codes(scan(PASSED_ON)).in("DE-HH"));

        assertThat(refused.faults()).containsExactly("capture.guessable-serial");
        assertThat(refused.object().getString("detail")).startsWith("You did not sell SN-1,");
    }

    @Test
    void aWorkshopThatDidNotSellAnItemNeedsTheCodeOfItsReceipt() {
        Body entry = Body.of("kind", "REPAIR")
                .and("words", "New seal")
                .and("day", TimeZones.day(APPLICATION.clock().millis(), "").toString());

        SHOP.post("service-entries", entry.and("code", SOLD_HERE)).expect(204);
        assertThat(SHOP.post("service-entries", entry.and("code", PASSED_ON)).text())
                .contains("not-a-workshop");
        SHOP.post("service-entries", entry.and("code", CODES.getFirst())).expect(204);
    }

    @Test
    void aMakerFindsTheBrandsUnusedSerialsButNotThoseOfAnotherMaker() {
        TestPartner other = BRAND.newPartner("Second packer");
        other.authorise(TestPartner.scope("release"));
        BRAND.admin
                .post("adoptions/permits", Body.of("gtin", PUMPS.gtin()).and("partnerSerials", 1))
                .expect(200);
        other.supplier
                .post("adoptions", Body.of("gtin", PUMPS.gtin()).and("serials", List.of("SN-6")))
                .expect(200);
        BRAND.adopted(PUMPS.gtin(), Body.EMPTY, List.of("SN-7"));

        assertThat(DEALER.supplier
                        .post("releases", Body.codes(scan("SN-6")).in("DE-HH"))
                        .faults())
                .containsExactly("capture.unknown-code");
        other.supplier.record("releases", Body.codes(scan("SN-6"), scan("SN-7")).in("DE-HH"));
    }
}
