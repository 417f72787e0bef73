package com.jitrace.app.web.publicpage;

import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a code's page. All of them are in the address, so that the page needs no session.
 *
 * @param address of the code's page
 * @param origin public address of the service, without a trailing slash
 * @param region region or country for the comparison
 * @param city the text typed for a city
 * @param country ISO 3166-1 country whose regions are offered; "" shows the list of countries
 * @param compare step of the comparison, or its result
 * @param shown parts of the page that are shown only on request
 * @param tap the receipt for a tap of the item's NFC tag, or ""
 */
record PageRequest(
        Address address,
        String origin,
        Texts text,
        Optional<String> region,
        Optional<String> city,
        Optional<String> country,
        String compare,
        Set<Extra> shown,
        String tap) {
    /** Parts of the page that are shown only on request. */
    enum Extra {
        /** A map of the journey. */
        MAP,
        /** The form that uses the browser's position. */
        LOCATE
    }

    private static final int CITY_CHARACTERS_MAX = 80;

    /** @param parameter looks up a query parameter; null when there is none */
    static PageRequest of(Address address, String origin, Texts text, UnaryOperator<@Nullable String> parameter) {
        Optional<String> city = Optional.ofNullable(parameter.apply("city"))
                .map(String::strip)
                .filter(typed -> !typed.isEmpty())
                .map(typed -> typed.substring(0, Math.min(typed.length(), CITY_CHARACTERS_MAX)));
        return new PageRequest(
                address,
                origin,
                text,
                Optional.ofNullable(parameter.apply("region"))
                        .flatMap(typed ->
                                Regions.code(typed).or(() -> Optional.of(typed).filter(Countries::known))),
                city,
                Optional.ofNullable(parameter.apply("country")).map(code -> code.matches("[A-Z]{2}") ? code : ""),
                Optional.ofNullable(parameter.apply("compare")).orElse(""),
                Arrays.stream(Extra.values())
                        .filter(extra -> parameter.apply(extra.name().toLowerCase(Locale.ROOT)) != null)
                        .collect(Collectors.toSet()),
                tapIn(parameter));
    }

    /** The receipt for a tap, which needs no escapes in a link; or "". */
    static String tapIn(UnaryOperator<@Nullable String> parameter) {
        return Optional.ofNullable(parameter.apply("tap"))
                .filter(receipt -> receipt.matches("[\\w.]{1,100}"))
                .orElse("");
    }

    /** The parameters that each link to this page keeps. */
    String kept() {
        return keptIn(language().tag());
    }

    Language language() {
        return text.language();
    }

    private String keptIn(String language) {
        return "lang=" + language + (tap.isEmpty() ? "" : "&tap=" + tap);
    }

    /** The query of this page in another language. */
    String inLanguage(String tag) {
        return "?" + keptIn(tag) + region.map(code -> "&region=" + code).orElse("");
    }

    /** The page with one more parameter; language and place are kept. */
    String link(String parameter) {
        return address.path() + "?" + parameter + "&" + kept()
                + region.map(code -> "&region=" + code).orElse("");
    }

    /** The page with another place. */
    String forRegion(String code) {
        return address.path() + "?region=" + encoded(code) + "&" + kept();
    }

    String forCountry(String code) {
        return address.path() + "?country=" + encoded(code) + "&" + kept() + "#place";
    }

    String publicAddress() {
        return origin + address.path();
    }

    static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
