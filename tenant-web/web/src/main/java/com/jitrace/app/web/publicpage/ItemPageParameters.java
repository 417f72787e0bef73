package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.ConsumerPlaceCodeParser;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a code's page. All of them are in the address, so that the page needs no session.
 *
 * @param address of the code's page
 * @param origin public address of the service, without a trailing slash
 * @param location where the consumer is, from {@code near}, {@code division} or {@code region}
 * @param city the text typed for a city
 * @param country ISO 3166-1 country whose regions are offered; "" shows the list of countries
 * @param province ISO 3166-2 region whose cities are offered
 * @param compare step of the comparison, or its result
 * @param tap the receipt for a tap of the item's NFC tag, or ""
 */
record ItemPageParameters(
        ItemPageAddress address,
        String origin,
        Texts text,
        CheckLocation location,
        Optional<String> city,
        Optional<String> country,
        Optional<String> province,
        String compare,
        String tap) {
    private static final int CITY_CHARACTERS_MAX = 80;

    /** @param parameter looks up a query parameter; null when there is none */
    static ItemPageParameters of(
            ItemPageAddress address, String origin, Texts text, UnaryOperator<@Nullable String> parameter) {
        Optional<String> city = Optional.ofNullable(parameter.apply("city"))
                .map(String::strip)
                .filter(typed -> !typed.isEmpty())
                .map(typed -> typed.substring(0, Math.min(typed.length(), CITY_CHARACTERS_MAX)));
        return new ItemPageParameters(
                address,
                origin,
                text,
                locationIn(parameter),
                city,
                Optional.ofNullable(parameter.apply("country")).map(code -> code.matches("[A-Z]{2}") ? code : ""),
                Optional.ofNullable(parameter.apply("province")).filter(Regions::known),
                Optional.ofNullable(parameter.apply("compare")).orElse(""),
                tapIn(parameter));
    }

    /** A code that is not known is left out, so that an old or damaged link still gives the verdict. */
    static CheckLocation locationIn(UnaryOperator<@Nullable String> parameter) {
        return Optional.ofNullable(parameter.apply("near"))
                .flatMap(codes -> ConsumerPlaceCodeParser.near(List.of(codes.split(",", -1))))
                .or(() -> Optional.ofNullable(parameter.apply("division")).flatMap(ConsumerPlaceCodeParser::ofDivision))
                .or(() -> Optional.ofNullable(parameter.apply("region"))
                        .flatMap(typed ->
                                Regions.code(typed).or(() -> Optional.of(typed).filter(Countries::known)))
                        .map(CheckLocation::named))
                .orElse(CheckLocation.NONE);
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
        return "?" + keptIn(tag) + query(location);
    }

    /** The page with one more parameter; language and place are kept. */
    String link(String parameter) {
        return address.path() + "?" + parameter + "&" + kept() + query(location);
    }

    /** The page with another place. */
    String forLocation(CheckLocation other) {
        return address.path() + "?" + kept() + query(other);
    }

    /** The consumer's own area as a further parameter, without the cities around it; or "". */
    String namedPlace() {
        return query(CheckLocation.named(location.area()));
    }

    private static String query(CheckLocation location) {
        if (location.isEmpty()) {
            return "";
        } else if (location.located()) {
            return location.areas().map(ItemPageParameters::encoded).collect(Collectors.joining(",", "&near=", ""));
        }
        return (location.division().isEmpty() ? "&region=" : "&division=") + encoded(location.area());
    }

    String forProvince(String code) {
        return address.path() + "?province=" + encoded(code) + "&" + kept() + "#place";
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
