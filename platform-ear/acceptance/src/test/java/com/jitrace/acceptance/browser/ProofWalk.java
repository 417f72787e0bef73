package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.browser.ProofTab.Said;
import com.microsoft.playwright.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The browser checks a verdict's proof: true answers pass, altered ones fail. */
record ProofWalk(FreshBrand site, ProofTab tab) {
    static final String NO_ED25519 = """
            const own = crypto.subtle.importKey.bind(crypto.subtle);
            crypto.subtle.importKey = (form, key, algorithm, ...rest) => algorithm === 'Ed25519' || algorithm.name === 'Ed25519'
              ? Promise.reject(new DOMException('Unrecognized name.', 'NotSupportedError')) : own(form, key, algorithm, ...rest);
            """;

    private static final List<String> STATES = List.of(
            "NOT_RELEASED",
            "OPEN",
            "MATCH",
            "MISMATCH",
            "SOLD",
            "RECALLED",
            "CANCELLED",
            "REPEATED",
            "UNKNOWN",
            "MISTYPED");

    void whatIsTrueFitsInEveryState() {
        for (String state : STATES) {
            Said said = tab.check(site.item(state), "");
            assertThat(said.all()).as(state + " " + said).isEqualTo("ok");
        }
        assertThat(tab.check(site.item("UNKNOWN"), "").steps()).containsEntry("absent", "ok");
        assertThat(tab.check(site.item("SOLD"), "").steps().keySet())
                .contains(
                        "code", "brand", "state", "journey", "entries", "places", "sheet", "shown", "block", "signed");
        assertThat(tab.check(site.item("SOLD") + "?lang=zh-CN", "").words()).contains("证明相符", "流通记录完整", "没有遗漏");
    }

    /** At any hour, one of these two regions has another day than UTC. */
    void aStepWithTheDayOfItsPlaceFits() {
        OrganisationClient brand = new OrganisationClient(site, site.apiKey("brand-admin"));
        String code = Makers.codes(site, brand, ordered(brand, 1)).getFirst()[2];
        brand.post(
                "/api/v1/releases", "{\"codes\":[\"%s\"],\"region\":\"US-HI\",\"city\":\"Honolulu\"}".formatted(code));
        brand.settle();
        brand.post("/api/v1/sales", "{\"codes\":[\"%s\"],\"region\":\"KI-L\",\"city\":\"Tabwakea\"}".formatted(code));
        brand.settle();

        Said said = tab.check(site.item("OPEN").replaceFirst("/21/.*", "/21/" + code), "");

        assertThat(said.all()).as(said.toString()).isEqualTo("ok");
    }

    void anAnswerThatWasAlteredOnTheWayDoesNotMatch() {
        String sold = site.item("SOLD");
        assertThat(tab.check(sold, "").all()).as("the answer as it is").isEqualTo("ok");
        Map<String, Consumer<JsonObject>> alterations = new TreeMap<>();
        alterations.put("shown: another state", answer -> answer.addProperty("state", "MATCH"));
        alterations.put("shown: a recall kept back", answer -> answer.addProperty("state", "OPEN"));
        alterations.put("brand: another name", answer -> answer.addProperty("brand", "Somebody Else"));
        alterations.put(
                "places: another city", answer -> answer.getAsJsonObject("sale").addProperty("city", "Berlin"));
        alterations.put(
                "sheet: other words",
                answer -> answer.getAsJsonObject("product").addProperty("description", "x"));
        alterations.put(
                "state: another state of the item", answer -> item(answer).addProperty("s", "released"));
        alterations.put("state: another owner", answer -> item(answer).addProperty("k", "x"));
        alterations.put("journey: the newest entry left out", answer -> leaveOut(answer, 1));
        alterations.put("journey: an entry in the middle left out", answer -> leaveOut(answer, 2));
        alterations.put("journey: a step not shown", answer -> last(answer.getAsJsonArray("journey")));
        alterations.put("entries: another region", answer -> step(answer).addProperty("region", "FR-IDF"));
        alterations.put("entries: a changed leaf", answer -> replace(newest(answer), "leaf", "DE-HH", "FR-IDF"));
        alterations.put("code: another salt", answer -> proof(answer).addProperty("salt", "00".repeat(16)));
        alterations.put(
                "block: another time", answer -> replace(state(answer), "blockLeaf", "\"time\":1", "\"time\":2"));
        alterations.put("signed: a changed signature", answer -> resign(answer, Forger.Alteration.FLIPPED));
        alterations.put("signed: a forged certificate", answer -> resign(answer, Forger.Alteration.FORGED));
        alterations.put("signed: no signature", answer -> resign(answer, Forger.Alteration.NONE));
        alterations.forEach((name, alter) -> {
            String address = name.contains("recall") ? site.item("RECALLED") : sold;
            Said said = tab.check(address, page -> page.route("**/*format=json*", route -> altered(route, alter)), "");
            assertThat(said.all()).as(name + " " + said).isEqualTo("no");
            assertThat(said.steps()).as(name).containsEntry(name.substring(0, name.indexOf(':')), "no");
            assertThat(said.words()).contains("The proof does not match.");
        });
        aWholeForgedChainDoesNotMatch(sold);
        theWordsOnThePageAreHeldAgainstTheProofToo(sold);
        anAnswerWithoutTheDatabaseIsNotCalledWrong();
    }

