package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An owner shows certificate and proof link, reports a theft, and returns the item to the shop. */
record OwnerProofWalk(FreshBrand site, ItemsForOwners items) {
    void showReportAndReturn(String language) throws IOException {
        SealedLabel label = items.next();
        try (Phone owner = new Phone(site, site.browser(), language);
                Phone reader = new Phone(site, site.browser(), language)) {
            owner.open("/m/").type("code", label.hidden()).tap("scan.check").sees("refused.HIDDEN_SCANNED");
            owner.type("code", label.code())
                    .tap("scan.check", "claim")
                    .type("inner", items.next().hidden())
                    .tap("claim.go")
                    .sees("refused.HIDDEN_CODE");
            label.claim(owner, "sheet");
            owner.tap("yours.see", "more").sees("certificate").certificate("jwt");
            Path pdf = owner.certificate("pdf");
            assertThat(OwnedRecord.pdfsig(pdf))
                    .contains("Signature is Valid", "Total document signed", "ETSI.CAdES.detached");
            byte[] bytes = Files.readAllBytes(pdf);
            bytes[11] ^= 1; // in the comment of the second line, so that the file stays readable
            Path changed = Files.write(Phone.FILES.resolve("changed.pdf"), bytes);
            assertThat(OwnedRecord.pdfsig(changed)).contains("Digest Mismatch");
            reader.open("/m/#check")
                    .choose("check.choose", pdf)
                    .sees("check.holds")
                    .choose("check.choose", changed)
                    .sees("check.unknown");

            String link = owner.tap("share")
                    .type("for", "<b>listing</b> 7")
                    .tap("share.make")
                    .read("address");
            assertThat(reader.open(link).look("own").read("for")).isEqualTo("<b>listing</b> 7");
            String digits = reader.read("digits");
            owner.type("digits", digits).tap("share.answer").sees("share.answered");
            assertThat(reader.tap("look-again").page().getByTestId("live")).containsText(digits);

            owner.tap("tab-items")
                    .sees("state.fine")
                    .tap("item", "stolen")
                    .sees("stolen.text")
                    .tap("stolen.go")
                    .sees("found");
            assertThat(reader.open(link).look("own-stolen").page().locator(".verdict.red"))
                    .isVisible();
            reader.open("/c/" + label.code()).look("verdict-stolen");
            items.onRecord().isEverywhere(label.code(), "STOLEN");
            owner.tap("found").sees("state.fine").tap("more", "erase").sees("erase.done");
            assertThat(reader.open(link).look("own-ended").page().locator(".verdict.grey"))
                    .isVisible();
            assertThat(owner.open("/c/" + label.code()).page().getByTestId("yours"))
                    .isVisible();
            owner.look("verdict-yours");
            owner.open("/m/#item/" + label.code())
                    .tap("renounce")
                    .sees("renounce.text")
                    .tap("renounce.go")
                    .sees("renounce.done");
            // the day of the purchase was erased, so the proof leaves it open
            items.onRecord().isEverywhere(label.code(), "SOLD", "none");
            items.brand().post("/api/v1/returns", "{\"codes\":[\"" + label.code() + "\"]}");
            items.brand().settle();
            items.onRecord().isEverywhere(label.code(), "OPEN");
        }
    }
}
