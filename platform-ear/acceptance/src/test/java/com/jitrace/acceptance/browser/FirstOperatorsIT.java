package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.Running;
import com.jitrace.app.organisation.domainvalidation.NameServer;
import com.jitrace.launcher.RunningPlatform;
import com.jitrace.launcher.process.DeadlinePoller;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.options.RequestOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new installation without demo data: its first operators open their accounts with the links in the data folder and decide together. */
@Tag("deep-installation")
class FirstOperatorsIT {
    private static final String PASSWORD = "four words that do not rhyme";
    private static final String NAME = "Registry of the valley";
    private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(120);
    private static final Duration FINAL_WITHIN = Duration.ofSeconds(120);
    private static final double STEP_MILLIS_MAX = 90_000;
    private static final String LINKS = "operators/invitations.txt";
    private static final int ACCEPTED = 202;
    private static final int UNPROCESSABLE = 422;
    private static final Map<String, String> SETTINGS =
            Map.of("JITRACE_DEMO", "false", "JITRACE_CHAIN_OPERATORS", "3", "JITRACE_OPERATOR_NAME", NAME);

    @Test
    void theOperatorsOfANewInstallationComeInAndAdmitTheirFirstBrandTogether() throws Exception {
        Path home = Running.newHome("first");
        Map<String, String> links;
        try (NameServer names = new NameServer();
                RunningPlatform platform = Running.start(home, settings(names));
                Playwright playwright = Playwright.create();
                Browser browser = ChromiumFinder.launch(playwright)) {
            assertThat(DeadlinePoller.await(
                            WRITTEN_WITHIN, () -> platform.links().isPresent()))
                    .isTrue();
            Path file = platform.links().orElseThrow();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            links = links(file);
            assertThat(links).containsOnlyKeys("op1", "op2", "op3");
            try (Operator one = Operator.join(browser, platform.url(), "op1", link(links, "op1"));
                    Operator two = Operator.join(browser, platform.url(), "op2", link(links, "op2"))) {
                theFirstBrandIsAdmitted(platform, names, one, two);
            }
        }
        // the administrator of the installation asks for a new password link for an operator who lost the password
        Files.writeString(home.resolve(LINKS), "op1\nop9\n", StandardOpenOption.APPEND);
        try (RunningPlatform again = Running.start(home, SETTINGS)) {
            assertThat(DeadlinePoller.await(
                            WRITTEN_WITHIN,
                            () -> again.links()
                                    .filter(file -> !links(file).containsKey("op9"))
                                    .isPresent()))
                    .isTrue();
            String tokenBefore = link(links, "op3").replaceFirst(".*#", "");
            Map<String, String> after = links(again.links().orElseThrow());
            assertThat(after)
                    .as("who has come in needs no link, and a link that is good stays good")
                    .containsOnlyKeys("op1", "op3");
            assertThat(link(after, "op3")).endsWith(tokenBefore);
            try (Playwright playwright = Playwright.create();
                    Browser browser = ChromiumFinder.launch(playwright)) {
                chooseAnotherPassword(visitor(browser).newPage(), link(after, "op1"));
            }
        }
    }

    private static Map<String, String> settings(NameServer names) {
        Map<String, String> all = new TreeMap<>(SETTINGS);
        all.put("JITRACE_NAME_SERVER", names.address());
        return all;
    }

    private static BrowserContext visitor(Browser browser) {
        BrowserContext context = browser.newContext(new Browser.NewContextOptions().setLocale("en"));
        context.setDefaultTimeout(STEP_MILLIS_MAX);
        return context;
    }

    private static void chooseAnotherPassword(Page page, String link) {
        page.navigate(link);
        page.getByTestId("password").fill("a lamp beside seven rivers");
        page.getByTestId("choose-password").click();
        page.getByTestId("name").fill("op1");
        page.getByTestId("password").fill("a lamp beside seven rivers");
        page.getByTestId("sign-in").click();
        assertThat(page.getByTestId("tenant")).hasText(NAME);
    }

