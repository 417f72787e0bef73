package com.jitrace.app.web.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.testing.TestOrganisation;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A brand and the API clients of its people. */
public final class TestBrand {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static @Nullable TestBrand shared;

    public final TestOrganisation organisation;
    public final String party;
    public final ApiClient admin;
    public final ApiClient secondAdmin;
    public final ApiClient user;
    public final ApiClient clerk;
    private @Nullable TestPartner partner;

    private TestBrand(TestOrganisation organisation) {
        this.organisation = organisation;
        party = organisation.party(organisation).value();
        admin = ApiClient.of(organisation.person(Role.BRAND_ADMIN));
        secondAdmin = ApiClient.of(organisation.anotherPerson(Role.BRAND_ADMIN));
        user = ApiClient.of(organisation.person(Role.BRAND_USER));
        clerk = ApiClient.of(organisation.person(Role.CLERK));
    }

    /** The brand for tests that keep to products of their own; making an organisation takes seconds. */
    public static synchronized TestBrand shared() {
        if (shared == null) {
            shared = new TestBrand(TestOrganisation.brand(APPLICATION, "Works").shared());
        }
        return shared;
    }

    /** A brand for one test class, which may use up its licence or count all its rows. */
    public static TestBrand fresh(String name) {
        return new TestBrand(TestOrganisation.brand(APPLICATION, name));
    }

    /** The same with a licence of this size. */
    public static TestBrand licensed(String name, long codes, Duration time) {
        return new TestBrand(TestOrganisation.brand(APPLICATION, name, codes, time));
    }

    /** A partner that may handle all goods of this brand everywhere. Tests leave its authorisation as it is. */
    public synchronized TestPartner partner() {
        if (partner == null) {
            partner = newPartner("Merchant");
            partner.organisation.shared();
            partner.authorise(TestPartner.scope("receive", "ship", "pack", "sell", "return", "correct"));
        }
        return partner;
    }

    /** A partner for one test class, not yet authorised. */
    public TestPartner newPartner(String name) {
        return new TestPartner(this, TestOrganisation.partner(APPLICATION, name, organisation));
    }

    /** The id of a new product. */
    public String product(String name) {
        return organisation.product(name).value();
    }

    /** New codes that are not released. */
    public Batch issued(String product, int count) {
        String ref = organisation.codes(new ProductId(product), count);
        APPLICATION.settleAndPublish();
        List<Code> codes = TestCodes.first(ref, count);
        String gtin = admin.read("batches/" + ref).getString("gtin");
        return new Batch(ref, product, gtin, codes.stream().map(Code::value).toList());
    }

    /** New items in the brand's stock. */
    public Batch released(String product, int count) {
        Batch batch = issued(product, count);
        admin.record("releases", batch.all().in("FR-GES"));
        return batch;
    }

    /** Asks as one administrator and approves as the other. */
    public void approved(String path, Body request) {
        String submission =
                approve(admin.post(path, request).expect(202).object().getString("approval"));
        assertThat(admin.read("submissions/" + submission).getString("state")).isEqualTo("FINAL");
    }

    /** Approves as the second administrator and settles; returns the id of the job or submission that came of it. */
    public String approve(String approval) {
        String outcome = decide(secondAdmin, approval).expect(200).object().getString("outcome");
        APPLICATION.settleAndPublish();
        return outcome.substring(outcome.indexOf(':') + 1);
    }

    /** Lets the API keys that the first administrator has now read codes in EPCIS. */
    public void allowCodesInEpcis() {
        admin.list("people/keys").stream()
                .filter(key -> key.getString("state").equals("VALID") && !key.getBoolean("readsCodes"))
                .forEach(key -> allowCodesInEpcis(key.getString("id")));
    }

    public void allowCodesInEpcis(String keyId) {
        approve(admin.post("people/keys/" + keyId + "/code-access", Body.EMPTY)
                .expect(202)
                .object()
                .getString("approval"));
    }

    /** Tries to approve as this person. */
    public static Reply decide(ApiClient person, String approval) {
        return person.post("approvals/" + approval + "/decisions", Body.of("approve", true));
    }

    /** The read model must come out the same when it is projected again from the first block. */
    public void assertRebuildsTheSame() {
        APPLICATION.settle();
        JsonObject before = admin.read("readmodel");
        assertThat(admin.post("readmodel/rebuild", Body.EMPTY).expect(200).object())
                .isEqualTo(before);
    }

    /** The GTIN of a new product. */
    public String gtin(String name) {
        return APPLICATION
                .the(ProductCatalogue.class)
                .find(organisation.id(), new ProductId(product(name)))
                .orElseThrow()
                .gtin();
    }

    /** Adopts these serials of a product; they stand for the batch's codes. */
    public Batch adopted(String gtin, Body form, List<String> serials) {
        String ref = admin.post("adoptions", form.and("gtin", gtin).and("serials", serials))
                .expect(200)
                .object()
                .getJsonArray("ids")
                .getString(0);
        APPLICATION.settleAndPublish();
        return new Batch(
                ref,
                APPLICATION
                        .the(CodeLookup.class)
                        .findBatch(new BatchRef(ref))
                        .orElseThrow()
                        .productId()
                        .value(),
                gtin,
                serials);
    }

    /** Starts a campaign for the batch's product, with vouchers like 7F3KQ-A, and returns its id. */
    public String offerVouchers(Batch batch, String... endings) {
        String until = LocalDate.now(APPLICATION.clock()).plusDays(9).toString();
        String id = admin.post(
                        "campaigns",
                        Body.of("title", "A gift")
                                .and("terms", "Once")
                                .and("product", batch.product())
                                .and("until", until))
                .expect(200)
                .object()
                .getJsonArray("ids")
                .getString(0);
        admin.csv(
                        "campaigns/" + id + "/vouchers",
                        "voucher",
                        Stream.of(endings).map(one -> batch.ref() + "-" + one).collect(Collectors.joining("\n")))
                .expect(200);
        return id;
    }

    public List<String> hiddenCodes(Batch batch) {
        String approval = admin.post("batches/" + batch.ref() + "/exports", Body.of("format", "csv"))
                .expect(202)
                .object()
                .getString("approval");
        String link = admin.post("exports/" + approve(approval) + "/links", Body.EMPTY)
                .object()
                .getString("href");
        return admin.get(link)
                .expect(200)
                .text()
                .lines()
                .skip(1)
                .map(line -> line.substring(line.lastIndexOf(',') + 1))
                .toList();
    }
}
