package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.AdmittedBrand;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Team;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.rules.TestSize;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A brand makes its key in one browser, signs in another, vetoes a report of its loss, and hands over to the example program. */
final class OwnKeyWalk {

    private static final Duration WITHIN = Duration.ofSeconds(60);
    private static final Path EXAMPLE =
            Path.of("../../docs/examples/own-key.mjs").toAbsolutePath();

    private final BrandOffice office;
    private final FreshBrand site;
    private final AdmittedBrand brand;
    private final OrganisationClient program;
    private final String product;

    /** Admits another brand, because with an own key each order waits for a signature. */
    OwnKeyWalk(BrandOffice office) throws IOException {
        this.office = office;
        site = office.site;
        brand = AdmittedBrand.admit(site, "Clos de la Cle");
        program = new OrganisationClient(site, brand.team().apiKey("brand-admin"));
        program.post("/api/v1/products", "text/csv", "gtin,name\n" + brand.gtin(1) + ",Clos Rouge\n");
        program.settle();
        product = program.first(OrganisationClient.Kind.PRODUCT, "/api/v1/products", "id")
                .id(OrganisationClient.Kind.PRODUCT);
    }

    void makeKeyAndSign() {
        try (Desk desk = signIn("brand-admin");
                Desk laptop = signIn("brand-admin")) {
            brand.admitPartner(office.secondPartner());
            signOnAnotherComputer(laptop, makeKey(desk));
            assertThat(office.go(desk, "home").page().locator("main")).containsText("The brand declined to sign this.");
        }
    }

    void vetoAndHandOver(Path folder) throws IOException, InterruptedException {
        try (Desk desk = signIn("brand-admin");
                Desk laptop = signIn("brand-admin")) {
            makeKey(desk);
            vetoALoss(office.go(laptop, "ownkey"), desk);
            handOverToTheProgram(desk, folder);
            if (TestSize.isFull()) {
                checkFromOutside(desk, folder);
            }
        }
    }

    private Desk signIn(String role) {
        return Desk.signIn(site, brand.team().user(role), Team.PASSWORD);
    }

    private String makeKey(Desk desk) {
        List<String> sent = new ArrayList<>();
        desk.page()
                .onRequest(
                        request -> sent.add(String.valueOf(request.postData()).replace('+', ' ')));
        assertThat(office.go(desk, "ownkey").page().getByTestId("make-code"))
                .not()
                .isEmpty();
        String code = desk.page().getByTestId("make-code").textContent();
        desk.fill("make-typed", "ABC").click("use-key");
        assertThat(desk.page().locator("#make-typed:invalid")).isVisible();
        desk.fill("make-typed", code).click("use-key").isTold("sent to the network");
        program.settle();
        desk.page().reload();
        assertThat(desk.page().getByTestId("key-here")).isVisible();
        assertThat(sent).anyMatch(body -> body.contains("proof=")).noneMatch(body -> body.contains(code));
        return code;
    }

    private void signOnAnotherComputer(Desk desk, String code) {
        order(12, 1);
        program.post(
                "/api/v1/partners/" + brand.party(office.secondPartner()) + "/authorisations",
                "{\"acts\":[\"sell\"],\"products\":[\"*\"],\"regions\":[\"FR\"],\"from\":"
                        + Instant.now().toEpochMilli() + ",\"until\":"
                        + Instant.now().plus(Duration.ofDays(30)).toEpochMilli() + "}");
        order(99, 3);
        assertThat(office.go(desk, "codes").page().getByTestId("batch-advice").first())
                .containsText("own key");
        desk.click("to-signing");
        assertThat(desk.page().locator("[data-reading]"))
                .containsText(new String[] {"Codes12", office.secondPartner().name(), "Codes99"});
        assertThat(desk.page().getByTestId("sign").first()).isHidden();
        desk.click(desk.page().getByTestId("decline").last()).isTold("declined");
        desk.fill("restore-typed", code.toLowerCase(Locale.ROOT)).click("restore");
        assertThat(desk.page().getByTestId("key-here")).isVisible();
        desk.shown("own-key-requests").click("sign-all").isTold("Signed");
        program.settle();
        assertThat(program.get("/api/v1/submissions?state=REFUSED").getAsJsonArray())
                .hasSize(1);
        desk.click("forget");
        assertThat(desk.page().getByTestId("opens-restore")).isVisible();
    }

