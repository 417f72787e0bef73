package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Running;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.proof.ExportedSiteVerifier;
import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A stranger checks an item with one file. The brand exports its site, and plain nginx answers for its codes. */
record ExportedSiteWalk(FreshBrand site, Path folder) {
    private static final int MORE_CODES = TestSize.of("site.codes", 10_000, 10);
    private static final String CHECKER = "jitrace-checker.mjs";
    private static final String JAVA_CHECKER = "jitrace-checker.jar";

    void walk(Desk admin) throws IOException {
        String chain = downloadCheckers();
        OrganisationClient brand = new OrganisationClient(site, site.apiKey("brand-admin"));
        String packed = addGoods(brand);
        export(admin);
        saveWhatStrangersHold(admin, chain, packed);
        try (BothCheckers checkers = new BothCheckers(folder)) {
            strangerChecks(checkers, chain);
        }
        // for shows/exported-site, which runs when this installation is gone
        Path kept = Files.createDirectories(Running.root().resolve("platform-ear/acceptance/target/exported-site"));
        for (String name : List.of("export.zip", "chain.txt")) {
            Files.copy(folder.resolve(name), kept.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        siteAnswers(chain);
        new ChangedFilesWalk(folder, passportFields(admin)).walk();
    }

    /** The fields that the saved answers have beyond those of the REST API, whose answers have no passport. */
    private Set<String> passportFields(Desk admin) throws IOException {
        Set<String> saved = new HashSet<>();
        Set<String> ofVerdicts = new HashSet<>();
        try (Stream<Path> files = Files.list(folder.resolve("answers"))) {
            for (Path file : files.toList()) {
                JsonObject answer =
                        JsonParser.parseString(Files.readString(file)).getAsJsonObject();
                if (answer.has("gtin")) {
                    String item = answer.get("gtin").getAsString() + "/"
                            + answer.get("code").getAsString();
                    String verdict = admin.page()
                            .request()
                            .get(site.url() + "/api/v1/items/" + item)
                            .text();
                    saved.addAll(answer.keySet());
                    ofVerdicts.addAll(
                            JsonParser.parseString(verdict).getAsJsonObject().keySet());
                }
            }
        }
        saved.removeAll(ofVerdicts);
        assertThat(saved).contains("hasBatteryMass").doesNotContain("state", "proof", "journey", "sale");
        return saved;
    }

    private void siteAnswers(String chain) throws IOException {
        int port = Nginx.freePort();
        String origin = "http://127.0.0.1:" + port;
        Files.writeString(
                Files.createDirectories(folder.resolve("export/site/.well-known"))
                        .resolve("jitrace-chain.txt"),
                chain + "\n");
        String server = Nginx.sample(
                "docs/protect/checking.md",
                Map.of(
                        "listen 80",
                        "listen 127.0.0.1:" + port,
                        "/var/www/site",
                        folder.resolve("export/site").toString()));
        try (Nginx nginx = Nginx.start(folder, port, server);
                BrowserContext phone = site.browser()
                        .newContext(new Browser.NewContextOptions()
                                .setViewportSize(360, 760)
                                .setLocale("en"))) {
            System.out.print(check(0, "export.zip", "--from", origin, "--chain", chain, "--chain", origin));
            assertThat(checkInJava("export.zip", "--from", origin, "--chain", origin))
                    .contains("codes with their records on the site, 2 passports");
            assertThat(check(0, origin + path("SOLD"), "--chain", chain)).contains(" is sold");
            assertThat(check(1, "export", "--chain", "0".repeat(64), "--chain", origin))
                    .contains("different chains");
            Page page = phone.newPage();
            List<String> requests = new ArrayList<>();
            page.onRequest(request -> requests.add(request.url()));
            consumerReads(page, origin);
            aLostScriptIsNoWrongProof(phone.newPage(), origin);
            aHiddenSaleIsNoticed(page, origin, chain);
            aChangedPassportIsNoticed(page, origin);
            assertThat(requests).as("the operator is not asked").isNotEmpty().allMatch(url -> url.startsWith(origin));
        }
    }

    private String downloadCheckers() throws IOException {
        try (Desk stranger = Desk.stranger(site, path("SOLD"))) {
            assertThat(stranger.page().getByTestId("who-signs")).containsText("One validator");
            stranger.page().locator("#check > summary").click();
            stranger.click("to-trust").shown("trust");
            assertThat(stranger.page().getByTestId("licences")).containsText(site.brandName());
            for (String name : List.of(CHECKER, JAVA_CHECKER)) {
                byte[] checker = stranger.page()
                        .request()
                        .get(site.url() + "/trust/" + name)
                        .body();
                assertThat(stranger.page().getByTestId(name.equals(CHECKER) ? "checker-hash" : "java-checker-hash"))
                        .hasText(Hash.over(checker).hex());
                Files.write(folder.resolve(name), checker);
            }
            return stranger.page().getByTestId("genesis").innerText();
        }
    }

    private void saveWhatStrangersHold(Desk admin, String chain, String packed) throws IOException {
        Files.writeString(folder.resolve("chain.txt"), chain);
        List<String> codes = new ArrayList<>(Stream.of("OPEN", "SOLD", "RECALLED", "CANCELLED", "UNKNOWN")
                .map(this::code)
                .toList());
        codes.add(Files.readAllLines(folder.resolve("export/codes/" + packed + ".csv"))
                .get(1)
                .split(",", -1)[2]);
        Path answers = Files.createDirectories(folder.resolve("answers"));
        for (String code : codes) {
            Files.write(
                    answers.resolve(code + ".json"),
                    admin.page()
                            .request()
                            .get(site.url() + "/c/" + code + "?format=json")
                            .body());
        }
        Files.write(
                folder.resolve("dossier.zip"),
                admin.page()
                        .request()
                        .get(site.url() + "/api/v1/trace/pack?of=" + code("SOLD"))
                        .body());
        checkInJava(site.url(), "--chain", chain, "--mirror", "mirror");
    }

    private void strangerChecks(BothCheckers checkers, String chain) throws IOException {
        String answer = folder.resolve("answers/" + code("SOLD") + ".json").toString();
        String trusted = folder.resolve("mirror/chain/checkpoint").toString();
        expect(checkers, 0, "size \\d+, root \\S{44}, signed by 1 of 1: v1", site.item("SOLD"), "--chain", chain);
        expect(checkers, 1, "not proved: genesis", site.item("SOLD"), "--chain", "0".repeat(64));
        expect(
                checkers,
                0,
                "(?s)issued by .* for .*warning: The brand has recalled.*not checked: The proof does not cover the lot.*passport fields",
                site.item("RECALLED"),
                "--chain",
                chain);
        expect(checkers, 2, "Add --from", answer, "--chain", chain);
        expect(checkers, 0, " is sold", answer, "--chain", chain, "--from", site.url());
        expect(checkers, 0, "the signed log adds", site.url(), "--chain", chain, "--since", trusted);
        expect(
                checkers,
                1,
                "two histories",
                site.url(),
                "--chain",
                chain,
                "--since",
                Files.readAllLines(Path.of(trusted)).get(1) + ":" + "A".repeat(43) + "=");
    }

    private static void expect(BothCheckers checkers, int exitCode, String pattern, String... arguments)
            throws IOException {
        for (OfflineVerifier.Checked checked : checkers.check(List.of(arguments))) {
            assertThat(checked.said()).containsPattern(pattern);
            assertThat(checked.exit()).isEqualTo(exitCode);
        }
    }

    /** Returns a batch whose items were shipped in a case. */
    private String addGoods(OrganisationClient brand) {
        String product = Makers.row(brand.get("/api/v1/products"), "gtin", "0" + site.gtin(2))
                .get("id")
                .getAsString();
        brand.post("/api/v1/batches", "{\"product\":\"" + product + "\",\"count\":" + MORE_CODES + "}");
        for (String gtin : List.of(site.gtin(2), site.gtin(3))) {
            brand.post(
                    "/api/v1/passports",
                    "{\"subject\":\"" + gtin + "\",\"values\":{\"category\":\"LMTBattery\",\"mass\":\"7.5\"}}");
        }
        String ref = brand.post("/api/v1/batches", "{\"product\":\"" + product + "\",\"count\":4}")
                .get("batch")
                .getAsString();
        brand.settle();
        String range = "{\"batch\":\"" + ref + "\",\"first\":0,\"last\":3";
        brand.post("/api/v1/releases", range + ",\"region\":\"FR-GES\"}");
        brand.settle();
        String unit = brand.post("/api/v1/packings", range + "}").get("unit").getAsString();
        brand.settle();
        brand.post(
                "/api/v1/shipments",
                "{\"unit\":\"" + unit + "\",\"to\":\"" + site.brand().party(site.partner()) + "\"}");
        brand.settle();
        return ref;
    }

    private void export(Desk admin) throws IOException {
        admin.open("team").click("to-leaving").click("export-site").isTold("second administrator");
        try (Desk second = Desk.signIn(site, "brand-admin-2")) {
            second.open("tasks")
                    .click(second.page().getByLabel(Pattern.compile("^Approve.*all data")))
                    .isTold("Approved");
        }
        admin.page().mouse().move(0, 0);
        Locator fetch = admin.page().getByTestId("fetch-all");
        assertThat(fetch).isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(120_000 + 50.0 * MORE_CODES));
        Path zip = folder.resolve("export.zip");
        admin.page().waitForDownload(fetch::click).saveAs(zip);
        try (FileSystem packed = FileSystems.newFileSystem(zip);
                Stream<Path> files = Files.walk(packed.getPath("/"))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve("export" + file));
            }
        }
    }

    private void consumerReads(Page page, String origin) {
        page.navigate(origin + path("OPEN"));
        assertThat(page.locator(".verdict.blue")).containsText(site.brandName() + " issued this code");
        assertThat(page.locator("main").innerText()).contains("3.9").doesNotContain("LiFePO4");
        assertThat(Accessibility.violations(page)).isEmpty();
        Desk.shoot(page, "exported-site");
        page.navigate(origin + path("RECALLED") + "?lang=zh-CN");
        assertThat(page.locator(".verdict.red")).containsText("召回");
        page.navigate(origin + path("UNKNOWN"));
        assertThat(page.locator(".verdict.red")).containsText("no record");
        page.navigate(origin + "/passport/01/" + site.gtin(3));
        assertThat(page.locator("main")).containsText("7.5");
    }

    private void aLostScriptIsNoWrongProof(Page page, String origin) {
        page.addInitScript(ProofWalk.NO_ED25519);
        page.route("**/noble-ed25519.js", Route::abort);
        page.navigate(origin + path("OPEN"));
        assertThat(page.locator(".verdict")).containsText("could not be loaded");
        page.unrouteAll();
        page.reload();
        assertThat(page.locator(".verdict.blue")).containsText("issued this code");
    }

    private void aHiddenSaleIsNoticed(Page page, String origin, String chain) throws IOException {
        String code = code("SOLD");
        Path file = folder.resolve("export/site" + ExportedSiteVerifier.path(code));
        String record = Files.readString(file);
        assertThat(record).doesNotContain(code);
        String salt = Phone.json(record)
                .getAsJsonObject("answer")
                .getAsJsonObject("proof")
                .get("salt")
                .getAsString();
        assertThat(Files.readAllLines(folder.resolve("export/codes/" + code.substring(0, 5) + ".salts")))
                .contains(salt);

        Files.writeString(file, record.replace("\"SOLD\"", "\"OPEN\"").replace("\"sold\"", "\"released\""));
        page.navigate(origin + "/?code=" + code);
        assertThat(page.locator(".verdict.red")).containsText("does not match its proof");
        assertThat(check(1, origin + path("SOLD"), "--chain", chain)).contains("not proved: state");
        Files.writeString(file, record);
    }

    private void aChangedPassportIsNoticed(Page page, String origin) throws IOException {
        Path file = folder.resolve("export/site" + ExportedSiteVerifier.path("0" + site.gtin(2) + "/"));
        Files.writeString(file, Files.readString(file).replace("7.5", "17.5"));
        page.navigate(origin + "/passport/01/" + site.gtin(2));
        assertThat(page.locator(".verdict.red")).containsText("does not match its proof");
    }

    private String code(String state) {
        return path(state).replaceFirst(".*/", "");
    }

    private String checkInJava(String... arguments) throws IOException {
        OfflineVerifier.Checked checked = new OfflineVerifier(folder).jar(JAVA_CHECKER, arguments);
        assertThat(checked.exit()).as(checked.said()).isZero();
        return checked.said();
    }

    private String path(String state) {
        return URI.create(site.item(state)).getPath();
    }

    private String check(int exitCode, String... arguments) throws IOException {
        OfflineVerifier.Checked checked = new OfflineVerifier(folder)
                .node(Stream.concat(Stream.of(CHECKER), Stream.of(arguments)).toArray(String[]::new));
        assertThat(checked.exit()).as(checked.said()).isEqualTo(exitCode);
        return checked.said();
    }
}
