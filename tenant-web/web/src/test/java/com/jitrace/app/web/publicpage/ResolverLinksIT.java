package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The resolver's answers to programs: link sets, redirects and problems. docs/spec/resolver.md names these tests. */
class ResolverLinksIT {
    private static final String VOCABULARY = "https://ref.gs1.org/voc/";
    private static final String ENGLISH_PAGE = "https://brand.example/en?from=code";
    private static final String CHINESE_PAGE = "https://brand.example/zh";
    private static final String SITE =
            TestApplication.running().the(BaseUrl.class).value();
    private static final ApiClient READER = ApiClient.VISITOR.with("Accept", "*/*");
    private static final ApiClient PROGRAM = ApiClient.VISITOR.with("Accept", "application/json");
    private static final TestBrand BRAND = TestBrand.shared();
    private static final Batch WINE = BRAND.released(BRAND.product("Linked wine"), 1);
    private static final String PRODUCT = "/01/" + WINE.gtin();
    private static final String ITEM = PRODUCT + "/21/" + WINE.code(0);
    private static final Body SHEET = links(
            link("pip", "en", "About it", ENGLISH_PAGE),
            link("pip", "zh-CN", "关于此商品", CHINESE_PAGE),
            link("instructions", "en", "How to open it", "https://brand.example/open#cork"));

    @BeforeAll
    static void addLinks() {
        BRAND.admin.record("products", SHEET);
    }

    private static Body links(Body... links) {
        return Body.of("gtin", WINE.gtin()).and("links", List.of(links));
    }

    private static Body link(String type, String language, String title, String address) {
        return Body.of("type", type)
                .and("language", language)
                .and("title", title)
                .and("address", address);
    }

    @Test
    void wrongLinksAreRefusedAndTheOthersStay() {
        for (Body wrong : List.of(
                link("verificationService", "en", "x", "https://brand.example/"),
                link("pip", "english", "x", "https://brand.example/"),
                link("pip", "en", "x", "http://brand.example/"),
                link("pip", "en", "x", "https://brand.example/\r\nX: y"),
                link("pip", "en", "", "https://brand.example/"))) {
            assertThat(BRAND.admin.post("products", links(wrong)).expect(422).text())
                    .contains("product.link-fault");
        }
        assertThat(BRAND.admin.read("products/" + WINE.product()).getJsonArray("links"))
                .isEqualTo(SHEET.json().getJsonArray("links"));
    }

    @Test
    void allLinksAreALinksetAtEveryLevel() {
        for (Reply answer : List.of(
                READER.get(ITEM + "?linkType=all"),
                READER.get(ITEM + "?linkType=linkset"),
                READER.with("Accept", "application/linkset+json").get(ITEM))) {
            assertThat(answer.expect(200).header("Content-Type")).startsWith("application/linkset+json");
            List<JsonObject> set = answer.rows("linkset");
            assertThat(set).extracting(level -> level.getString("anchor")).containsExactly(SITE + ITEM, SITE + PRODUCT);
            assertThat(set.get(0)).containsKeys(VOCABULARY + "verificationService", VOCABULARY + "traceability");
            assertThat(set.get(1).getJsonArray(VOCABULARY + "pip")).hasSize(2);
            set.forEach(ResolverLinksIT::assertWellFormed);
        }
        assertThat(PROGRAM.get(ITEM + "?linkType=all").header("Content-Type")).startsWith("application/json");
    }

    /** RFC 9264 and GS1: an anchor, and for each link type objects with address and title; the default link has only these. */
    private static void assertWellFormed(JsonObject level) {
        List<String> types = level.keySet().stream()
                .filter(name -> name.startsWith(VOCABULARY))
                .toList();
        assertThat(level.keySet()).hasSize(types.size() + 2).contains("anchor", "itemDescription");
        for (String type : types) {
            for (JsonObject target : Reply.rows(level, type)) {
                assertThat(target.getString("href")).matches("https?://.+");
                assertThat(target.getString("title")).isNotBlank();
            }
        }
        List<JsonObject> defaults = Reply.rows(level, VOCABULARY + "defaultLink");
        assertThat(defaults).hasSize(1);
        assertThat(defaults.getFirst()).containsOnlyKeys("href", "title");
        assertThat(types.stream()
                        .filter(type -> !type.endsWith("defaultLink"))
                        .flatMap(type -> Reply.rows(level, type).stream())
                        .map(target -> target.getString("href")))
                .as("the default is described by a type of its own too")
                .contains(defaults.getFirst().getString("href"));
    }