    private void vetoALoss(Desk withoutKey, Desk withKey) {
        assertThat(withoutKey.page().getByTestId("lost-code")).not().isEmpty();
        withoutKey
                .fill("lost-typed", withoutKey.page().getByTestId("lost-code").textContent())
                .click("report-lost")
                .isTold("The change is sent");
        program.settle();
        try (Desk stranger = Desk.stranger(site, "/trust/")) {
            assertThat(stranger.page().getByTestId("licences"))
                    .containsText(
                            withKey.page().getByTestId("public-key").textContent() + " This key was reported lost");
        }
        withKey.page().reload();
        withKey.click("veto")
                .isTold("Sign the request")
                .shown("own-key-veto")
                .click("sign")
                .isTold("Signed");
        program.settle();
        assertThat(program.get("/api/v1/own-key").toString()).doesNotContain("lapsesAt");
    }

    private void handOverToTheProgram(Desk desk, Path folder) throws IOException {
        Files.writeString(
                folder.resolve("settings"),
                "JITRACE_URL=" + site.url() + "\nJITRACE_API_KEY="
                        + brand.team().apiKey("brand-admin"));
        example(folder, 0, "register");
        desk.page().reload();
        assertThat(desk.page().getByTestId("request")).containsText("does not have the new key");
        desk.click("sign").isTold("Signed");
        program.settle();
        String batch = order(5, 1);
        example(folder, 1, "sign", batch, product, "4");
        example(folder, 0, "sign", batch, product, "5");
        office.go(desk, "codes").untilFinal("batch-state");
    }

    /** The chain, the export and each countersigned code pass the public checkers. */
    private void checkFromOutside(Desk desk, Path folder) throws IOException, InterruptedException {
        desk.open("team").click("to-leaving").click("export-site").isTold("second administrator");
        try (Desk second = signIn("brand-admin-2")) {
            second.open("tasks")
                    .click(second.page().getByLabel(Pattern.compile("^Approve.*all data")))
                    .isTold("Approved");
        }
        program.settle();
        desk.page().reload();
        Path zip = folder.resolve("export.zip");
        desk.page().waitForDownload(desk.page().getByTestId("fetch-all")::click).saveAs(zip);
        for (String source : List.of(zip.toString(), String.valueOf(site.url()))) {
            assertThat(new ProcessBuilder(ValidatorProcesses.chainJar("verify", source))
                            .inheritIO()
                            .start()
                            .waitFor())
                    .as(source)
                    .isZero();
        }
        try (FileSystem packed = FileSystems.newFileSystem(zip);
                Stream<Path> files = Files.walk(packed.getPath("/"))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve("export" + file));
            }
        }
        Files.write(
                folder.resolve("jitrace-checker.mjs"),
                desk.page()
                        .request()
                        .get(site.url() + "/trust/jitrace-checker.mjs")
                        .body());
        String chain =
                program.get("/chain/genesis").getAsJsonObject().get("chainId").getAsString();
        OfflineVerifier.Checked checked =
                new OfflineVerifier(folder).node("jitrace-checker.mjs", "export", "--chain", chain);
        System.out.print(checked.said());
        assertThat(checked.exit()).isZero();
    }

    /** Returns the batch once so many requests wait. */
    private String order(int count, int waiting) {
        String batch = program.post("/api/v1/batches", "{\"product\":\"" + product + "\",\"count\":" + count + "}")
                .get("batch")
                .getAsString();
        assertThat(DeadlinePoller.await(
                        WITHIN,
                        () -> program.get("/api/v1/signing-requests")
                                        .getAsJsonArray()
                                        .size()
                                == waiting))
                .isTrue();
        return batch;
    }

    private static void example(Path folder, int exitCode, String... arguments) throws IOException {
        OfflineVerifier.Checked ran = new OfflineVerifier(folder)
                .node(Stream.concat(
                                Stream.of("--env-file=settings", EXAMPLE.toString(), "brand.pem"), Stream.of(arguments))
                        .toArray(String[]::new));
        assertThat(ran.exit()).as(ran.said()).isEqualTo(exitCode);
    }
}
