package com.jitrace.app.channel.inspection;

import com.jitrace.app.channel.casework.CaseTimelineEntry;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import java.util.List;
import java.util.Optional;

/**
 * A test purchase or a look at a seller's shelf.
 *
 * @param bought whether it is a test purchase
 * @param seller its name, or the address of its listing
 * @param place a region or country, or ""
 * @param city or ""
 * @param codes as they were scanned or typed; none if they were removed
 * @param words a note, or ""
 */
public record SellerInspection(
        boolean bought, String seller, String place, String city, List<String> codes, String words) {
    public static final int SELLER_CHARACTERS_MAX = 120;
    public static final int CODES_MAX = 200;

    public SellerInspection {
        seller = seller.strip();
        place = AreaHierarchy.fromChain(place);
        codes = codes.stream()
                .map(String::strip)
                .filter(code -> !code.isEmpty())
                .distinct()
                .toList();
        words = words.strip();
    }

    /** The city or county if it is known, else the place. */
    String area() {
        return area(place, city);
    }

    static String area(String place, String city) {
        return AdministrativeDivisions.of(AreaHierarchy.fromChain(place), city).orElse(AreaHierarchy.fromChain(place));
    }

    /** The key of the text that says what to correct. */
    Optional<String> fault() {
        if (seller.isEmpty() || seller.length() > SELLER_CHARACTERS_MAX) {
            return Optional.of("visit.seller-bad");
        } else if (codes.size() > CODES_MAX) {
            return Optional.of("visit.too-many");
        }
        return words.length() > CaseTimelineEntry.WORDS_CHARACTERS_MAX
                ? Optional.of("visit.words-long")
                : Optional.empty();
    }
}
