package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.launcher.cli.FirstBrandCommand;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.options.LoadState;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A brand trades in an empty installation beside a rival, and remembers each secret that it is given on the way. */
final class PlantedSecrets {
    static final String ADMIN = "lea@alpine.example";
    static final String RIVAL = "mei@helan";
    static final String PURCHASE_COST = "planted-purchase-cost";

    private static final String SECOND_ADMIN = "second@alpine.example";
    private static final String GTIN = "07612345000008";

    private final PublicSite site;
    private final Browser browser;
    private final List<String> secrets = new ArrayList<>(List.of(FirstDayWalk.PASSWORD, PURCHASE_COST));
    private final Map<String, String> links = new LinkedHashMap<>();
    private String batch = "";
    private String code = "";

    PlantedSecrets(PublicSite site, Browser browser) {
        this.site = site;
        this.browser = browser;
    }

    List<String> secrets() {
        return secrets;
    }

    /** The path of a link of this kind, with its secret. */
    String link(String kind) {
        return Objects.requireNonNull(links.get(kind));
    }

    String batch() {
        return batch;
    }

    /** The code of the item that was sold. */
    String code() {
        return code;
    }

    void plant() throws IOException {
        List<String> said = new ArrayList<>();
        new FirstBrandCommand("Alpine Tea", "7612345", ADMIN, 100_000_000, 3650).run(site.home(), said::add);
        join(said.getLast(), ADMIN);
        admitTheRival();
        try (Desk desk = Desk.signIn(site, browser, ADMIN, FirstDayWalk.PASSWORD)) {
            BrowserClient admin = new BrowserClient(desk);
            plantAccess(admin);
            sellAnItem(admin);
            plantPartnersLinks(admin);
            keep(
                    "password",
                    desk.open("team")
                            .click("help-" + SECOND_ADMIN)
                            .page()
                            .getByTestId("password-link")
                            .innerText());
        }
    }

    /** Each in a browser of its own, which also loads the page's styles and scripts. */
    void visitEachLink() {
        links.values().forEach(link -> {
            try (Desk visitor = Desk.stranger(site, browser, link)) {
                visitor.page().waitForLoadState(LoadState.NETWORKIDLE);
            }
        });
    }

    private void admitTheRival() throws IOException {
        join(site.operatorLink("op1"), "op1");
        join(site.operatorLink("op2"), "op2");
        Newcomer rival = new Newcomer(site, browser);
        rival.applies();
        rival.provesTheDomain();
        try (Desk one = Desk.signIn(site, browser, "op1", FirstDayWalk.PASSWORD);
                Desk two = Desk.signIn(site, browser, "op2", FirstDayWalk.PASSWORD)) {
            new Operators(one, two).admit("Helan Estate", 2_000);
        }
        rival.opensTheAccount();
        keep("application", rival.ownPage());
    }

    private void plantAccess(BrowserClient admin) {
        join(site.url() + invite(admin, SECOND_ADMIN, "BRAND_ADMIN"), SECOND_ADMIN);
        keep("invitation", invite(admin, "user@alpine.example", "BRAND_USER"));
        secrets.add(text(admin.post("people/keys", "{'label':'ERP','scopes':['ALL'],'days':30}"), "key"));
        secrets.add(admin.desk().cookies().replaceFirst("(?s).*?=([^;]{16,}).*", "$1"));
    }

    private static String invite(BrowserClient admin, String login, String role) {
        JsonObject invitation =
                admin.post("people/invitations", "{'login':'%s','name':'Colleague','roles':['%s']}", login, role);
        return "/console/join.xhtml#" + text(invitation, "token");
    }

    private void sellAnItem(BrowserClient admin) {
        admin.record("fields", "{'id':'cost','target':'PRODUCT','type':'TEXT','label':'Purchase cost','shown':false}");
        admin.record(
                "products", "{'gtin':'%s','name':'Mountain tea','attributes':{'x.cost':'%s'}}", GTIN, PURCHASE_COST);
        String product =
                text(admin.get("/api/v1/products").getAsJsonArray().get(0).getAsJsonObject(), "id");
        batch = text(admin.record("batches", "{'product':'%s','count':2}", product), "batch");
        String approval = text(admin.post("batches/" + batch + "/exports", "{'format':'csv'}"), "approval");
        String job;
        try (Desk second = Desk.signIn(site, browser, SECOND_ADMIN, FirstDayWalk.PASSWORD)) {
            job = text(
                    new BrowserClient(second).record("approvals/" + approval + "/decisions", "{'approve':true}"),
                    "outcome");
        }
        String download = text(admin.post("exports/" + job.replace("job:", "") + "/links", "{}"), "href");
        secrets.add(download.replaceFirst(".*/", ""));
        String[] first = admin.fetch(download).body().lines().toList().get(1).split(",", -1);
        code = first[2];
        assertThat(first[4]).as("the hidden code").hasSizeGreaterThan(12);
        secrets.addAll(List.of(code, first[4]));
        links.put("cap", "/h/" + code + first[4]);
        admin.record("releases", "{'batch':'%s','first':0,'last':1}", batch);
        admin.record("sales", "{'codes':['%s'],'region':'DE-HH'}", code);
        keep(
                "report",
                text(
                        admin.post("items/" + GTIN + "/" + code + "/reports", "{'kind':'COPIED','shop':'Kiosk'}"),
                        "status"));
    }

    private void plantPartnersLinks(BrowserClient admin) {
        String dealer =
                text(admin.record("tiers", "{'name':'Dealer','preset':'DISTRIBUTOR','places':['DE']}"), "party");
        admin.record("shipments", "{'batch':'%s','first':1,'last':1,'to':'%s'}", batch, dealer);
        String transport = firstId(admin.post("transports", "{'to':'%s','trackingNumber':'TR-1'}", dealer));
        keep("driver", text(admin.post("transports/" + transport + "/links", "{}"), "url"));

        String supplier =
                text(admin.record("tiers", "{'name':'Foundry','preset':'SUPPLIER','places':['DE']}"), "party");
        String part = firstId(admin.record("internal-products", "{'name':'Tin'}"));
        admin.record("parts/" + part, "{'tracing':'PIECE'}");
        admin.record("allotments", "{'party':'%s','product':'%s','codes':10}", supplier, part);
        JsonObject order = admin.post(
                "part-orders",
                "{'party':'%s','product':'%s','number':'PO-1','pieces':5,'due':'%s'}",
                supplier,
                part,
                LocalDate.now(ZoneOffset.UTC).plusDays(9));
        keep("order", text(admin.post("part-orders/" + text(order, "id") + "/links", "{}"), "url"));
    }

    private void join(String link, String login) {
        new FirstDayWalk(site, browser).join(link, login);
        keep("used by " + login, link);
    }

    private void keep(String kind, String link) {
        assertThat(link).as(kind).containsPattern("#.*[\\w-]{20}$");
        links.put(kind, link.replace(site.url(), ""));
        secrets.add(link.replaceFirst(".*[#/]", ""));
    }

    private static String firstId(JsonObject answer) {
        return answer.getAsJsonArray("ids").get(0).getAsString();
    }

    private static String text(JsonObject answer, String field) {
        return answer.get(field).getAsString();
    }
}
