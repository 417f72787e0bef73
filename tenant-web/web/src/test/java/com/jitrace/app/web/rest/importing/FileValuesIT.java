package com.jitrace.app.web.rest.importing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.lot.LotImporter;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.FileImportService;
import com.jitrace.app.organisation.importing.FileUploadService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.ImportCorrections;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.TestFoundry;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingSupplier;

/** The questions about a file's values and their answers, judged by what is stored. */
class FileValuesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Valued");
    private static final ApiClient ADMIN = BRAND.admin;

    private final String gtin = BRAND.gtin("Kettle");
    private final String adoptions = "adoptions/imports?gtin=" + gtin;

    /** The codes of the faults of a file of movements, each after its line. */
    private static List<String> faults(String act, String... lines) {
        return ADMIN.csv("imports?act=" + act, lines).expect(201).rows("faults").stream()
                .map(fault -> fault.getInt("line") + " " + fault.getString("code"))
                .toList();
    }

    private boolean isAdopted(String serial) {
        APPLICATION.settleAndPublish();
        return faults("release", "code", "(01)" + gtin + "(21)" + serial).isEmpty();
    }

    private static void adopt(String product, String... serials) {
        BRAND.adopted(product, Body.EMPTY, List.of(serials));
    }

    @Test
    void rowNumbersAreNotAdoptedAndTheChosenColumnIsRemembered() {
        Reply asked = ADMIN.csv(adoptions, "Serial No.,Sticker", "1,K7Q2M9", "2,P3Z8W5");
        assertThat(asked.faults()).containsExactly("table.column-unclear");
        assertThat(asked.text()).contains("column=serial:Sticker", "ignore=Sticker");
        assertThat(ADMIN.csv(adoptions + "&column=serial:Tag", "Serial No.,Sticker", "1,K7Q2M9")
                        .faults())
                .containsExactly("table.match-bad");

        ADMIN.csv(adoptions + "&column=serial:Sticker", "Serial No.,Sticker", "1,K7Q2M9")
                .expect(200);
        assertThat(ADMIN.csv(adoptions, "Serial No.,Sticker", "1,P3Z8W5")
                        .expect(200)
                        .text())
                .contains("table.as-before");

        assertThat(Stream.of("K7Q2M9", "P3Z8W5", "1").filter(this::isAdopted)).containsExactly("K7Q2M9", "P3Z8W5");
        TestBrand other = TestBrand.shared();
        assertThat(other.admin
                        .csv("adoptions/imports?gtin=" + other.gtin("Pot"), "Serial No.,Sticker", "1,K7Q2M9")
                        .faults())
                .containsExactly("table.column-unclear");
    }

    @Test
    void anyCounterIsAskedAboutBesideIdentifiersUnderAnyHeader() {
        String dryRun = "dry-runs/adoptions?gtin=" + gtin;
        for (String file : List.of("Label 1 2", "产品编号 1 3", "Tag 501 502", "编号 001 002", "标签 1. 2.")) {
            String[] words = file.split(" ", -1);
            assertThat(ADMIN.csv(dryRun, "S/N," + words[0], words[1] + ",QX10001", words[2] + ",QX10002")
                            .text())
                    .as(file)
                    .contains("table.column-unclear");
        }
        ADMIN.csv(adoptions, "S/N,Date", "501,20270101", "502,20270102").expect(200);

        ADMIN.csv(adoptions + "&column=serial:Plate", "serial,Plate", "RM1001,7")
                .expect(200);
        assertThat(ADMIN.csv(adoptions, "serial,Plate", "RM1002,1", "RM1003,2").faults())
                .containsExactly("table.column-unclear");
    }

    @Test
    void aLinkWithTheSerialIsAskedAboutOnlyIfItCouldBeAdopted() {
        String[] file = {"序列号,二维码", "QL10001,https://a.example/s?c=QL10001"};
        assertThat(ADMIN.csv(adoptions + "&alone=true", file).faults()).containsExactly("table.column-unclear");
        ADMIN.csv(adoptions, file).expect(200);
    }

    @Test
    void aSecondNameDoesNotCollideWithTheUsualOne() {
        ADMIN.certified(ADMIN.csv("products", "69码,商品条码,名称,商品编码,产品编号", "1," + gtin + ",水壶,A1,B1"));
        assertThat(ADMIN.get("products?gtin=" + gtin).text()).contains("水壶");
        ADMIN.csv(adoptions, "序列号,条码,69码,国际条码", "QS1," + gtin + "," + gtin + "," + gtin)
                .expect(200);

        Batch jars = BRAND.issued(BRAND.product("Jar"), 1);
        String vouchers = "campaigns/" + BRAND.offerVouchers(jars, "A") + "/vouchers";
        assertThat(Stream.of("券号,兑换码\nQ1001,", "code\n"))
                .map(start -> ADMIN.csv(vouchers, start + jars.ref() + "-B")
                        .expect(200)
                        .object()
                        .getInt("added"))
                .containsExactly(1, 0);
    }

    @Test
    void aLongListIsJudgedLikeATable() {
        String lists = "adoptions/lists?gtin=" + gtin;
        Map.of(
                        "RL1001-RL1003", "table.several",
                        "86012345678901000000", "table.digits-lost",
                        "10%", "table.no-identifier",
                        "2-Jan", "table.no-identifier",
                        "END", "table.no-identifier",
                        "'RL1009", "table.apostrophe")
                .forEach((line, fault) -> assertThat(
                                ADMIN.csv(lists, "serial", "RL1000", line).faults())
                        .containsExactly(fault));
        String[] longer = Stream.concat(IntStream.range(0, 2_100).mapToObj(at -> "RL" + at), Stream.of("10%"))
                .toArray(String[]::new);
        assertThat(ADMIN.csv(lists, longer).faults()).containsExactly("table.no-identifier");

        ADMIN.csv(lists + "&accept=serial", "'RL1001-RL1003", "'2-Jan").expect(202);
        ADMIN.csv(adoptions + "&accept=serial", "serial", "'100001", "'2701.01").expect(200);
        assertThat(List.of("RL1001-RL1003", "2-Jan", "2701.01")).allMatch(this::isAdopted);
    }

    @Test
    void daysDeadlinesAndWavesOfAnErpDoNotStopAShipment() {
        Batch tea = BRAND.issued(BRAND.product("Tea"), 2);
        ADMIN.record("releases", tea.items(0, 0).and("lot", "L1"));
        ADMIN.record("releases", tea.items(1, 1).and("lot", "L2"));
        ADMIN.csv("tiers/imports", "客户名称,销售区域", "华南茶行,广东").expect(200);
        APPLICATION.settleAndPublish();
        String row = tea.code(0) + ",华南茶行,";

        assertThat(ADMIN.csv("imports?act=ship", "code,to,单据日期,发货日期,批次", row + "2020-01-01,2020-01-02,1")
                        .text())
                .contains("\"good\":1", "table.untimed", "table.no-such-lot");
        assertThat(faults("ship&column=at:Belegdatum", "code,to,Belegdatum", row + "01.01.2020"))
                .containsExactly("2 TIME_ZONE");
        assertThat(faults("ship", "code,客户,单据日期", row + "2020-01-01")).containsExactly("2 TIME_ZONE");
        assertThat(faults("ship", "code,to,批次", row + "L2")).containsExactly("2 OTHER_LOT");
        assertThat(faults("ship", "code,经销商,客户", row + "张三")).isEmpty();
    }

    @Test
    void aDoubtedSerialIsAdoptedWhenTheSenderMeansIt() {
        assertThat(ADMIN.csv(adoptions, "serial", "A1001-A1003").faults()).containsExactly("table.several");
        assertThat(ADMIN.csv(adoptions, "serial,结束序列号", "A1001,A1003").faults())
                .containsExactly("table.column-unclear");
        ADMIN.csv(adoptions + "&accept=serial", "serial", "A1001-A1003").expect(200);
        ADMIN.csv(
                        adoptions,
                        "serial,quantity,link",
                        "B1,2,https://a.example/01/" + gtin + "/21/B1",
                        "B2,2,https://a.example/01/" + gtin + "/21/B2")
                .expect(200);

        assertThat(Stream.of("A1001-A1003", "A1001", "B2").filter(this::isAdopted))
                .containsExactly("A1001-A1003", "B2");
    }

    @Test
    void aLotThatIsWrittenAsAnAmountIsAskedAboutUnlessMakersWriteLotsSo() {
        String header = "gtin;lot";
        Stream.of("4711.0", "4711,00", "4,711")
                .forEach(lot -> assertThat(ADMIN.csv("lots/imports", header, gtin + ";" + lot)
                                .faults())
                        .containsExactly("table.formatted-number"));
        assertThat(ADMIN.csv("lots/imports", header, gtin + ";24.105").text()).contains("table.number-as-written");
        assertThat(ADMIN.csv("lots/imports", header, gtin + ".0;4.712E+03").text())
                .doesNotContain("table.number-as-written");
        ADMIN.csv("lots/imports", header, gtin + ";2401.0", gtin + ";2401.1");
        ADMIN.csv("lots/imports?accept=lot", header, gtin + ";4713.0");
        APPLICATION.settleAndPublish();

        assertThat(ADMIN.list("lots?q=" + gtin))
                .extracting(lot -> lot.getString("lot"))
                .containsExactlyInAnyOrder("24.105", "4712", "2401.0", "2401.1", "4713.0");
    }

    @Test
    void aHeatWithThousandsSeparatorsIsAskedAbout() {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");

        assertThat(foundry.send("serial;heat;wall", "A1;814.711;12", "A2;814 712;12", "A3;814713;12")
                        .faultsWithSubjects())
                .containsExactly("row 2, heat table.formatted-number", "row 3, heat table.formatted-number");
    }

    @Test
    void spentVouchersOfAShopsExportAreLeftOutOnRequest() {
        Batch jars = BRAND.issued(BRAND.product("Jar"), 1);
        String campaign = BRAND.offerVouchers(jars, "A");
        String path = "campaigns/" + campaign + "/vouchers";
        String[] file = {
            "Name,Value,Value Type,Times Used In Total,Status",
            jars.ref() + "-B,-10.0,percentage,1,Active",
            jars.ref() + "-C,-10.0,percentage,0,Active"
        };

        assertThat(ADMIN.csv(path, file).expect(422).text()).contains("skip=Times Used In Total");
        assertThat(ADMIN.csv(path + "?skip=Times+Used+In+Total", file)
                        .expect(200)
                        .object()
                        .getInt("added"))
                .isOne();
        assertThat(ADMIN.csv(path, "Discount,Code", "10%," + jars.ref() + "-C")
                        .expect(200)
                        .object()
                        .getInt("added"))
                .isZero();
    }

    @Test
    void aPersonsChoiceHoldsForTheNextFileButHidesNoVoidedRow() {
        FileImportService fileImportService = APPLICATION.the(FileImportService.class);
        String header = "gtin,Partie,Status\n" + gtin;
        String first = upload(header + ",P1,held");
        asAdmin(() -> {
            fileImportService.correct(
                    first, file -> new ImportCorrections(new ColumnChoices(Map.of("lot", 1), Set.of(2)), List.of()));
            return fileImportService.commit(first, ImportOptions.NONE, 9);
        });

        String second = upload(header + ",P2,held");
        String voided = upload(header + ",P3,void");
        assertThat(asAdmin(() -> fileImportService.commit(second, ImportOptions.NONE, 9)))
                .isInstanceOf(ImportResult.Receipt.class);
        assertThat(asAdmin(() -> fileImportService.commit(voided, ImportOptions.NONE, 9)))
                .isInstanceOf(ImportResult.Refused.class);
        assertThat(ADMIN.csv("lots/imports", header + ",P4,held").faults()).containsExactly("table.column-unclear");
        assertThat(ADMIN.list("lots?q=" + gtin))
                .map(lot -> lot.getString("lot"))
                .containsExactlyInAnyOrder("P1", "P2");
    }

    private static String upload(String lots) {
        return asAdmin(() -> APPLICATION
                .the(FileUploadService.class)
                .upload(LotImporter.KIND, lots.getBytes(StandardCharsets.UTF_8), ImportOptions.NONE));
    }

    private static <T> T asAdmin(ThrowingSupplier<T> work) {
        return BRAND.organisation.as(Role.BRAND_ADMIN, () -> Assertions.assertDoesNotThrow(work));
    }

    @Test
    void aShipmentLeavesOutReturnsVoidedRowsAndOtherGoods() {
        Batch tea = BRAND.issued(BRAND.product("Tea"), 6);
        ADMIN.record("releases", tea.all().and("lot", "0071"));
        ADMIN.csv("tiers/imports", "客户名称,客户编码,销售区域", "华东茶行,C071,上海").expect(200);
        APPLICATION.settleAndPublish();
        String row = "CK1,华东茶行,%s,%s,%s";
        String[] file = {
            "单据编号,客户,SN码,商品条码,批号,状态,实发数量,作废标志",
            row.formatted(tea.code(0), tea.gtin(), "71,已审核,1,"),
            row.formatted(tea.code(1), tea.gtin(), "71,退货,1,"),
            row.formatted(tea.code(2), tea.gtin(), "71,,-1,"),
            row.formatted(tea.code(3), tea.gtin(), "71,,1,Y"),
            row.formatted(tea.code(4), tea.gtin(), "72,,1,"),
            row.formatted(tea.code(5), gtin, "71,,1,")
        };

        assertThat(faults("ship", file))
                .containsExactly("3 STATUS", "4 STATUS", "5 STATUS", "6 OTHER_LOT", "7 OTHER_GTIN");
        assertThat(faults("ship&ignore=%E6%89%B9%E5%8F%B7", file)).doesNotContain("6 OTHER_LOT");
        ADMIN.record(
                "imports/" + ADMIN.csv("imports?act=ship", file).object().getString("id") + "/commits",
                Body.of("leaveOut", true));
        assertThat(IntStream.range(0, 6).filter(item -> tea.acts(item).contains("ship")))
                .containsExactly(0);
        assertThat(ADMIN.csv("imports?act=ship", "code,to,qty", tea.code(1) + ",C071,5")
                        .text())
                .contains("table.quantity-larger");
        assertThat(ADMIN.csv("imports?act=ship", "code", tea.code(1)).text()).contains("no column for the receiver");
    }

    @Test
    void aDocumentIsVoidInAllItsRowsThoughOnlyTheFirstSaysSo() {
        Batch tea = BRAND.issued(BRAND.product("Tea"), 4);
        String[] file = {
            "单据编号,作废状态,序列号", "RK1,已作废," + tea.code(0), ",," + tea.code(1), "RK2,未作废," + tea.code(2), ",," + tea.code(3)
        };

        ADMIN.record(
                "imports/" + ADMIN.csv("imports?act=release", file).object().getString("id") + "/commits",
                Body.of("leaveOut", true));
        assertThat(IntStream.range(0, 4).filter(item -> tea.acts(item).contains("release")))
                .containsExactly(2, 3);
    }

    @Test
    void anAdoptedSerialIsFoundAsPeopleAndScannersWriteIt() {
        String other = BRAND.gtin("Toaster");
        adopt(gtin, "AB100", "AB101", "AB102", "AB103", "X/7");
        adopt(other, "AB103");

        assertThat(faults(
                        "release",
                        "code",
                        "ＡＢ１００",
                        "SN: AB101",
                        "\\000026https://a.example/01/" + gtin + "/21/AB102",
                        "'X/7"))
                .isEmpty();
        assertThat(ADMIN.csv("imports?act=release", "serial", "ab100", "AB999").rows("faults"))
                .map(fault -> fault.getString("suggestion") + ": "
                        + fault.getString("problem").split("\\.", 2)[0])
                .containsExactly(
                        "AB100: Capitals count in a serial",
                        ": No code or adopted serial that you may use is written like this");
        assertThat(faults("release", "gtin,serial", other + ",AB103", other + ",AB100", ",AB103"))
                .containsExactly("3 OTHER_GTIN", "4 CODE_AMBIGUOUS");
        ApiClient.VISITOR.get("items/" + gtin + "/X%2F7").expect(200);
    }

    @Test
    void aShopsListOfBarcodesGivesTheBrandsOwn() {
        ADMIN.certified(ADMIN.csv(
                "products",
                "Title,URL handle,Status,Variant Barcodes,Inventory quantity",
                "Mug,mug,Draft,upc:036000291452; ean:" + gtin.substring(1) + ",-2",
                "Cup,cup,Active,asin:B00005N5PF,1"));
        assertThat(ADMIN.get("products?gtin=" + gtin).text()).contains("\"Mug\"");
        assertThat(ADMIN.csv("products", "Title,URL handle,Variant Barcodes", "Mug,mug,")
                        .text())
                .contains("has a barcode");
    }

    @Test
    void aNameThatOnlyLooksTheSameChangesNothing() {
        ADMIN.certified(ADMIN.csv("products", "gtin,name,description", gtin + ",Grüner Tee,Süß"));
        assertThat(ADMIN.csv("dry-runs/products", "gtin,name,description", gtin + ",Gru\u0308ner\u00a0Tee,Su\u0308ß")
                        .object()
                        .getInt("unchanged"))
                .isOne();
    }

    @Test
    void aBinaryWorkbookIsTakenByItsMediaType() {
        ADMIN.upload(
                        adoptions,
                        "application/vnd.ms-excel",
                        TestSheets.binaryWorkbook(List.of(List.of("产品序列号"), List.of("770012")), "[0-9]+"))
                .expect(200);
        assertThat(isAdopted("770012")).isTrue();
    }
}
