package com.jitrace.app.web.rest.importing;

import com.jitrace.app.consumer.campaign.VoucherImporter;
import com.jitrace.app.goods.adoption.SerialImporter;
import com.jitrace.app.goods.adoption.SerialListOptions;
import com.jitrace.app.goods.catalogue.CatalogueImporter;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.TranslationImporter;
import com.jitrace.app.goods.fileimport.MovementImporter;
import com.jitrace.app.goods.lot.LotImporter;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.goods.packing.PackingLineImporter;
import com.jitrace.app.goods.printing.CodeOrderImporter;
import com.jitrace.app.goods.printing.WastedLabelImporter;
import com.jitrace.app.governance.tier.PartnerImporter;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.site.SiteImporter;
import com.jitrace.app.passport.writing.PassportImporter;
import com.jitrace.app.supply.attachment.AttachmentImporter;
import com.jitrace.app.supply.registration.PartRecordImporter;
import com.jitrace.app.supply.registration.SupplierSheetImporter;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.TestFoundry;
import com.jitrace.app.web.rest.TestSupply;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.SampleFiles;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;

/** One sample for each kind of file. A new importer adds its own here. */
final class ImportSamples {
    private static final TestBrand BRAND = TestBrand.fresh("Sampled");
    private static final ImportOptions NONE = ImportOptions.NONE;

    private ImportSamples() {}

    /** Empty for an unknown kind. */
    static Optional<ImportSample> of(String kind) {
        return Optional.ofNullable(
                switch (kind) {
                    case CatalogueImporter.KIND ->
                        ImportSample.of(BRAND, NONE, "gtin,name,sku", gtin(901) + ",=Tea,T100", gtin(902) + ",绿茶,0077")
                                .listedIn("console/products.xhtml", "products");
                    case LotImporter.KIND -> lots(BRAND.gtin("Cream"));
                    case SiteImporter.KIND ->
                        ImportSample.of(
                                        BRAND,
                                        NONE,
                                        "name,region,city,gln",
                                        "@Home,DE-HH,Hamburg,4006381000017",
                                        "西湖店,浙江,杭州,")
                                .listedIn("console/sites.xhtml", "sites");
                    case PartnerImporter.KIND ->
                        ImportSample.of(
                                        BRAND,
                                        NONE,
                                        "name,dealer no,places",
                                        "North,D100,DE-HH;DE-BY;DE-BE;DE-NW;FR",
                                        "南方酒业,007,广东省汕头市")
                                .listedIn("console/partners.xhtml", "tiers");
                    case TranslationImporter.KIND ->
                        ImportSample.of(
                                        BRAND,
                                        NONE,
                                        "language,original,translation",
                                        "pt-BR,Keep cool,Manter fresco",
                                        "zh-TW,- Thanks,謝謝")
                                .listedIn("WEB-INF/console/phrases.xhtml", "phrases");
                    case SerialImporter.KIND ->
                        ImportSample.of(
                                BRAND,
                                SerialImporter.options(BRAND.gtin("Kettle"), new SerialListOptions(true, false)),
                                "serial",
                                "K7Q2M9",
                                "0038815");
                    case VoucherImporter.KIND ->
                        ImportSample.of(
                                BRAND,
                                ImportOptions.of(VoucherImporter.CAMPAIGN, BRAND.offerVouchers(issued(), "A")),
                                "voucher",
                                "TEN-4K2A",
                                "0049917");
                    case CodeOrderImporter.KIND ->
                        ImportSample.of(
                                BRAND,
                                CodeOrderImporter.options("", "", ""),
                                "gtin,quantity",
                                BRAND.gtin("Red") + ",30",
                                BRAND.gtin("White") + ",40");
                    case MovementImporter.KIND ->
                        ofItems(
                                issued(),
                                MovementImporter.options("release", Optional.of(ZoneOffset.UTC)),
                                "lot,expires,region",
                                "L100,2038-07-31,DE-HH");
                    case PackingLineImporter.KIND -> ofItems(issued(), NONE, "case,lot", "395060000000000016,L100");
                    case WastedLabelImporter.KIND -> waste(issued());
                    case PassportImporter.KIND -> passports();
                    case PartRecordImporter.KIND -> records(BRAND.newPartner("Turner"));
                    case SupplierSheetImporter.KIND -> sheet(TestFoundry.listed(BRAND, true, "PIECE"));
                    case AttachmentImporter.KIND ->
                        ofItems(
                                issued(),
                                AttachmentImporter.options(PartyId.NONE, "certificate")
                                        .with(
                                                UploadedZip.OPTION,
                                                SampleFiles.archive(
                                                        BRAND.admin, Map.of("a.pdf", SampleFiles.document("a")))),
                                "file",
                                "a.pdf");
                    default -> null;
                });
    }

    private static String gtin(int number) {
        return Gtin.withCheck(BRAND.gtin("Neighbour").substring(0, 10) + number).value();
    }

    private static Batch issued() {
        return BRAND.issued(BRAND.product("Wine"), 4);
    }

    /** For the last two of four items, with the same cells beside each code. */
    private static ImportSample ofItems(Batch batch, ImportOptions options, String header, String cells) {
        return ImportSample.of(
                BRAND, options, "code," + header, batch.code(2) + "," + cells, batch.code(3) + "," + cells);
    }

    private static ImportSample lots(String gtin) {
        return ImportSample.of(BRAND, NONE, "gtin,lot,expires", gtin + ",L100,2038-07-31", gtin + ",0004711,2039-01-31")
                .listedIn("console/lots.xhtml", "lots");
    }

    private static ImportSample waste(Batch batch) {
        TestPartner press = BRAND.newPartner("Press");
        press.authorise(TestPartner.scope("observe"));
        JsonObject order = BRAND.user
                .post(
                        "print-orders",
                        Body.of("batch", batch.ref()).and("format", "CSV").and("printer", press.party))
                .expect(202)
                .object();
        BRAND.approve(order.getString("approval"));
        press.distributor
                .get("print-orders/" + order.getString("id") + "/archive")
                .expect(200);
        return ImportSample.of(
                        BRAND,
                        WastedLabelImporter.options(order.getString("id"), "2"),
                        "code",
                        batch.code(2),
                        batch.code(3))
                .from(press, Role.DISTRIBUTOR);
    }

    private static ImportSample passports() {
        TestBrand cells = TestBrand.fresh("Sampled cells");
        cells.admin.post("packs/battery", Body.of("enabled", true)).expect(200);
        return ImportSample.of(
                cells,
                PassportImporter.options("battery", "", Language.ENGLISH),
                "gtin,mass",
                cells.gtin("Small") + ",30",
                cells.gtin("Large") + ",40");
    }

    private static ImportSample sheet(TestFoundry foundry) {
        return ImportSample.of(
                BRAND,
                SupplierSheetImporter.options(new PartyId(foundry.party()), foundry.part()),
                "serial,heat,wall [mm]",
                "G7Q2M9,H100,12",
                "0048815,0004711,12.5");
    }

    private static ImportSample records(TestPartner maker) {
        return ofItems(
                        TestSupply.drawn(BRAND, maker, 4).parts(),
                        NONE,
                        "serial,lot,length [mm],finish",
                        "S100,L100,10,matt")
                .from(maker, Role.SUPPLIER);
    }
}