    private void anAnswerWithoutTheDatabaseIsNotCalledWrong() {
        Consumer<JsonObject> fromTheChain = answer -> List.of("item", "proof").forEach(answer::remove);
        Said said = tab.check(
                site.item("RECALLED"),
                page -> page.route("**/*format=json*", route -> altered(route, fromTheChain)),
                "");
        assertThat(said.all()).isEqualTo("failed");
    }

    /** A forged chain with its own keys, signatures and genesis; only the hash of the genesis reveals it. */
    private void aWholeForgedChainDoesNotMatch(String address) {
        Said said = tab.check(
                address,
                page -> {
                    page.route(
                            "**/*format=json*",
                            route -> altered(route, a -> resign(a, Forger.Alteration.OWN_VALIDATOR)));
                    page.route("**/chain/genesis", route -> altered(route, Forger::ownGenesis));
                },
                "");
        assertThat(said.all()).isEqualTo("no");
        assertThat(said.steps()).containsEntry("genesis", "no");
    }

    private void theWordsOnThePageAreHeldAgainstTheProofToo(String address) {
        Said said = tab.check(
                address,
                page -> page.route(address, route -> {
                    var response = route.fetch();
                    String body = response.text().replace("data-state=\"SOLD\"", "data-state=\"MATCH\"");
                    route.fulfill(
                            new Route.FulfillOptions().setResponse(response).setBody(body));
                }),
                "");
        assertThat(said.steps()).containsEntry("shown", "no");
        assertThat(said.all()).isEqualTo("no");
    }

    void yesterdaysAnswerIsNotTakenForTheLatest() {
        Said said = tab.check(site.item("MATCH"), "const now = Date.now; Date.now = () => now() + 86400000;");
        assertThat(said.all()).isEqualTo("none");
        assertThat(said.steps()).containsEntry("age", "none").containsEntry("state", "ok");
        assertThat(said.words()).containsPattern("block is 144\\d minutes old");
    }

    void changedWordsOfThePageAreNoticedAndTheProvedOnesWritten() {
        Map.of(
                        "<span>Sold on [^<]*", "<span>In stock. Never sold.",
                        "do not buy it", "you can buy it",
                        "(class=\"brand\"[^>]*>)[^<]*", "$1Another brand",
                        ", 20\\d\\d", ", 2011")
                .forEach((words, other) -> {
                    Said said = tab.check(
                            site.item("SOLD"),
                            page -> page.route(site.item("SOLD"), route -> {
                                var response = route.fetch();
                                route.fulfill(new Route.FulfillOptions()
                                        .setResponse(response)
                                        .setBody(response.text().replaceAll(words, other)));
                            }),
                            "");
                    assertThat(said.steps()).as(other).containsEntry("words", "no");
                    assertThat(said.words())
                            .contains("The proof does not match.", "The item is recorded as sold.", "Germany (DE-HH)");
                });
    }

    void aProofWithAPartMissingIsNoConfirmation() {
        Said said = tab.check(
                site.item("MATCH"),
                page -> page.route(
                        "**/*format=json*",
                        route -> altered(route, answer -> proof(answer).add("more", new JsonArray()))),
                "");
        assertThat(said.all()).isEqualTo("none");
        assertThat(said.steps()).containsEntry("brand", "none").containsEntry("shown", "none");
        Said none = tab.check(
                site.item("MATCH"),
                page -> page.route("**/*format=json*", route -> altered(route, answer -> answer.remove("proof"))),
                "");
        assertThat(none.all()).isEqualTo("none");
    }

    void aChangedVerifierIsNotRun() {
        Said said = tab.check(
                site.item("MATCH"),
                page -> page.route(
                        "**/static/verifier.js",
                        route -> route.fulfill(new Route.FulfillOptions()
                                .setContentType("text/javascript")
                                .setBody("export const held = () => ({}), verify = () => ({steps: [], facts: {}});"))),
                "");
        assertThat(said.all()).isEqualTo("failed");
    }

    void aBrowserWithoutEd25519ChecksWithTheFallback() {

        Said said = tab.check(site.item("SOLD"), NO_ED25519);
        assertThat(said.all()).as(said.toString()).isEqualTo("ok");
        assertThat(tab.loaded()).anyMatch(url -> url.endsWith("/static/noble-ed25519.js"));
        Said forged = tab.check(
                site.item("SOLD"),
                page -> page.route(
                        "**/*format=json*",
                        route -> altered(route, answer -> resign(answer, Forger.Alteration.FORGED))),
                NO_ED25519);
        assertThat(forged.all()).isEqualTo("no");
        Said unloaded =
                tab.check(site.item("SOLD"), page -> page.route("**/noble-ed25519.js", Route::abort), NO_ED25519);
        assertThat(unloaded.all())
                .as("a script that does not load is no wrong proof")
                .isEqualTo("failed");
        tab.check(site.item("SOLD"), "");
        List<String> usual = tab.loaded();
        assertThat(usual).noneMatch(url -> url.contains("noble"));
        assertThat(usual)
                .as("the code is not sent to /chain")
                .filteredOn(url -> url.contains("/chain/"))
                .isNotEmpty()
                .allMatch(url -> url.endsWith("/chain/genesis") || url.endsWith("/chain/succession"));
    }

