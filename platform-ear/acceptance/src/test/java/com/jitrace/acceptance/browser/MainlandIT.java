package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Screenshots;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An operator and a distiller in mainland China set up, in Chinese, what their pages must show and may not show. */
@Tag("deep-app")
class MainlandIT {
    private static final String CREDIT_CODE = "91350200MA2YJ1XR9G";
    private static final String ICP = "京ICP备12345678号-1";
    private static final String FILE = "MP_verify_Ab12Cd34.txt";
    private static final int DIVERTED_BOTTLES = 8;

    /** The checks of a headless browser are not counted. */
    private static final String PHONE = "Mozilla/5.0 (Linux; Android 14; wv) Mobile MicroMessenger/8.0.49";

    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    private static ShantouBottles bottles;

    @BeforeAll
    static void shipToShantou() throws IOException {
        bottles = ShantouBottles.ship(site);
    }

    private static Desk inChinese(String role) {
        return Desk.signIn(site, role).click("language");
    }

    private static Page visit(Desk desk, String address) {
        desk.page().navigate(address.startsWith("/") ? site.url() + address : address);
        return desk.page();
    }

    @Test
    void thePlatformShowsItsFilingsAndServesWeChatsFile() {
        try (Desk operator = inChinese("operator");
                Desk visitor = Desk.stranger(site, "/")) {
            operator.open("legal")
                    .fill("company", "示例科技有限公司")
                    .fill("registration", "91350200MA2YJ1XR9H")
                    .fill("icp", ICP)
                    .fill("police", "京公网安备11010502030123号")
                    .click("save-filing")
                    .isRefused("统一社会信用代码有误");
            operator.fill("registration", CREDIT_CODE).click("save-filing").isTold("更改已发布");
            operator.fill("file-name", FILE)
                    .fill("file-content", "Ab12Cd34")
                    .click("add-file")
                    .isTold("生效");
            Assertions.assertThat(Accessibility.violations(operator.page())).isEmpty();
            Screenshots.ofPage(operator.page(), "mainland-1-legal");

            assertThat(visit(visitor, "/" + FILE).locator("body")).hasText("Ab12Cd34");
            for (String address : new String[] {"/?lang=zh-CN", bottles.next().link(), "/console/?lang=zh-CN"}) {
                assertThat(visit(visitor, address).getByTestId("filing-icp")).hasText(ICP);
                assertThat(visitor.page().getByTestId("filing-company")).containsText(CREDIT_CODE);
            }
            Screenshots.ofPage(visitor.page(), "mainland-2-sign-in");
            assertThat(visit(visitor, "/console/apply.xhtml").getByTestId("registration"))
                    .isVisible();

            operator.click("remove-file").isTold("文件已移除");
            operator.fill("company", "")
                    .fill("registration", "")
                    .fill("icp", "")
                    .fill("police", "")
                    .click("save-filing")
                    .isTold("更改已发布");
            assertThat(visit(visitor, "/").getByTestId("filing-icp")).hasCount(0);
        }
    }

    /** Chromium resolves names below "localhost" to this machine. */
    @Test
    void aBrandsDomainHasItsOwn() throws IOException {
        String name = "filed.localhost";
        String origin = "http://" + name + ":" + URI.create(site.url()).getPort();
        try (Desk brand = inChinese("brand-admin")) {
            brand.open("domain").fill("domain-name", name).click("add-domain").isTold("域名已添加");
            Files.writeString(
                    site.home().resolve("domain-proofs.csv"),
                    name + "," + brand.page().getByTestId("token").innerText() + "\n");
            brand.click("validate-domain").click("edit-filing");
            brand.fill("icp", "川ICP备87654321号").click("save-filing").isTold("更改已发布");
            brand.fill("file-name", FILE)
                    .fill("file-content", "OfTheBrand")
                    .click("add-file")
                    .isTold("生效");
            Screenshots.ofPage(brand.page(), "mainland-3-domain");

            assertThat(visit(brand, origin + "/").getByTestId("filing-icp")).hasText("川ICP备87654321号");
            assertThat(visit(brand, origin + "/" + FILE).locator("body")).hasText("OfTheBrand");
        }
    }

    @Test
    void bottlesAreCountedAsBottlesAndTheirPlacesStayInWordsWithoutMaps() {
        try (Desk operator = inChinese("operator");
                Desk brand = inChinese("brand-admin")) {
            String product = Makers.row(
                            new OrganisationClient(site, site.apiKey("brand-admin")).get("/api/v1/products"),
                            "gtin",
                            "0" + site.gtin(1))
                    .get("id")
                    .getAsString();
            visit(brand, "/console/product.xhtml?tab=change&id=" + product);
            brand.fill("product-unit", "瓶").click("save-product").isTold("计量单位");
            assertThat(brand.open("goods").page().getByTestId("goods-items").first())
                    .hasText("10 瓶");

            operator.open("legal").click("switch-maps").isTold("更改已发布");
            try {
                readInShanghai();
                findPlacesInWords(brand);
            } finally {
                operator.click("switch-maps").isTold("更改已发布");
            }
            assertThat(visit(brand, "/console/flows.xhtml").getByTestId("channel-map"))
                    .isVisible();
        }
    }

    private static void readInShanghai() {
        for (int bottle = 0; bottle < DIVERTED_BOTTLES; bottle++) {
            try (BrowserContext phone =
                    site.newContext(site.browser(), new Browser.NewContextOptions().setUserAgent(PHONE))) {
                Page page = phone.newPage();
                page.navigate(bottles.next().link() + "?lang=zh-CN&region=CN-SH");
                assertThat(page.getByTestId("legend")).containsText("最后一次GPS记录：广东省揭阳市");
                assertThat(page.getByTestId("map")).hasCount(0);
                Screenshots.ofPage(page, "mainland-4-item");
            }
        }
    }

    private static void findPlacesInWords(Desk brand) {
        Page page = brand.open("alerts").page();
        assertThat(page.getByTestId("alert").first()).containsText("瓶商品在", BrandOffice.SOON);
        brand.click(page.locator("a[href*='case.xhtml']").first());
        assertThat(page.getByTestId("case-shipments")).containsText("瓶");

        assertThat(visit(brand, "/console/flows.xhtml").locator("#tables")).containsText("上海");
        assertThat(page.getByTestId("channel-map")).hasCount(0);
        Screenshots.ofPage(page, "mainland-5-channels");
        assertThat(visit(brand, "/console/numbers.xhtml").getByTestId("to-flows"))
                .isVisible();
        assertThat(page.getByTestId("map")).hasCount(0);

        visit(brand, "/console/transports.xhtml");
        brand.click(page.locator("a[href*='transport=']").first());
        assertThat(page.getByTestId("waypoint")).containsText("揭阳");
        assertThat(page.getByTestId("way-map")).hasCount(0);
    }
}
