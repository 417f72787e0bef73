package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.Running;
import com.jitrace.acceptance.SharedSite;
import com.jitrace.acceptance.SignInForm;
import com.jitrace.acceptance.Team;
import com.jitrace.acceptance.browser.OrganisationClient.Kind;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks for pages by addresses that no link leads to. {@code IsolationSweepIT} does the same for the REST interface. */
record PageAddressesWalk(SharedSite site) {
    /** A page that names a thing, with the id of one that exists and of one that does not. */
    private record PageById(String page, String id, String unknown) {
        PageById(String page, String id) {
            this(page, id, "5".repeat(id.length()));
        }
    }

    void askForAnotherBrandsIds() throws IOException {
        SecondBrand other = new SecondBrand(site);
        List<PageById> pages = pagesOf(other.withCodes());
        Map<String, String> owner =
                SignInForm.sessionHeaders(site, other.brand().team().user("brand-admin"), Team.PASSWORD);
        for (PageById one : pages) {
            assertThat(shown(owner, one.page(), one.id()))
                    .as("its owner sees " + one)
                    .startsWith("200 ")
                    .isNotEqualTo(shown(owner, one.page(), one.unknown()));
        }
        for (String role : List.of("brand-admin", "brand-user", "auditor", "distributor", "operator")) {
            Map<String, String> session = signIn(role);
            for (PageById one : pages) {
                assertThat(shown(session, one.page(), one.id()))
                        .as(role + " " + one)
                        .matches("(?s)(200|403|404) .*")
                        .isEqualTo(shown(session, one.page(), one.unknown()));
            }
        }
    }

    private List<PageById> pagesOf(OrganisationClient brand) {
        String batch = brand.id(Kind.BATCH);
        String items = "{\"batch\":\"" + batch + "\",\"first\":10,\"last\":14}";
        brand.post("/api/v1/releases", items);
        String unit = brand.post("/api/v1/packings", items).get("unit").getAsString();
        brand.settle();
        brand.post("/api/v1/parts/" + brand.id(Kind.PRODUCT), "{\"tracing\":\"PIECE\"}");
        String notice = brand.post("/api/v1/quality-notices", Makers.notice(batch))
                .get("id")
                .getAsString();
        brand.post(
                "/api/v1/items/00000000000000/" + brand.id(Kind.CODE) + "/reports",
                "{\"kind\":\"OTHER\",\"details\":\"seen on a market\"}");
        brand.first(Kind.REPORT, "/api/v1/reports", "id");
        return List.of(
                new PageById("product.xhtml?id=", brand.id(Kind.PRODUCT)),
                new PageById("search.xhtml?q=", batch, "ZZZZY"),
                new PageById("picture?hash=", brand.picture(batch.hashCode())),
                new PageById("reports.xhtml?id=", brand.id(Kind.REPORT)),
                new PageById("qualitynotice.xhtml?id=", notice),
                new PageById(
                        "item.xhtml?code=",
                        brand.id(Kind.CODE),
                        site.item("UNKNOWN").replaceFirst(".*/", "")),
                new PageById("item.xhtml?code=", unit));
    }

    void askWithMangledParameters() throws IOException {
        String mangled = Stream.of(
                        "id draft batch code q product with place state days sort page scanned columns files.q export"
                                .split(" "))
                .map(name -> name + "=" + URLEncoder.encode("酒\"><zz>'?%", StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        Map<String, String> session = signIn("brand-admin");
        for (String page : "numbers goods units codes products product partners recalls search item bill parts reports"
                .split(" ", -1)) {
            HttpResponse<String> answer = get(session, "/console/" + page + ".xhtml?" + mangled);
            assertThat(answer.statusCode()).as(page).isEqualTo(200);
            assertThat(answer.body()).as(page).doesNotContain("<zz>");
        }
        // the server reads a path before the application does
        for (String id : List.of("%27%20or%201=1--", "..%2f", "a".repeat(300))) {
            assertThat(get(session, "/api/v1/products/" + id).statusCode())
                    .as(id)
                    .isIn(400, 404);
        }
    }

    void askForPagesOfOtherRoles() throws IOException {
        Map<String, String> session = signIn("distributor");
        for (String page : List.of("products", "codes", "recalls", "serials", "organisations", "network", "platform")) {
            assertThat(get(session, "/console/" + page + ".xhtml").statusCode())
                    .as(page)
                    .isEqualTo(403);
        }
    }

    /** Asks for each console page of the isolation matrix, and for the exports of the open one. The dealer in Shenzhen is not theirs. */
    void askAsSalesperson() throws IOException {
        String party = Pattern.compile("partner=(\\w{32})\"[^>]*>深圳示例商贸")
                .matcher(get(signIn("baijiu-admin"), "/console/partners.xhtml").body())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        String query = "?dealer=" + party + "&partner=" + party + "&with=" + party + "&id=1";
        Map<String, String> session = signIn("baijiu-salesperson");
        for (String line :
                Files.readAllLines(Running.root().resolve("tenant-web/web/src/test/resources/isolation-matrix.csv"))) {
            String[] row = line.split(",", -1);
            if (row[0].startsWith("/console/") && !row[2].equals("ANYONE")) {
                HttpResponse<String> answer = get(session, row[0] + query);
                assertThat(answer.body()).as(line).doesNotContain("深圳示例商贸");
                assertThat(answer.statusCode())
                        .as(line)
                        .isIn(row[2].matches("SIGNED_IN|SALESPERSON") ? List.of(200, 303) : List.of(303, 403));
            }
        }
        for (String address : List.of("", "?export=dealers.csv", "?export=alerts.csv")) {
            assertThat(get(session, "/console/dealers.xhtml" + address).body())
                    .as(address)
                    .contains("汕头示例商贸")
                    .doesNotContain("深圳示例商贸");
        }
        assertThat(get(session, "/console/home.xhtml").headers().firstValue("Location"))
                .contains("/console/dealers.xhtml");
    }

    private Map<String, String> signIn(String role) {
        return SignInForm.sessionHeaders(site, site.user(role), site.password(role));
    }

    private HttpResponse<String> get(Map<String, String> session, String path) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(site.url() + path));
        session.forEach(request::header);
        return site.send(request);
    }

    /** Status and page, without what differs between any two answers. */
    private String shown(Map<String, String> session, String page, String id) throws IOException {
        HttpResponse<String> answer = get(session, "/console/" + page + id);
        return answer.statusCode() + " "
                + answer.body()
                        .replace(id, "ID")
                        .replaceAll("(ViewState\"[^>]*value=\")[^\"]*", "$1")
                        .replaceAll("(name=\"until\" value=\")[0-9]*", "$1")
                        .replaceAll("nonce(\" value=\"|=\")[^\"]*", "nonce$1")
                        .replaceAll("csp.init\\('[^']*", "csp.init('")
                        .replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UUID");
    }
}
