package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.code;
import static com.jitrace.acceptance.browser.Release.rows;
import static com.jitrace.acceptance.browser.Release.text;
import static com.jitrace.acceptance.browser.Release.texts;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.acceptance.Site;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Response;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The recovery sheets and invitations of a release, used in today's app on new phones. */
record ReleasedPhones(Site site, Browser browser, JsonObject owners, ShiftedClock clock) {
    private static final String KEY_OF_SHEET = """
            async ([sheet, item]) => {
              const {fromSheet, itemKey} = await import('/m/keys.js');
              return (await itemKey(fromSheet(sheet), {item})).k;
            }""";
    private static final DateTimeFormatter OPEN_UNTIL =
            DateTimeFormatter.ofPattern("'Open until' MMM d, yyyy, h:mm a. (VV)", Locale.US);

    /** The list on a phone shows the keys from the server's shelf, so only the app's own derivation proves a sheet. */
    void sheetsGiveTheirKeys() {
        try (Phone phone = newPhone().open("/m/#key").sees("key.none")) {
            for (JsonObject sheet : rows(owners, "sheets")) {
                for (String path : texts(sheet, "items")) {
                    assertThat(key(phone, sheet, path)).as(path).isEqualTo(text(owner(path), "key"));
                }
                for (String path : texts(sheet, "recovering")) {
                    assertThat(key(phone, sheet, path))
                            .as(path)
                            .isEqualTo(text(owner(path).getAsJsonObject("recovery"), "key"));
                }
                Stream.concat(texts(sheet, "formerItems").stream(), texts(sheet, "refused").stream())
                        .forEach(path ->
                                assertThat(key(phone, sheet, path)).as(path).isNotEqualTo(text(owner(path), "key")));
            }
        }
    }

    private String key(Phone phone, JsonObject sheet, String path) {
        return (String) phone.page()
                .evaluate(KEY_OF_SHEET, List.of(text(sheet, "characters"), text(item(path), "item")));
    }

    void sheetsBringTheirOwnersBack() {
        List<JsonObject> sheets = rows(owners, "sheets").stream()
                .filter(sheet -> sheet.has("listOnANewPhone"))
                .toList();
        int acted = 0;
        for (JsonObject sheet : sheets) {
            try (Phone phone = newPhone()) {
                phone.open("/m/#restore")
                        .type("secret", text(sheet, "characters"))
                        .tap("restore.go");
                lists(phone, texts(sheet, "listOnANewPhone"), texts(sheet, "recovering"));
                Optional<String> owned =
                        texts(sheet, "items").stream().filter(this::isAtRest).findFirst();
                if (owned.isPresent()) {
                    reportsATheft(phone, owned.get());
                    acted++;
                }
                texts(sheet, "recovering").forEach(path -> goesOnWithTheRecovery(phone, path));
            }
        }
        assertThat(acted).as("sheets that signed an entry").isPositive();
        System.out.println(
                "released-data: " + sheets.size() + " sheets restored, " + acted + " of them reported a theft");
    }

    private static void lists(Phone phone, List<String> lines, List<String> recovering) {
        assertThat(phone.page().getByTestId("item")).hasCount(lines.size());
        for (String line : lines) {
            String[] codeAndState = line.split(": ", 2);
            // the release did not show an announced key to a new phone
            boolean announced = recovering.stream().anyMatch(path -> code(path).equals(codeAndState[0]));
            assertThat(row(phone, codeAndState[0])).containsText(announced ? "New key asked for" : codeAndState[1]);
        }
    }

    private static Locator row(Phone phone, String code) {
        return phone.page().locator("[href='#item/" + code + "']");
    }

    /** A theft cannot be reported twice, and it would end an invitation. */
    private boolean isAtRest(String path) {
        return !owner(path).get("stolen").getAsBoolean()
                && rows(owners, "invitations").stream()
                        .noneMatch(invitation -> text(invitation, "item").equals(path));
    }

    /** The app offers "found" only when the chain has accepted the owner's signature. */
    private void reportsATheft(Phone phone, String path) {
        row(phone, code(path)).click();
        assertThat(phone.page().getByTestId("certificate")).hasText(text(owner(path), "certificate"));
        phone.tap("stolen", "stolen.go");
        assertThat(phone.page().getByTestId("found")).isVisible();
    }

    private void goesOnWithTheRecovery(Phone phone, String path) {
        phone.open("/m/#recover/" + code(path)).sees("recover.ANNOUNCED");
    }

    void invitationsCanBeTaken() {
        for (JsonObject invitation : rows(owners, "invitations")) {
            try (Phone taker = newPhone()) {
                take(taker, invitation);
            }
        }
        try (Phone late = newPhone()) {
            late.open(text(owners, "expiredInvitation")).sees("refused.OFFER_ENDED");
        }
    }

    private static void take(Phone taker, JsonObject invitation) {
        Instant printed = ZonedDateTime.parse(text(invitation, "reads").replaceAll("\\h", " "), OPEN_UNTIL)
                .toInstant();

        Response reading =
                taker.page().waitForResponse("**/offers/readings*", () -> taker.open(text(invitation, "path")));
        assertThat(reading.ok())
                .as("the invitation to " + text(invitation, "item"))
                .isTrue();
        long notAfter = Phone.json(reading.text()).get("notAfter").getAsLong();
        assertThat(Instant.ofEpochMilli(notAfter).truncatedTo(ChronoUnit.MINUTES))
                .isEqualTo(printed);

        taker.sees("take.head").tap("take.ready");
        // any other invitation waits for the last word of its owner, whose phone the release did not keep
        if (text(invitation, "kind").startsWith("present")) {
            taker.sees("yours");
        } else {
            taker.putSheetAway();
            taker.sees("take.by-post");
        }
    }

    void theReceiptCodeAndTheMailLinkWork() {
        try (Phone phone = newPhone()) {
            phone.open(text(owners.getAsJsonObject("receiptCode"), "path"))
                    .sees("claim.receipt")
                    .tap("next");
            phone.sees("yours");
            phone.open(text(owners.getAsJsonObject("ownerMail"), "path"))
                    .tap("mail.ERASE")
                    .sees("mail.ERASE.done");
        }
    }

    private Phone newPhone() {
        return clock.phone(site, browser);
    }

    private JsonObject owner(String path) {
        return item(path).getAsJsonObject("owner");
    }

    private JsonObject item(String path) {
        return rows(owners, "items").stream()
                .filter(item -> text(item, "path").equals(path))
                .findFirst()
                .orElseThrow();
    }
}
