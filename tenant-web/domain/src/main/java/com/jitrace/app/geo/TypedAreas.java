package com.jitrace.app.geo;

import com.jitrace.app.text.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A list of countries and regions as a person types it: by names in any language or by codes, with commas between them.
 *
 * @param codes ISO 3166-1 and 3166-2, or "*" for everywhere
 * @param unread the words that name no area, or several; reading stops after the first 20
 */
public record TypedAreas(Set<String> codes, List<String> unread) {
    private static final Pattern CODE = Pattern.compile("\\*|[A-Z]{2}(-[A-Z0-9]{1,3})?");
    private static final int STATES_FROM_CODES = 3;
    private static final int UNREAD_MAX = 20;

    public static TypedAreas read(String typed) {
        TypedAreas areas = new TypedAreas(new TreeSet<>(), new ArrayList<>());
        for (String part : Spelling.plain(typed).split("[;、\\n]", -1)) {
            if (areas.hasEnoughUnread()) {
                break;
            }
            // "Hamburg, Germany" is one region, and must not become the whole country
            if (part.contains(",") && (part.contains("·") || Regions.named(part).size() == 1)) {
                areas.add(part.strip());
            } else if (looksLikeStates(part)) {
                areas.unread.add(part.strip());
            } else {
                Stream.of(part.split(",", -1))
                        .map(String::strip)
                        .filter(one -> !one.isEmpty())
                        .takeWhile(one -> !areas.hasEnoughUnread())
                        .forEach(areas::add);
            }
        }
        if (areas.codes.contains("*") && areas.codes.size() > 1) {
            areas.unread.add("*");
        }
        return new TypedAreas(
                Set.copyOf(areas.codes), areas.unread.stream().limit(UNREAD_MAX).toList());
    }

    private boolean hasEnoughUnread() {
        return unread.size() >= UNREAD_MAX;
    }

    /** "CA, AZ, CO" are the codes of three countries too, but hardly mean them. */
    private static boolean looksLikeStates(String list) {
        List<String> words = List.of(list.strip().toUpperCase(Locale.ROOT).split("[,\\s]+", -1));
        return words.size() >= STATES_FROM_CODES && words.stream().allMatch(word -> Regions.known("US-" + word));
    }

    private void add(String name) {
        List<String> words = List.of(name.toUpperCase(Locale.ROOT).split("\\s+", -1));
        if (words.stream().allMatch(CODE.asMatchPredicate())) {
            for (String word : words) {
                (word.length() == 2 ? Countries.read(word) : Optional.of(word))
                        .ifPresentOrElse(codes::add, () -> unread.add(word));
            }
            return;
        }
        Optional<String> country = Countries.named(name);
        Optional<String> region = Regions.read(name);
        // Georgia is a country and a region of another one
        boolean both = country.isPresent()
                && region.filter(Regions.usuallyNamed(name)::contains).isPresent()
                && !Areas.contains(country.get(), region.get());
        country.map(code -> Countries.asRegion(code).isEmpty() ? code : Countries.asRegion(code))
                .or(() -> region)
                .filter(code -> !both)
                .ifPresentOrElse(codes::add, () -> unread.add(name));
    }
}
