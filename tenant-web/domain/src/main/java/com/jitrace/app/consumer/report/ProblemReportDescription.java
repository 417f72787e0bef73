package com.jitrace.app.consumer.report;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The consumer's statements, which are not verified.
 *
 * @param details in the consumer's words, up to 2,000 characters
 * @param shop where the item was bought or seen, up to 120 characters
 * @param region ISO 3166-2, or ""
 * @param city up to 80 characters
 */
public record ProblemReportDescription(
        ProblemReportKind kind, String details, String shop, String region, String city) {
    public static final int DETAILS_CHARACTERS_MAX = 2_000;
    public static final int SHOP_CHARACTERS_MAX = 120;
    public static final int CITY_CHARACTERS_MAX = 80;

    public ProblemReportDescription {
        details = details.strip();
        shop = shop.strip();
        city = city.strip();
    }

    /** The shop and the place, as far as the consumer named them. */
    public String whereIn(Language language) {
        return Stream.of(shop, Regions.withCity(city, region, language))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" · "));
    }

    /** Keys of the texts that say what to correct; empty when everything is valid. */
    List<String> faults(int photos) {
        List<String> faults = new ArrayList<>();
        if (details.length() > DETAILS_CHARACTERS_MAX) {
            faults.add("report.details-long");
        }
        if (shop.length() > SHOP_CHARACTERS_MAX || city.length() > CITY_CHARACTERS_MAX) {
            faults.add("report.place-long");
        }
        if (details.isEmpty() && shop.isEmpty() && photos == 0) {
            faults.add("report.empty");
        }
        return faults;
    }
}
