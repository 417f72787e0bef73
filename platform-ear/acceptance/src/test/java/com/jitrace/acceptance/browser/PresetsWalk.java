package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.go;
import static com.jitrace.acceptance.browser.DeskSteps.row;
import static com.jitrace.acceptance.browser.DeskSteps.until;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;

/**
 * A day of each kind of partner, on pages only. A supplier's cells go through a distributor of parts to an assembler, whose batteries go to a
 * contract manufacturer and a workshop. After a recall, the workshop replaces the battery of a sold bike.
 */
final class PresetsWalk implements AutoCloseable {
    private static final String BRAND = "Helan Estate";
    private static final String REGION = "DE-HH";

    private final PublicSite site;
    private final Browser browser;
    private final List<Desk> desks = new ArrayList<>();
    private final List<String> forbidden = new ArrayList<>();
    private final Desk brand;
    private final Desk approver;

    PresetsWalk(PublicSite site, Browser browser) throws IOException {
        this.site = site;
        this.browser = browser;
        Newcomer applicant = new Newcomer(site, browser);
        applicant.applies();
        applicant.provesTheDomain();
        new Operators(join(site.operatorLink("op1"), "op1"), join(site.operatorLink("op2"), "op2")).admit(BRAND, 2_000);
        desks.forEach(PresetsWalk::leave);
        applicant.opensTheAccount();
        try (Winery winery = new Winery(site, browser)) {
            winery.invitesAColleague();
        }
        brand = signIn("mei@helan");
        approver = leave(signIn("wei@helan"));
    }

    void walk() throws IOException {
        Desk cellMaker = add("Cellmaker", "SUPPLIER");
        Desk dealer = add("Partsdealer", "PARTS_DISTRIBUTOR");
        Desk assembler = add("Packbuilder", "ASSEMBLER");
        Desk works = add("Bikeworks", "CONTRACT_MANUFACTURER");
        Desk workshop = add("Garage", "WORKSHOP");
        prepare();

        makeParts(cellMaker, "Cell");
        cellMaker.open("home").untilFinal("submission");
        leave(shipParts(cellMaker, 1, 2, "Partsdealer"));
        leave(shipAll(receiveAll(dealer), "Packbuilder"));
        List<String> batteries = makeParts(receiveAll(assembler), "Battery");
        until(assembler.open("home"), "[data-testid=happening]", "Produced");
        for (String battery : batteries) {
            assembler
                    .open("assemble")
                    .fill("item", battery)
                    .fill("counted", "Cell-7 1")
                    .click("assemble")
                    .isTold("1 part");
        }
        settled(assembler);
        leave(shipParts(shipParts(assembler, 1, 1, "Bikeworks"), 2, 2, "Garage"));

        String bike = manufacture(receiveAll(works), batteries.getFirst());
        sellAndRecall(bike, batteries.getFirst());
        repair(receiveAll(workshop), bike, batteries);
        partAndMeetAgain(workshop);
        assertThat(forbidden).as("pages that were not allowed").isEmpty();
    }

    private Desk add(String name, String preset) {
        String login = name.toLowerCase(Locale.ROOT) + "@presets";
        go(brand, "partners")
                .fill("name", name)
                .fill("login", login)
                .choose("kind", preset)
                .fill("places", "*")
                .click("admit");
        return leave(join(brand.page().getByTestId("link").innerText(), login));
    }

    private void prepare() {
        Map.of("Bike", "06921234500019", "Battery", "06921234500026", "Cell", "06921234500033")
                .forEach((name, gtin) -> go(brand, "product")
                        .fill("product-gtin", gtin)
                        .fill("product-name", name)
                        .click("save-product")
                        .isTold("being recorded"));
        settled(brand);
        specify("Cell", "LOT", "Cellmaker", "Battery");
        specify("Battery", "PIECE", "Packbuilder", "Bike");
        letShip("Cellmaker", "Partsdealer");
        letShip("Partsdealer", "Packbuilder");
        letShip("Packbuilder", "Bikeworks", "Garage");
        brand.click(row(brand, "Bikeworks").getByTestId("to-partner"))
                .click("share")
                .isTold("can now approve")
                .shown("presets-partners");
        approve();
        choose(go(brand, "codes"), "product", "Bike")
                .fill("count", "3")
                .click("order")
                .untilFinal("batch-state");
        brand.openOrder(brand.page().getByTestId("batch").first().innerText())
                .click("to-print")
                .choose("format", "CSV")
                .chooseLabel("printer", "Bikeworks")
                .click("order-print")
                .isTold("waits for approval");
        approve();
        leave(brand);
    }

