package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.chain.merkle.Hash;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Two administrators export all of their brand, check the file without the server, announce the end and take it back. */
record LeavingWalk(FreshBrand site, Desk admin, Path zip) {
    void walk() throws IOException, InterruptedException {
        try (Desk second = Desk.signIn(site, "brand-admin-2")) {
            admin.open("team").click("to-leaving").click("export-all").isTold("second administrator");
            second.open("tasks")
                    .click(second.page().getByLabel(Pattern.compile("^Approve.*all data")))
                    .isTold("Approved");
            admin.page().mouse().move(0, 0);
            Locator fetch = admin.page().getByTestId("fetch-all");
            assertThat(fetch).isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(120_000));
            admin.page().waitForDownload(fetch::click).saveAs(zip);

            admin.fill("leaving-name", "Domaine").click("announce-end").isRefused("Type the name");
            admin.fill("leaving-name", site.brandName())
                    .click("announce-end")
                    .isTold("is announced")
                    .shown("console-leaving");
            second.follow("Your organisation ends").click("stay").isTold("stays");
        }
        check();
    }

    private void check() throws IOException, InterruptedException {
        System.out.print(verify(0));
        String proofs;
        try (FileSystem files = FileSystems.newFileSystem(zip);
                Stream<Path> media = Files.list(files.getPath("files"))) {
            assertThat(media)
                    .hasSizeGreaterThan(1)
                    .allSatisfy(file -> assertThat(file.getFileName().toString())
                            .startsWith(Hash.over(Files.readAllBytes(file)).hex()));
            proofs = Files.readString(files.getPath("proofs/told.jsonl"));
        }
        assertThat(verifyWith(proofs.replaceFirst("release", "receive")))
                .contains("proofs/told.jsonl, line", "not in the log");
        assertThat(verifyWith(proofs.replace("— v", "— w"))).contains("no quorum");
    }

    private String verifyWith(String proofs) throws IOException, InterruptedException {
        try (FileSystem files = FileSystems.newFileSystem(zip)) {
            Files.writeString(files.getPath("proofs/told.jsonl"), proofs);
        }
        return verify(1);
    }

    private String verify(int exitCode) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(ValidatorProcesses.chainJar("verify", zip.toString()))
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isEqualTo(exitCode);
        return said;
    }
}
