package com.jitrace.app.web.rest.customer;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.catalogue.BrandAppearance;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.governance.branddomain.ServedDomainCache;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.CachedControlDatabaseValue;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.HostReply;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BrandDomainsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation OPERATORS = TestOrganisation.operator(APPLICATION);
    private static final ApiClient OPERATOR = ApiClient.of(OPERATORS.person(Role.OPERATOR));
    private static final TestBrand BRAND = TestBrand.fresh("Named");
    private static final TestBrand OTHER = TestBrand.shared();
    private static final Batch OWN = BRAND.released(BRAND.product("Own bottle"), 3);
    private static final Batch FOREIGN = OTHER.released(OTHER.product("Foreign bottle"), 1);
    private static final String NAME = "check.named.example";
    private static final String PLATFORM = "https://id.test.example";

    private static String path(Batch batch) {
        return "/01/" + batch.gtin() + "/21/" + batch.code(0);
    }

    private static Reply validate(TestBrand brand, String name) {
        brand.admin.post("domains", Body.of("name", name)).expect(200);
        return brand.admin.post("domains/" + name + "/validations", Body.EMPTY);
    }

    private static String exportedCodes() {
        String job = BRAND.approve(BRAND.admin
                .post("batches/" + OWN.ref() + "/exports", Body.of("format", "csv"))
                .expect(202)
                .object()
                .getString("approval"));
        return BRAND.admin
                .get(BRAND.admin
                        .post("exports/" + job + "/links", Body.EMPTY)
                        .object()
                        .getString("href"))
                .expect(200)
                .text();
    }

    @AfterEach
    void removeAll() {
        for (TestBrand brand : List.of(BRAND, OTHER)) {
            String domains = "customers/" + brand.organisation.id().value() + "/domains";
            OPERATOR.list(domains)
                    .forEach(one -> OPERATOR.send("DELETE", domains + "/" + one.getString("name"))
                            .expect(204));
        }
        assertThat(HostReply.get(NAME, path(OWN)).status()).isEqualTo(421);
    }

    @Test
    void labelsCarryATestedDomainAndEveryPrintedLinkGoesOnWorking() {
        BRAND.admin
                .post("domains", Body.of("name", " https://Check.Named.example/ "))
                .expect(200);
        assertThat(HostReply.get(NAME, path(OWN)).status()).isEqualTo(421);
        ApiClient.VISITOR.get("served-domains?domain=" + NAME).expect(404);
        assertThat(validate(BRAND, NAME).expect(200).rows()).hasSize(1);
        ApiClient.VISITOR.get("served-domains?domain=" + NAME).expect(200);
        assertThat(BRAND.admin.post("domains/choice", Body.of("name", NAME)).faults())
                .containsExactly("domain.not-reached");
        assertThat(HostReply.get(NAME, ServedDomainCache.TEST_PATH).status()).isEqualTo(302);
        BRAND.admin.post("domains/choice", Body.of("name", NAME)).expect(200);

        assertThat(exportedCodes()).contains("https://" + NAME + path(OWN));
        assertThat(ApiClient.VISITOR.get(path(OWN)).expect(200).text()).contains("Own bottle");

        BRAND.admin.post("domains/choice", Body.EMPTY).expect(200);
        assertThat(exportedCodes()).contains(PLATFORM + path(OWN));
        assertThat(BRAND.admin.send("DELETE", "domains/" + NAME).faults()).containsExactly("domain.printed");
        assertThat(HostReply.get("CHECK.named.example:443", path(OWN)).text())
                .contains("Own bottle", "https://" + NAME + path(OWN), "Content-Security-Policy");
        assertThat(HostReply.get(NAME, path(OWN) + "?format=json").text()).contains("\"state\":\"OPEN\"");
        assertThat(HostReply.get(NAME, "/chain/genesis").status()).isEqualTo(200);
    }

    @Test
    void neitherAnotherBrandNorTheConsoleNorTheAppIsServedUnderIt() {
        validate(BRAND, NAME).expect(200);

        assertThat(List.of(
                        path(FOREIGN),
                        path(FOREIGN) + "?format=json",
                        "/c/" + FOREIGN.code(0).toLowerCase(Locale.ROOT),
                        "/01/" + OWN.gtin() + "/21/" + FOREIGN.code(0),
                        "/01/" + FOREIGN.gtin(),
                        "/01/" + FOREIGN.gtin().substring(1),
                        "/01/" + FOREIGN.gtin() + "/21/" + OWN.code(0) + "?linkType=all",
                        "/label/" + FOREIGN.gtin(),
                        "/passport" + path(FOREIGN),
                        "/report" + path(FOREIGN),
                        "/media/" + FOREIGN.ref() + "/x.jpg"))
                .allSatisfy(path ->
                        assertThat(HostReply.get(NAME, path).text()).contains(" 404 ", "Not a code of this brand"));
        assertThat(List.of(
                        "/console/signin.xhtml",
                        "/static/../console/",
                        "/sign-on/x",
                        "/api/v1/products",
                        "/api/v1/items/" + FOREIGN.gtin() + "/" + FOREIGN.code(0),
                        "/chain/entries/1",
                        "/own/1"))
                .allSatisfy(
                        path -> assertThat(HostReply.get(NAME, path).status()).isEqualTo(421));
        assertThat(HostReply.send("POST", NAME, "/report" + path(OWN)).status()).isEqualTo(421);
        assertThat(List.of("/m/?lang=en", "/report" + path(OWN), "/passport" + path(OWN)))
                .allSatisfy(
                        path -> assertThat(HostReply.get(NAME, path).text()).contains("Location: " + PLATFORM + path));
    }

    @Test
    void aCapsLinkAndItsFormStayUnderIt() {
        validate(BRAND, NAME).expect(200);
        String form = "/h/" + OWN.code(0);
        String hidden = TestCodes.of(OWN.ref()).hidden(new Code(OWN.code(0))).reveal();

        assertThat(HostReply.get(NAME, form + hidden).text()).containsPattern("Location: \\S*/c/" + OWN.code(0) + "\r");
        assertThat(HostReply.send("POST", NAME, form, "Origin: https://" + NAME).status())
                .isEqualTo(200);
        assertThat(HostReply.send("POST", NAME, form, "Origin: https://other.example")
                        .status())
                .isEqualTo(403);
        assertThat(HostReply.send("POST", NAME, "/h/" + FOREIGN.code(0)).status())
                .isEqualTo(404);
    }

    @Test
    void aNameBelongsToTheBrandThatValidatesItFirst() {
        OTHER.admin.post("domains", Body.of("name", NAME)).expect(200);
        validate(BRAND, NAME).expect(200);

        assertThat(validate(OTHER, NAME).faults()).containsExactly("domain.taken");
        OTHER.admin.send("DELETE", "domains/" + NAME).expect(204);
        assertThat(OTHER.admin.send("DELETE", "domains/" + NAME).faults()).containsExactly("domain.unknown");
        assertThat(HostReply.get(NAME, path(OWN)).status()).isEqualTo(200);
        assertThat(validate(BRAND, "no-token.example").faults()).containsExactly("domain.no-token");
        assertThat(HostReply.get("no-token.example", path(OWN)).status()).isEqualTo(421);
        assertThat(List.of("id.test.example", "127.0.0.1", "two words.example", "a".repeat(60) + ".example"))
                .allSatisfy(name -> assertThat(BRAND.admin
                                .post("domains", Body.of("name", name))
                                .faults())
                        .containsExactly("domain.name-bad"));
    }

    @Test
    void aPageCostsTheTwoStatementsOfItsVerdictAndAnUnknownHostNone() {
        validate(BRAND, NAME).expect(200);
        HostReply.get(NAME, path(OWN));
        long ofTheCounter = APPLICATION.count(() -> {}).statements();

        assertThat(APPLICATION.count(() -> HostReply.get(NAME, path(OWN))).statements() - ofTheCounter)
                .isEqualTo(2);
        assertThat(APPLICATION
                        .count(() -> HostReply.get("unknown.example", path(OWN)))
                        .statements())
                .isEqualTo(ofTheCounter);
    }

    @Test
    void aChangeByAnotherWebNodeCountsAfterSeconds() {
        validate(BRAND, NAME).expect(200);
        TestSessions.inControlTransaction(control -> {
            Sql.of("DELETE FROM brand_domain WHERE name = ?", NAME).execute(control);
            return true;
        });
        assertThat(HostReply.get(NAME, path(OWN)).status()).isEqualTo(200);

        APPLICATION.clock().move(CachedControlDatabaseValue.AGE_MAX);

        assertThat(HostReply.get(NAME, path(OWN)).status()).isEqualTo(421);
    }

    @Test
    void theLogoIsOnThePageAndOutlivesANewColour() throws IOException {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(91, 37, BufferedImage.TYPE_INT_RGB), "png", png);
        String picture = BRAND.admin
                .upload("pictures", "image/png", png.toByteArray())
                .expect(201)
                .object()
                .getString("picture");
        BRAND.admin.post("logo", Body.of("picture", picture)).expect(200);
        BRAND.organisation.as(Role.BRAND_ADMIN, () -> {
            APPLICATION.the(BrandPresentationService.class).keep(BrandAppearance.PLAIN.with("#112233", "", ""));
            return true;
        });

        assertThat(ApiClient.VISITOR.get(path(OWN)).text()).contains("#112233", "/media/" + OWN.ref() + "/" + picture);
        assertThat(OTHER.admin.post("logo", Body.of("picture", picture)).faults())
                .containsExactly("product.unknown-picture");
        BRAND.admin.post("logo", Body.EMPTY).expect(200);
        assertThat(ApiClient.VISITOR.get(path(OWN)).text()).doesNotContain(picture);
    }

    @Test
    void aPreviousVendorsLinksAndCodesLeadToTheirItemsOnlyIfTheyAreRandom() {
        validate(BRAND, NAME).expect(200);
        Body random = Body.of("alone", true).and("random", true);
        Batch links = BRAND.adopted(OWN.gtin(), random, List.of("http://" + NAME + "/v?k=q7Lx90aZk2Ow4"));
        Batch codes = BRAND.adopted(OWN.gtin(), random, List.of("Rt5m-31cY-b8Ie"));
        BRAND.adopted(OWN.gtin(), Body.of("alone", true), List.of("N1001"));

        assertThat(HostReply.get(NAME, "/v?k=q7Lx90aZk2Ow4").text())
                .contains("Location: /01/" + OWN.gtin() + "/21/" + links.ref());
        assertThat(HostReply.get(NAME, "/dl" + path(OWN) + "?17=380731").text())
                .contains("Location: " + path(OWN) + "?17=380731");
        assertThat(HostReply.get(NAME, "/c/Rt5m-31cY-b8Ie").text()).contains("/21/" + codes.ref());
        assertThat(List.of("N1001", "N1002"))
                .allSatisfy(code -> assertThat(HostReply.get(NAME, "/c/" + code).text())
                        .contains("Location: /verify?code=" + code));
        assertThat(HostReply.get(NAME, "/c/" + OWN.code(0)).status()).isEqualTo(200);
    }
}
