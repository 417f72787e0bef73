package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.PublicSerialLookup;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.HiddenCodeUrl;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.governance.branddomain.ServedDomainCache;
import com.jitrace.app.governance.branddomain.ServedDomainCache.ServedDomain;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Looks up a previous vendor's codes and links, makers' marks, and linked labels. They name no brand, so the brand's own domain must. */
@ApplicationScoped
public class ThirdPartyCodeLookup {
    /** @param page the path of the item's page, if the text is a random serial or label, or a cap's inner code */
    public record Lookup(String brand, boolean guessable, Optional<String> page) {}

    private final ServedDomainCache servedDomainCache;
    private final PublicSerialLookup publicSerialLookup;
    private final CodeLookup codeLookup;

    @Inject
    ThirdPartyCodeLookup(
            ServedDomainCache servedDomainCache, PublicSerialLookup publicSerialLookup, CodeLookup codeLookup) {
        this.servedDomainCache = servedDomainCache;
        this.publicSerialLookup = publicSerialLookup;
        this.codeLookup = codeLookup;
    }

    /**
     * Empty unless the brand has such serials, and the text could be one.
     *
     * @param asked the domain of the request; otherwise the host of a link counts
     */
    public Optional<Lookup> look(Optional<ServedDomain> asked, String typed) {
        return ScannedLabelText.printed(typed)
                .filter(serial -> !serial.hasGtin())
                .flatMap(serial -> asked.or(
                                () -> servedDomainCache.find(serial.text().split("[/?#]", 2)[0]))
                        .filter(domain -> ScannedLabelText.code(typed)
                                .flatMap(codeLookup::issuer)
                                .isEmpty())
                        .flatMap(domain -> publicSerialLookup
                                .hasGuessableLabels(domain.brand())
                                .map(guessable -> new Lookup(
                                        domain.brandName(), guessable, page(domain.brand(), serial, typed)))));
    }

    private Optional<String> page(OrganisationId brand, PrintedSerial serial, String typed) {
        return codeLookup
                .readRandom(brand, serial)
                .flatMap(codeLookup::locate)
                .map(item -> "/01/" + item.gtin().value() + "/21/" + item.code().value())
                .or(() -> codeLookup
                        .readInnerCode(brand, typed)
                        .map(link -> HiddenCodeUrl.PATH
                                + link.code().value()
                                + link.hiddenCode().reveal()));
    }

    /** Where a request under the brand's domain goes on, if its address can be such a link, or has such a code behind {@code /c/}. */
    public Optional<String> redirect(ServedDomain domain, String rawPath, @Nullable String query) {
        // the syntax of Digital Links lets a vendor put a path of its own before the GTIN
        int gtin = rawPath.indexOf("/01/");
        if (gtin > 0
                && ScannedLabelText.printed("https://" + domain.name() + rawPath)
                        .filter(PrintedSerial::hasGtin)
                        .isPresent()) {
            return Optional.of(rawPath.substring(gtin) + (query == null ? "" : "?" + query));
        }
        List<String> texts =
                new ArrayList<>(List.of("https://" + domain.name() + rawPath + (query == null ? "" : "?" + query)));
        if (rawPath.startsWith("/c/")) {
            texts.add(ScannedLabelText.unescaped(rawPath.substring("/c/".length())));
        }
        List<Lookup> found = texts.stream()
                .flatMap(text -> look(Optional.of(domain), text).stream())
                .toList();
        return found.stream()
                .flatMap(one -> one.page().stream())
                .findFirst()
                .or(() -> found.stream()
                        .findAny()
                        .map(none -> "/verify?code=" + URLEncoder.encode(texts.getLast(), StandardCharsets.UTF_8)));
    }
}