    @Test
    void aTypeOfLinkIsRedirectedToInTheReadersLanguage() {
        ApiClient english = READER.with("Accept-Language", "en");
        assertLeads(english.get(ITEM + "?linkType=gs1:pip"), ENGLISH_PAGE);
        assertLeads(READER.with("Accept-Language", "zh-CN,en;q=0.5").get(ITEM + "?linkType=gs1:pip"), CHINESE_PAGE);
        assertLeads(english.get(PRODUCT + "?linkType=gs1:pip&lang=zh-CN"), CHINESE_PAGE);
        assertLeads(
                english.get(ITEM + "?linkType=gs1:pip&17=271231&utm=x&region=DE-HH"),
                ENGLISH_PAGE + "&17=271231&utm=x");
        assertLeads(
                READER.get(ITEM + "?a=b&linkType=https%3A%2F%2Fgs1.org%2Fvoc%2Finstructions"),
                "https://brand.example/open?a=b#cork");
        assertLeads(READER.get(ITEM + "?linkType=gs1:verificationService"), SITE + ITEM);
    }

    @Test
    void aProductsAddressLeadsToTheFirstLinkOfItsBrand() {
        assertLeads(READER.with("Accept", "text/html").get(PRODUCT), ENGLISH_PAGE);
        assertLeads(READER.get(PRODUCT + "/10/LOT-1?x=y"), ENGLISH_PAGE + "&x=y");
        assertLeads(READER.get(PRODUCT + "?linkType=gs1:defaultLink"), ENGLISH_PAGE);
        assertThat(PROGRAM.get(ITEM).expect(200).header("Link"))
                .contains("<" + SITE + ITEM + "?linkType=linkset>", "rel=\"linkset\"");
    }

    private static void assertLeads(Reply answer, String address) {
        assertThat(answer.expect(307).header("Location")).isEqualTo(address);
        assertThat(answer.header("Link")).contains("rel=\"linkset\"");
        assertThat(answer.header("Vary")).contains("Accept-Language");
    }

    @Test
    void badSyntaxIs400WithASentence() {
        for (String wrong : List.of(
                PRODUCT.substring(0, PRODUCT.length() - 1) + "X/21/A",
                PRODUCT + "/21/" + "A".repeat(21),
                PRODUCT + "/77/A",
                PRODUCT + "/21/A/10/B",
                PRODUCT + "/21",
                ITEM + "?17=279999",
                ITEM + "?10=LOT")) {
            assertThat(PROGRAM.get(wrong).problem(400)).isEqualTo("DIGITAL_LINK");
        }
        assertThat(READER.get(PRODUCT + "/21/A%20B").text()).contains("sign that is not allowed");
    }

    @Test
    void whatIsNotThereIs404() {
        assertThat(READER.get("/01/04006381333931?linkType=all").problem(404)).isEqualTo("GTIN_UNKNOWN");
        assertThat(READER.get(ITEM + "?linkType=gs1:recipeInfo").problem(404)).isEqualTo("LINK_TYPE");
    }

    @Test
    void slashesAndCapitalsAreTolerated() {
        assertThat(PROGRAM.read(ITEM + "/").getString("state")).isEqualTo("OPEN");
        assertThat(PROGRAM.read(ITEM.toLowerCase(Locale.ROOT)).getString("state"))
                .isEqualTo("OPEN");
        READER.get(PRODUCT + "/?linkType=all").expect(200);
    }

    @Test
    void theResolverDescribesItself() {
        JsonObject description = PROGRAM.read("/.well-known/gs1resolver");
        assertThat(description.getString("resolverRoot")).isEqualTo(SITE);
        assertThat(description.getJsonArray("supportedPrimaryKeys").getString(0))
                .isEqualTo("01");
        assertThat(READER.get(ITEM + "?linkType=all").header("Link"))
                .contains("<" + description.getString("jsonLdContextLocation")
                        + ">; rel=\"http://www.w3.org/ns/json-ld#context\"");
    }

    @Test
    void getHeadAndOptionsAreAnsweredForReadersOnOtherSites() {
        for (String path : List.of(ITEM, PRODUCT, "/.well-known/gs1resolver")) {
            Reply options = READER.with("Origin", "https://reader.example")
                    .send("OPTIONS", path)
                    .expect(204);
            assertThat(options.header("Allow")).isEqualTo("GET, HEAD, OPTIONS");
            assertThat(options.header("Access-Control-Allow-Origin")).isEqualTo("*");
            Reply head = PROGRAM.send("HEAD", path).expect(path.equals(PRODUCT) ? 307 : 200);
            assertThat(head.header("Access-Control-Allow-Origin")).isEqualTo("*");
            READER.send("DELETE", path).expect(405);
        }
    }
}