    private static void theFirstBrandIsAdmitted(
            RunningPlatform platform, NameServer names, Operator one, Operator two) {
        JsonObject applied = one.post(
                "/api/v1/applications",
                "{\"legalName\":\"Helan Mountain Wines Ltd\",\"displayName\":\"Helan Estate\",\"domain\":\"helan-estate.example\","
                        + "\"prefixes\":\"69212345\",\"contact\":\"Mei Lin\",\"login\":\"mei@helan\",\"codes\":1000}",
                201);
        String own = platform.url() + applied.get("page").getAsString();
        prove(names, visitor(two.context().browser()).newPage(), own);
        String application = one.get("/api/v1/applications")
                .get(0)
                .getAsJsonObject()
                .get("id")
                .getAsString();
        String brand = one.post(
                        "/api/v1/applications/" + application + "/proposals",
                        "{\"codes\":1000,\"until\":4102444800000,\"licenceSeen\":true}",
                        ACCEPTED)
                .get("proposal")
                .getAsString();
        assertThat(two.approve(brand, UNPROCESSABLE).toString())
                .as("the chain does not know the operators yet")
                .contains("proposals.operator-first");
        String founding = two.proposal("OPERATOR");
        assertThat(two.approve(founding, ACCEPTED).get("state").getAsString()).isEqualTo("SENT");
        assertThat(two.approve(brand, ACCEPTED).get("state").getAsString()).isEqualTo("SENT");
        openTheAccount(visitor(two.context().browser()).newPage(), own);
        assertThat(DeadlinePoller.await(
                        FINAL_WITHIN,
                        () -> !two.get("/api/v1/submissions").toString().contains("WAITING")))
                .isTrue();
        JsonArray submissions = two.get("/api/v1/submissions");
        assertThat(submissions.size()).isEqualTo(2);
        submissions.forEach(row ->
                assertThat(row.getAsJsonObject().get("state").getAsString()).isEqualTo("FINAL"));
        assertThat(two.get("/api/v1/organisations").toString()).contains(NAME, "Helan Estate");
        System.out.println(
                "first-operators: three keys without demo data: two operators came in by links from the data folder;"
                        + " their party and the first brand are final on the chain with 2 of 3 signatures");
    }

    /** The applicant's own page leads to the account; no operator has to pass on a link. */
    private static void openTheAccount(Page page, String own) {
        page.navigate(own);
        assertThat(page.getByTestId("stage")).hasAttribute("data-stage", "ADMITTED");
        page.getByTestId("open-account").click();
        page.getByTestId("password").fill(PASSWORD);
        page.getByTestId("join").click();
        page.getByTestId("name").fill("mei@helan");
        page.getByTestId("password").fill(PASSWORD);
        page.getByTestId("sign-in").click();
        assertThat(page.getByTestId("tenant")).hasText("Helan Estate");
    }

    /** Validates the domain: publishes the DNS record that the applicant's page names and asks the product to look for it. */
    private static void prove(NameServer names, Page page, String own) {
        page.navigate(own);
        names.publish(
                page.getByTestId("record-name").innerText(),
                page.getByTestId("token").innerText());
        page.getByTestId("look").click();
        assertThat(page.getByTestId("stage")).hasAttribute("data-stage", "PROVED");
    }

    private static String link(Map<String, String> links, String login) {
        return Optional.ofNullable(links.get(login)).orElseThrow();
    }

    private static Map<String, String> links(Path file) {
        Map<String, String> links = new TreeMap<>();
        try {
            Files.readAllLines(file).forEach(line -> links.put(line.split(" ")[0], line.replaceFirst("[^ ]* ?", "")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return links;
    }

    /** An operator at the console whose session is also used for REST requests. */
    private record Operator(BrowserContext context, String url) implements AutoCloseable {
        static Operator join(Browser browser, String url, String login, String link) {
            BrowserContext context = visitor(browser);
            Page page = context.newPage();
            page.navigate(link);
            page.getByTestId("password").fill(PASSWORD);
            page.getByTestId("join").click();
            page.getByTestId("name").fill(login);
            page.getByTestId("password").fill(PASSWORD);
            page.getByTestId("sign-in").click();
            assertThat(page.getByTestId("tenant")).hasText(NAME);
            return new Operator(context, url);
        }

        JsonObject post(String path, String body, int status) {
            APIResponse answer = context.request()
                    .post(
                            url + path,
                            RequestOptions.create()
                                    .setHeader("Origin", url)
                                    .setHeader("X-JiTrace", "1")
                                    .setHeader("Content-Type", "application/json")
                                    .setData(body));
            assertThat(answer.status()).as(path + ": " + answer.text()).isEqualTo(status);
            return JsonParser.parseString(answer.text()).getAsJsonObject();
        }

        JsonArray get(String path) {
            APIResponse answer = context.request().get(url + path);
            assertThat(answer.status()).as(path + ": " + answer.text()).isEqualTo(200);
            return JsonParser.parseString(answer.text()).getAsJsonArray();
        }

        JsonObject approve(String proposal, int status) {
            return post("/api/v1/proposals/" + proposal + "/approvals", "{}", status);
        }

        String proposal(String kind) {
            for (var row : get("/api/v1/proposals")) {
                if (row.getAsJsonObject().get("kind").getAsString().equals(kind)) {
                    return row.getAsJsonObject().get("proposal").getAsString();
                }
            }
            throw new AssertionError("no proposal of kind " + kind);
        }

        @Override
        public void close() {
            context.close();
        }
    }
}
