package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.jitrace.acceptance.DemoSite;
import com.jitrace.acceptance.Running;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Under the default settings a stranger reads no sale, while a consumer and an auditor can still check. */
@Tag("deep-installation")
class ClosedChainIT {
    private static DemoSite site;
    private static OrganisationClient stranger;

    @BeforeAll
    static void start() throws IOException {
        site = DemoSite.open("closed", Map.of());
        stranger = new OrganisationClient(site, "");
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    private static String path(String state) {
        return URI.create(site.item(state)).getPath();
    }

    private static JsonObject proof(String state) {
        return stranger.get(path(state) + "?format=json").getAsJsonObject().getAsJsonObject("proof");
    }

    private static List<String> sales(JsonObject proof) {
        return proof.getAsJsonArray("entries").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(entry -> entry.get("leaf").getAsString().contains("\"t\":\"sell\""))
                .map(entry -> entry.get("index").getAsString())
                .toList();
    }

    @Test
    void aSaleIsReadOnlyWithTheItemsCode() {
        JsonObject sold = proof("SOLD");
        for (String path : List.of(
                "blocks?from=1",
                "blocks/2",
                "tile/entries/000.p/9",
                "entries/" + sales(sold).getFirst(),
                "state/item/" + sold.get("item").getAsString())) {
            assertThat(stranger.call("GET", "/chain/" + path, "application/json", "")
                            .statusCode())
                    .as(path)
                    .isEqualTo(403);
        }
        assertThat(sales(proof("OPEN"))).as("in the proof of another item").isEmpty();
        assertThat(stranger.call("GET", "/chain/tile/0/000.p/9", "application/json", "")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void theBrowserChecksAnItemAndTheApplicationFormSaysWhoReads() {
        try (Playwright playwright = Playwright.create();
                Browser browser = ChromiumFinder.launch(playwright);
                Desk consumer = Desk.stranger(site, browser, path("SOLD"))) {
            consumer.page().getByTestId("check-open").click();
            assertThat(consumer.page().locator("#check-result[data-result]").getAttribute("data-result"))
                    .isEqualTo("ok");
            Desk.shoot(consumer.page(), "closed-chain-check");
            consumer.page().navigate(site.url() + "/console/apply.xhtml");
            assertThat(consumer.page().getByTestId("chain-readers").innerText()).startsWith("The validators");
            consumer.shown("closed-chain-application");
        }
    }

    @Test
    void anAuditorVerifiesUntilDismissed() throws Exception {
        String home = site.home().toString();
        assertThat(chainJar(0, "", "verify", "--public", site.url())).contains("sound: ", "not checked: the entries");
        String token = chainJar(0, "", "auditors", home, "admit", "customs", "30");
        assertThat(chainJar(0, token, "verify", site.url())).contains("sound: ");
        chainJar(0, "", "auditors", home, "dismiss", "customs");
        assertThat(chainJar(3, token, "verify", site.url())).contains("JITRACE_CHAIN_TOKENS");
    }

    private static String chainJar(int exitCode, String token, String... words)
            throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-jar",
                Running.root().resolve("chain-ejb/target/chain.jar").toString());
        command.command().addAll(List.of(words));
        command.environment().put("JITRACE_CHAIN_TOKENS", site.url() + "=" + token);
        Process process = command.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(process.waitFor()).as(said).isEqualTo(exitCode);
        return said;
    }
}
