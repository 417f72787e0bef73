package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.acceptance.BrandSite;
import com.microsoft.playwright.Browser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** Holds the forms of an item's state against each other. */
record OwnedRecord(BrandSite site, Browser browser, OrganisationClient brand) {
    /** Page, JSON, proof and a read model that is built anew. */
    void isEverywhere(String code, String state) {
        isEverywhere(code, state, "ok");
    }

    void isEverywhere(String code, String state, String proved) {
        String address = "/api/v1/items/00000000000000/" + code;
        JsonObject before = brand.get(address).getAsJsonObject();
        assertThat(before.get("state").getAsString()).isEqualTo(state);
        assertThat(new OrganisationClient(site, "")
                        .call("GET", "/c/" + code, "text/html", "")
                        .body())
                .contains("data-state=\"" + state + "\"");
        assertThat(ProofPanel.check(browser, site.url() + "/c/" + code, UnaryOperator.identity()))
                .startsWith(proved);
        brand.post("/api/v1/readmodel/rebuild", "{}");
        JsonObject after = brand.get(address).getAsJsonObject();
        for (String field : List.of("state", "owner", "sale", "journey")) {
            assertThat(after.get(field)).as(field).isEqualTo(before.get(field));
        }
    }

    /** What poppler says of a PDF's signature. */
    static String pdfsig(Path pdf) throws IOException {
        Process process = new ProcessBuilder(
                        DebianPackage.program("pdfsig", "poppler-utils").toString(), "-nocert", pdf.toString())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
