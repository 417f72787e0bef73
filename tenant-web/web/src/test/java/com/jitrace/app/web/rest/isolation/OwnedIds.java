package com.jitrace.app.web.rest.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.report.ReportedVerdict;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestTroubles;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.SampleFiles;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A new brand with one thing of each kind that a request can name. */
final class OwnedIds {
    enum Kind {
        PRODUCT,
        GTIN,
        SKU,
        SERIAL,
        BATCH,
        JOB,
        APPROVAL,
        IMPORT,
        ACCOUNT,
        KEY,
        AUTHORISATION,
        PARTY,
        UNIT,
        CODE,
        PICTURE,
        FILE,
        REPORT,
        GATE,
        SCAN,
        HOLD,
        NOTICE
    }

    private static final TestApplication APPLICATION = TestApplication.running();

    final TestBrand brand;
    final Map<Kind, String> ids = new EnumMap<>(Kind.class);
    private final ApiClient admin;
    private final Batch batch;

    /** @param name is also part of what the brand writes; its length makes the brand's picture unique */
    OwnedIds(String name) {
        brand = TestBrand.fresh(name);
        admin = brand.admin;
        batch = brand.released(brand.product(name + " wine"), 20);
        addGoods(name);
        addOwnNumbers(name);
        addFiles(name);
        addParts(name);
        takeFirst(Kind.JOB, "jobs");
        takeFirst(Kind.ACCOUNT, "people");
        takeFirst(Kind.KEY, "people/keys");
        APPLICATION.settleAndPublish();
    }

    /** Adds a partner that holds some of the brand's items. */
    TestPartner addPartner() {
        TestPartner partner = brand.newPartner("Swept merchant");
        partner.authorise(TestPartner.scope("ship", "receive", "sell", "return"));
        partner.holds(brand.released(brand.product("Traded wine"), 2).all());
        ids.put(Kind.PARTY, partner.party);
        takeFirst(Kind.AUTHORISATION, "partners/authorisations");
        return partner;
    }

    private void addGoods(String name) {
        ids.put(Kind.PRODUCT, batch.product());
        ids.put(Kind.BATCH, batch.ref());
        ids.put(Kind.CODE, batch.code(1));
        ids.put(Kind.UNIT, admin.record("packings", batch.items(10, 14)).getString("unit"));
        take(Kind.APPROVAL, "approval", admin.post("batches/" + batch.ref() + "/exports", Body.of("format", "csv")));
        take(Kind.IMPORT, "id", admin.csv("imports?act=sell", "code,region", batch.code(1) + ",DE-HH"));
        // not by REST, where all tests share the few free reports of one address
        APPLICATION
                .the(ProblemReportService.class)
                .report(
                        new ProblemReport.Subject("", batch.code(1), "OPEN"),
                        new ProblemReportDescription(ProblemReportKind.OTHER, name, name, "", ""),
                        List.of(),
                        new ReportedVerdict("en", "{}", new byte[0]));
        takeFirst(Kind.REPORT, "reports");
    }

    private void addOwnNumbers(String name) {
        ids.put(Kind.GTIN, batch.gtin());
        String number = "N-" + batch.ref();
        ids.put(Kind.SKU, number);
        ids.put(Kind.SERIAL, number);
        succeeded(admin.post(
                "products",
                Body.of("gtin", batch.gtin()).and("name", name + " wine").and("sku", number)));
        succeeded(admin.post("adoptions/permits", Body.of("gtin", batch.gtin()).and("partnerSerials", 10)));
        brand.adopted(batch.gtin(), Body.EMPTY, List.of(number));
    }

    private void addFiles(String name) {
        take(Kind.PICTURE, "picture", admin.upload("pictures", "image/png", TestTroubles.photo(name.length())));
        String file = take(Kind.FILE, "sha256", admin.upload("media", "application/pdf", SampleFiles.document(name)));
        Body drawing = Body.of("kind", "DRAWING").and("title", name).and("sha256", file);
        succeeded(admin.post(
                "parts/" + batch.product(), Body.of("tracing", "PIECE").and("attachments", List.of(drawing))));
    }

    private void addParts(String name) {
        String gate = take(
                Kind.GATE,
                "gate",
                admin.post("gates", Body.of("name", name).in("DE-BY").and("products", List.of(batch.product()))));
        ids.put(
                Kind.SCAN,
                succeeded(admin.post("gates/" + gate + "/scans", Body.of("code", "")))
                        .rows("scans")
                        .getFirst()
                        .getString("id"));
        take(Kind.HOLD, "hold", admin.post("holds", batch.items(0, 0).and("reason", name)));
        take(Kind.NOTICE, "id", admin.post("quality-notices", notice(batch.ref())));
    }

    /** @param of the goods that the quality notice is about */
    static String notice(String of) {
        return "{\"of\":\"" + of
                + "\",\"words\":\"Cracks at the flange\",\"remedy\":\"Do not fit it\",\"severity\":\"CRITICAL\"}";
    }

    private String take(Kind kind, String field, Reply made) {
        String id = succeeded(made).object().getString(field);
        ids.put(kind, id);
        return id;
    }

    private void takeFirst(Kind kind, String list) {
        ids.put(kind, admin.list(list).getFirst().getString("id"));
    }

    private static Reply succeeded(Reply reply) {
        assertThat(reply.status()).as(reply.text()).isBetween(200, 202);
        return reply;
    }
}
