package com.jitrace.app.geo;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads countries (ISO 3166-1) by their codes and by their names in the languages of CLDR. */
public final class Countries {
    /** Kosovo has no official code, but address databases and trade use this one. */
    private static final Set<String> CODES =
            Stream.concat(Stream.of(Locale.getISOCountries()), Stream.of("XK")).collect(Collectors.toUnmodifiableSet());

    private Countries() {}

    /** Codes by folded names, built at the first use. */
    private static final class Indexed {
        private static final Map<String, String> USUAL = new HashMap<>();
        private static final Map<String, String> FURTHER = new HashMap<>();

        static {
            for (Language language : Language.CONSOLE) {
                CODES.forEach(code -> USUAL.put(SpellingNormaliser.fold(Regions.countryName(code, language)), code));
            }
            CompressedTableReader.read("region-names.csv.gz", names -> {
                if (known(names[0])) {
                    Stream.of(names)
                            .skip(1)
                            .forEach(name -> FURTHER.putIfAbsent(SpellingNormaliser.fold(name), names[0]));
                }
            });
        }
    }

    public static boolean known(String code) {
        return CODES.contains(code);
    }

    /** The country with this name. A foreign name gives way to a region of another country: Granada is in Spain, and is Spanish for Grenada. */
    public static Optional<String> named(String typed) {
        String name = SpellingNormaliser.fold(typed);
        return Optional.ofNullable(Indexed.USUAL.get(name))
                .or(() -> Optional.ofNullable(Indexed.FURTHER.get(name))
                        .filter(code -> Regions.usuallyNamed(typed).stream()
                                .allMatch(region -> AreaHierarchy.contains(code, region))));
    }

    /** The country with this name, or this code of two or three letters. */
    public static Optional<String> read(String typed) {
        String code = typed.strip().toUpperCase(Locale.ROOT);
        return Optional.of(code)
                .filter(Countries::known)
                .or(() -> named(typed))
                .or(() -> Stream.of(Locale.getISOCountries())
                        .filter(one -> code.length() == 3
                                && Locale.of("", one).getISO3Country().equals(code))
                        .findFirst());
    }

    /** Hong Kong and Macao have no regions of their own, and ISO 3166-2 also lists them under China; "" for other countries. */
    static String asRegion(String country) {
        return country.equals("HK") || country.equals("MO") ? "CN-" + country : "";
    }
}