    private void specify(String part, String tracing, String supplier, String whole) {
        String wholeId = option(go(brand, "parts"), "part-product", whole);
        choose(brand, "part-product", part)
                .choose("part-tracing", tracing)
                .fill("part-characteristics", "voltage; 3,60; -0,10; +0,10; V")
                .click("part-save");
        choose(brand, "allot-part", part)
                .chooseLabel("allot-party", supplier)
                .fill("allot-codes", "2")
                .click("allot")
                .isTold("may draw");
        choose(go(brand, "bill?product=" + wholeId), "bill-part", part)
                .fill("bill-quantity", "1")
                .choose("bill-tracing", tracing)
                .click("bill-save");
    }

    private void letShip(String from, String... to) {
        go(brand, "partners").chooseLabel("viewer", from);
        Stream.of(to)
                .forEach(
                        name -> brand.click(brand.page().locator("#dialog-sees").getByLabel(name)));
        brand.click("show-partners").isTold("Saved.");
    }

    private static List<String> makeParts(Desk supplier, String part) {
        choose(supplier.open("supplies"), "draw-offer", part)
                .fill("draw-count", "2")
                .click("draw")
                .page()
                .mouse()
                .move(0, 0);
        // without a reload
        supplier.page().locator("[data-testid=draw-state].final").waitFor();
        List<String> codes = supplier.click("to-list")
                .download("fetch")
                .lines()
                .skip(1)
                .map(line -> line.split(",", -1)[2])
                .toList();
        String rows = codes.stream()
                .map(code -> code + ",S" + codes.indexOf(code) + "," + part + "-7,3.60\n")
                .collect(Collectors.joining());
        supplier.open("partrecords")
                .upload("file", "parts.csv", "code,serial,lot,voltage [V]\n" + rows)
                .click("records-check")
                .fill("fgoods-region", REGION)
                .click("import-commit");
        until(supplier, "[data-testid=import-receipt]", "Done: 2 records");
        return codes;
    }

    private static Desk shipParts(Desk supplier, int first, int last, String to) {
        return supplier.open("supplies")
                .fill("ship-first", String.valueOf(first))
                .fill("ship-last", String.valueOf(last))
                .chooseLabel("ship-to", to)
                .click("ship")
                .isTold("recorded as shipped");
    }

    /** Returns the code of the bike that has the battery. */
    private String manufacture(Desk works, String battery) throws IOException {
        works.open("printing").click("to-print-order");
        List<String> bikes = codesIn(works.page().waitForDownload(() -> works.click("download")));
        works.fill("printed", "3")
                .click("send-report")
                .isTold("The report is saved")
                .fill("first", "3")
                .click("release")
                .isTold("1 item is being released");
        works.open("goods")
                .fill("codes", bikes.getFirst())
                .fill("release-lot", "W-1")
                .fill("release-expires", "2039-03-31")
                .shown("presets-release")
                .click("release")
                .isTold("being released")
                .untilFinal("submission");
        works.open("assemble")
                .fill("item", bikes.getFirst())
                .fill("parts", battery)
                .click("assemble")
                .isTold("1 part");
        works.open("pack")
                .fill("each", "1")
                .fill("lot", "W-2")
                .click("numbered")
                .click("start")
                .fill("scan", bikes.get(1))
                .page()
                .keyboard()
                .press("Enter");
        assertThat(works.page().getByTestId("closed")).containsText("69212345");
        works.shown("presets-line").click("finish").isTold("Packing is finished");
        leave(shipAll(works, BRAND));
        return bikes.getFirst();
    }