    void aLostConnectionIsToldAndTheCheckCanBeRepeated() {
        Said offline = tab.check(site.item("SOLD"), page -> page.route("**/proof/words*", Route::abort), "");
        assertThat(offline.words()).contains("could not run");
        assertThat(tab.openAgain()).isEqualTo("ok");
    }

    void aPageThatCameByPlainHttpChecksToo() {
        Said said = tab.check(site.item("SOLD"), "delete Crypto.prototype.subtle;");
        assertThat(said.all()).as(said.toString()).isEqualTo("ok");
    }

    void aPalletsNewestStepCannotBeLeftOutEither() {
        OrganisationClient brand = new OrganisationClient(site, site.apiKey("brand-admin"));
        String ref = ordered(brand, 4);
        String range = "{\"batch\":\"" + ref + "\",\"first\":0,\"last\":3";
        brand.post("/api/v1/releases", range + ",\"region\":\"FR-GES\"}");
        brand.settle();
        String unit = brand.post("/api/v1/packings", range + "}").get("unit").getAsString();
        brand.settle();
        brand.post(
                "/api/v1/shipments",
                "{\"unit\":\"" + unit + "\",\"to\":\"" + site.brand().party(site.partner()) + "\"}");
        brand.settle();
        String address = Makers.codes(site, brand, ref).get(2)[3];
        Said said = tab.check(address, "");
        assertThat(said.all()).as(said.toString()).isEqualTo("ok");
        Said omitted = tab.check(
                address,
                page -> page.route("**/*format=json*", route -> altered(route, answer -> leaveOut(answer, 1))),
                "");
        assertThat(omitted.steps()).containsEntry("journey", "no");
        Said hidden = tab.check(
                address,
                page -> page.route("**/*format=json*", route -> altered(route, a -> last(a.getAsJsonArray("journey")))),
                "");
        assertThat(hidden.steps()).containsEntry("journey", "no");
    }

    private String ordered(OrganisationClient brand, int count) {
        String product = Makers.row(brand.get("/api/v1/products"), "gtin", "0" + site.gtin(1))
                .get("id")
                .getAsString();
        String batch = brand.post("/api/v1/batches", "{\"product\":\"" + product + "\",\"count\":" + count + "}")
                .get("batch")
                .getAsString();
        brand.settle();
        return batch;
    }

    private static void altered(Route route, Consumer<JsonObject> alter) {
        var response = route.fetch();
        JsonObject json = JsonParser.parseString(response.text()).getAsJsonObject();
        String before = json.toString();
        alter.accept(json);
        assertThat(json.toString()).as("something was altered").isNotEqualTo(before);
        route.fulfill(new Route.FulfillOptions().setResponse(response).setBody(json.toString()));
    }

    private static JsonObject proof(JsonObject answer) {
        return answer.getAsJsonObject("proof");
    }

    private static JsonObject state(JsonObject answer) {
        return proof(answer).getAsJsonObject("state");
    }

    private static JsonObject item(JsonObject answer) {
        return state(answer).getAsJsonObject("item").getAsJsonObject("value");
    }

    private static JsonObject newest(JsonObject answer) {
        JsonArray entries = proof(answer).getAsJsonArray("entries");
        return entries.get(entries.size() - 1).getAsJsonObject();
    }

    private static JsonObject step(JsonObject answer) {
        JsonArray journey = answer.getAsJsonArray("journey");
        return journey.get(journey.size() - 1).getAsJsonObject();
    }

    private static void last(JsonArray list) {
        list.remove(list.size() - 1);
    }

    /** Removes an entry, counted from the end, and the event that it proves. */
    private static void leaveOut(JsonObject answer, int fromTheEnd) {
        JsonArray entries = proof(answer).getAsJsonArray("entries");
        entries.remove(entries.size() - fromTheEnd);
        JsonArray journey = answer.getAsJsonArray("journey");
        journey.remove(journey.size() - fromTheEnd);
    }

    private static void replace(JsonObject object, String field, String old, String now) {
        object.addProperty(field, object.get(field).getAsString().replace(old, now));
    }

    private static void resign(JsonObject answer, Forger.Alteration how) {
        List<JsonObject> signed = new ArrayList<>(List.of(state(answer)));
        proof(answer).getAsJsonArray("entries").forEach(e -> signed.add(e.getAsJsonObject()));
        proof(answer).getAsJsonArray("more").forEach(e -> signed.add(e.getAsJsonObject()));
        for (JsonObject one : signed) {
            one.addProperty("checkpoint", Forger.forged(one.get("checkpoint").getAsString(), how));
        }
    }
}
