package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Owners defend, replace and restore their keys. */
record OwnerKeyWalk(FreshBrand site, ItemsForOwners items) {
    void vetoAndReplace(String language) {
        SealedLabel label = items.next();
        try (Phone owner = new Phone(site, site.browser(), language);
                Phone stranger = new Phone(site, site.browser(), language);
                Desk desk = Desk.signIn(site, "brand-admin")) {
            String seen = label.claim(owner, "sheet");
            stranger.open("/c/" + label.code())
                    .look("verdict-owned")
                    .tap("mine")
                    .sees("item.not-mine")
                    .tap("recover")
                    .sees("recover.go")
                    .type("inner", label.hidden())
                    .type("words", "Receipt 17")
                    .tap("recover.go");
            stranger.sees("recover.ASKED");
            desk.follow("lost keys").inBoth("recoveries").click("announce").isTold("Announced");
            items.brand().settle();
            assertThat(items.visitor()
                            .call("GET", "/c/" + label.code(), "text/html", "")
                            .body())
                    .contains("A new key is announced");
            items.onRecord().isEverywhere(label.code(), "SOLD");
            stranger.open("/m/#item/" + label.code()).sees("recover.from");
            owner.tap("tab-items")
                    .sees("state.contested")
                    .tap("item")
                    .sees("veto.ask")
                    .tap("veto")
                    .sees("state.fine");
            stranger.open("/m/#item/" + label.code()).sees("recover.STOPPED");

            owner.tap("tab-key", "forget", "renew")
                    .sees("key.sheet")
                    .tap("renew.go")
                    .putSheetAway();
            owner.sees("renew.done").tap("tab-key", "key.add-passkey").sees("key.passkey");
            owner.wipe()
                    .tap("restore")
                    .sees("restore.neither")
                    .tap("restore.passkey")
                    .sees("state.fine");
            stranger.open("/m/#restore")
                    .type("secret", seen)
                    .tap("restore.go")
                    .sees("items.none")
                    .open("/m/#item/" + label.code())
                    .tap("item.try")
                    .sees("refused.NOT_YOURS");
        }
    }

    void passkeyFirst() {
        SealedLabel label = items.next();
        try (Phone phone = new Phone(
                site, site.browser(), "en", "if (navigator.storage) navigator.storage.persist = async () => false;")) {
            phone.open("/m/#claim/" + label.code())
                    .enterPurchase(label.hidden())
                    .sees("keep.first")
                    .tap("key.add-passkey")
                    .sees("yours");
            phone.wipe().tap("restore", "restore.passkey").sees("state.fine");
        }
    }

    void refuseEmptyPasskey() {
        try (Phone phone = new Phone(site, site.browser(), "en").withoutLooking()) {
            phone.open("/m/#key").sees("key.none").page().evaluate("""
                            navigator.credentials.create({publicKey: {
                              challenge: new Uint8Array(32), rp: {name: 'Other'}, extensions: {prf: {}},
                              user: {id: new Uint8Array(16), name: 'other', displayName: 'other'},
                              pubKeyCredParams: [{type: 'public-key', alg: -7}],
                              authenticatorSelection: {residentKey: 'required', userVerification: 'required'},
                            }}).then(() => true)""");
            phone.wipe()
                    .tap("restore", "restore.passkey")
                    .sees("refused.EMPTY_PASSKEY")
                    .tap("tab-key")
                    .sees("key.none");
        }
    }

    /** Each seed chooses how the key is kept and how the sheet is typed; the owner is back when the server takes a signature. */
    void restoreAfterWipes(int wipes) {
        for (int seed = 0; seed < wipes; seed++) {
            try (Phone phone = new Phone(site, site.browser(), "en").withoutLooking()) {
                String sheet = items.next().claim(phone, seed % 2 == 0 ? "sheet" : "passkey");
                phone.wipe().tap("restore");
                if (sheet.isEmpty()) {
                    phone.tap("restore.passkey");
                } else {
                    List<String> spellings = List.of(
                            sheet,
                            sheet.toLowerCase(Locale.ROOT),
                            sheet.replace(' ', '-').replace('0', 'O').replace('1', 'l'));
                    phone.type("secret", spellings.get(new Random(seed).nextInt(spellings.size())))
                            .tap("restore.go");
                }
                assertThat(phone.sees("state.fine").tap("item").certificate("jwt"))
                        .as("seed " + seed)
                        .isNotEmptyFile();
            }
        }
        System.out.println("owners: " + wipes + " wiped browsers, each owner back by sheet or passkey");
    }
}