    private static List<String> codesIn(Download archive) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive.path()))) {
            zip.getNextEntry();
            return Pattern.compile("/21/(\\w{20})")
                    .matcher(new String(zip.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .map(found -> found.group(1))
                    .distinct()
                    .toList();
        }
    }

    private void sellAndRecall(String bike, String battery) {
        receiveAll(brand)
                .fill("codes", bike)
                .fill("goods-region", REGION)
                .click("sell")
                .isTold("recorded as sold")
                .untilFinal("submission");
        assertThat(row(brand.open("lots"), "W-1")).containsText("2039");
        brand.open("recalls")
                .fill("contents-of", battery)
                .fill("contents-reason", "The battery can overheat")
                .fill("contents-remedy", "Have it replaced")
                .fill("contents-confirmation", battery)
                .click("contents-recall")
                .isTold("Another administrator");
        approve();
        settled(brand);
    }

    private void repair(Desk workshop, String bike, List<String> batteries) {
        Locator book = workshop.open("service")
                .fill("code", bike)
                .click("open-book")
                .page()
                .getByTestId("book");
        assertThat(book.getByRole(AriaRole.ALERT)).isVisible();
        workshop.fill("old-part", batteries.getFirst())
                .fill("new-part", batteries.getLast())
                .shown("presets-replace")
                .click("replace")
                .isTold("ends this item’s recall");
        shipAll(receiveAll(workshop), BRAND);
        go(workshop, "service?code=" + bike).shown("presets-repaired");
        assertThat(book).containsText("Battery: ");
        assertThat(book.getByRole(AriaRole.ALERT)).hasCount(0);
        assertThat(brand.open("recalls").click("to-progress").page().getByTestId("recall-repaired"))
                .containsText("1");
    }

    private void partAndMeetAgain(Desk workshop) {
        settled(workshop)
                .open("brands")
                .click("to-leave")
                .fill("typed", BRAND)
                .click("leave")
                .isTold("has ended");
        assertThat(row(brand.open("partners"), "Garage")).containsText("ended");
        brand.chooseLabel("partner", "Garage")
                .choose("preset", "WORKSHOP")
                .click("authorise")
                .isTold("being recorded");
        workshop.follow("Answer the offer")
                .shown("presets-offer")
                .click("accept")
                .isTold("is active");
        workshop.click("to-apply")
                .fill("legal", "Garage Ltd")
                .fill("display", "Garage")
                .fill("domain", "garage.example")
                .fill("prefixes", "4012345")
                .shown("presets-apply")
                .click("apply")
                .isTold("Keep the address");
        brand.open("partners")
                .click(brand.page().getByLabel("End the partnership: Partsdealer"))
                .fill("typed", "Partsdealer")
                .click("end");
        assertThat(row(brand, "Partsdealer")).containsText("ended");
    }

    private static Desk receiveAll(Desk desk) {
        until(desk.open("incoming"), "[data-testid=row]", "");
        return settled(tickAll(desk).click("rows-receive").isTold("recorded as received"));
    }

    private static Desk shipAll(Desk desk, String to) {
        return tickAll(go(settled(desk), "goods"))
                .chooseLabel("rows-to", to)
                .click("rows-ship")
                .isTold("recorded as shipped");
    }

    private static Desk tickAll(Desk desk) {
        desk.page().getByTestId("row").all().forEach(Locator::check);
        return desk;
    }

    private static Desk settled(Desk desk) {
        return go(desk, "goods").untilFinal("submission");
    }

    private void approve() {
        leave(go(approver, "tasks").click("approve").isTold("Approved"));
    }

    private static Desk choose(Desk desk, String list, String words) {
        return desk.choose(list, option(desk, list, words));
    }

    private static String option(Desk desk, String list, String words) {
        Locator field = desk.inSight(desk.page().getByTestId(list));
        if (field.getAttribute("role") == null) {
            return field.locator("option:has-text('" + words + "')").getAttribute("value");
        }
        String value = desk.suggestion(field, words).getAttribute("data-item-value");
        field.clear();
        return value;
    }

    /** To a page that does not ask for changes every second. */
    private static Desk leave(Desk desk) {
        return go(desk, "account");
    }

    private Desk join(String link, String login) {
        new FirstDayWalk(site, browser).join(link, login);
        return signIn(login);
    }

    private Desk signIn(String login) {
        Desk desk = Desk.signIn(site, browser, login, FirstDayWalk.PASSWORD);
        desk.page().onResponse(answer -> {
            if (answer.status() == 403) {
                forbidden.add(login + " " + answer.url());
            }
        });
        desks.add(desk);
        return desk;
    }

    @Override
    public void close() {
        desks.forEach(Desk::close);
    }
}
