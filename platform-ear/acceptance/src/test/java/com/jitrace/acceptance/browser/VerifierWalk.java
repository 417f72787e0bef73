package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.FreshBrand;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** The served verifier passes the golden vectors in a browser, and is the file that the page names. */
record VerifierWalk(FreshBrand site) {
    private static final String HARNESS = """
            <!DOCTYPE html><title>vectors</title><script type="module">
            import * as verifier from '/static/verifier.js';
            import {run} from '/harness/vectors.js';
            import {proofs} from '/harness/proofs.js';
            const fallback = () => { window.fallbacks = (window.fallbacks || 0) + 1; return import('/static/noble-ed25519.js'); };
            const all = async () => {
              const files = await (await fetch('/harness/files.json')).json(), counts = await run(verifier, files, fallback);
              return {counts, fallbacks: window.fallbacks || 0, proofs: window.fallbacks ? 0 : await proofs(verifier)};
            };
            all().then(outcome => { window.outcome = outcome; }, e => { window.outcome = {wrong: String(e)}; });
            </script>
            """;
    private static final int GZIPPED_BYTES_MAX = 8 * 1024;

    void everyGoldenVectorPassesInTheBrowser() throws IOException {
        for (String script : List.of("", ProofWalk.NO_ED25519)) {
            JsonObject outcome = vectors(script);
            assertThat(outcome.has("wrong")).as(outcome.toString()).isFalse();
            JsonObject counts = outcome.getAsJsonObject("counts");
            int sum = counts.asMap().values().stream()
                    .mapToInt(JsonElement::getAsInt)
                    .sum();
            int fallbacks = outcome.get("fallbacks").getAsInt();
            System.out.println("proof: golden vectors in the browser: "
                    + vectorFiles().size() + " files, " + sum
                    + " checks of " + counts.size() + " kinds, all hold; signatures by the fallback: " + fallbacks
                    + "; proofs of a chain made there, sound and spoiled, judged as they must be: "
                    + outcome.get("proofs").getAsInt());
            assertThat(sum).isGreaterThan(350);
            assertThat(fallbacks > 0).isEqualTo(!script.isEmpty());
        }
    }

    void theFileForDownloadIsTheOneThatRunsAndItsHashIsShown() throws Exception {
        // HTTP/1.1, because the end of a long answer can be missing after Java's client has switched to HTTP/2
        byte[] plain = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .send(
                        HttpRequest.newBuilder(URI.create(site.url() + "/static/verifier.js"))
                                .build(),
                        BodyHandlers.ofByteArray())
                .body();
        ByteArrayOutputStream gzipped = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(gzipped)) {
            out.write(plain);
        }
        assertThat(gzipped.size()).isLessThanOrEqualTo(GZIPPED_BYTES_MAX);
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(plain);
        String page = read(site.item("SOLD"));
        assertThat(page)
                .contains("data-testid=\"verifier-hash\">" + HexFormat.of().formatHex(hash) + "<")
                .contains("data-verifier=\"sha256-" + Base64.getEncoder().encodeToString(hash) + "\"")
                .contains("href=\"/static/verifier.js\" download=\"jitrace-verifier.mjs\"");
        String genesis = JsonParser.parseString(read(site.url() + "/chain/validators"))
                .getAsJsonObject()
                .get("chainId")
                .getAsString();
        assertThat(page).contains("data-testid=\"genesis\">" + genesis + "<").doesNotContain("<script>");
        System.out.println("proof: the verifier as served: " + gzipped.size() + " bytes gzipped, " + plain.length
                + " plain, SHA-256 " + HexFormat.of().formatHex(hash));
    }

    private String read(String address) throws IOException {
        return site.send(HttpRequest.newBuilder(URI.create(address))).body();
    }

    private JsonObject vectors(String script) throws IOException {
        try (BrowserContext context = site.newContext(site.browser())) {
            if (!script.isEmpty()) {
                context.addInitScript(script);
            }
            Page page = context.newPage();
            JsonObject files = new JsonObject();
            for (Path file : vectorFiles()) {
                String name = file.getFileName().toString().replace(".json", "");
                files.add(name, JsonParser.parseString(Files.readString(file)));
            }
            page.route("**/harness/", route -> answer(route, "text/html", HARNESS));
            for (String module : List.of("vectors.js", "proofs.js")) {
                String source = Files.readString(Path.of("src/test/resources", module));
                page.route("**/harness/" + module, route -> answer(route, "text/javascript", source));
            }
            page.route("**/harness/files.json", route -> answer(route, "application/json", files.toString()));
            page.navigate(site.url() + "/harness/");
            page.waitForFunction("() => window.outcome");
            return JsonParser.parseString(String.valueOf(page.evaluate("() => JSON.stringify(window.outcome)")))
                    .getAsJsonObject();
        }
    }

    private static List<Path> vectorFiles() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../../docs/spec/vectors"))) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .toList();
        }
    }

    private static void answer(Route route, String type, String body) {
        route.fulfill(new Route.FulfillOptions()
                .setContentType(type + "; charset=utf-8")
                .setBody(body));
    }
}
