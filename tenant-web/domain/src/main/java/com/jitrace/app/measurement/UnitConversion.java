package com.jitrace.app.measurement;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.jitrace.app.text.NumberParser;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What must be done with a number in a written unit to get one in the unit of its field. */
sealed interface UnitConversion {
    /** Both are spellings of one unit. */
    record None() implements UnitConversion {}

    record Between(UcumUnit written, UcumUnit wanted) implements UnitConversion {}

    record Impossible(UnreadableCause cause) implements UnitConversion {}

    /** @param written "" if the number has no unit, and so has that of its field */
    static UnitConversion of(String written, String wanted) {
        return written.isEmpty() || written.equals(wanted) ? new None() : Finder.FOUND.get(List.of(written, wanted));
    }

    /** Finds the conversion once for each pair of spellings, because the library needs milliseconds for it. */
    final class Finder {
        private static final int PAIRS_MAX = 5_000;
        private static final LoadingCache<List<String>, UnitConversion> FOUND =
                Caffeine.newBuilder().maximumSize(PAIRS_MAX).build(pair -> find(pair.getFirst(), pair.getLast()));

        private Finder() {}

        private static UnitConversion find(String written, String wanted) {
            String code = UnitSpellings.code(written);
            String wantedCode = UnitSpellings.code(wanted);
            if (code.equals(wantedCode) || isSameWord(written, wanted)) {
                return new None();
            }
            Optional<UcumUnit> target = UcumUnit.of(wantedCode);
            Set<String> meanings = new HashSet<>(UnitSpellings.ignoringCase(written));
            meanings.add(code);
            meanings.removeIf(one -> UcumUnit.of(one).isEmpty());
            boolean known = !meanings.isEmpty();
            meanings.removeIf(one -> !UcumUnit.of(one).map(UcumUnit::kind).equals(target.map(UcumUnit::kind)));
            if (bare(code).equalsIgnoreCase(bare(wantedCode))) {
                // MW may be megawatts, or milliwatts from a program that writes capitals
                meanings.add(wantedCode);
            } else if (meanings.contains(code) && UnitSpellings.isCommon(code)) {
                meanings = Set.of(code);
            }
            if (meanings.size() > 1) {
                return new Impossible(UnreadableCause.UNIT_AMBIGUOUS);
            } else if (meanings.isEmpty()) {
                return new Impossible(known ? UnreadableCause.UNIT_OF_OTHER_KIND : UnreadableCause.UNIT_UNKNOWN);
            }
            String meant = meanings.iterator().next();
            return meant.equals(wantedCode)
                    ? new None()
                    : new Between(UcumUnit.of(meant).orElseThrow(), target.orElseThrow());
        }

        /** A plain number may count pieces, and "%" stands for "% vol". */
        private static boolean isSameWord(String written, String wanted) {
            return (wanted.isEmpty() || wanted.equals("1") || NumberParser.isWordForPieces(wanted))
                    ? written.equals("1") || NumberParser.isWordForPieces(written)
                    : SpellingNormaliser.plain(wanted).startsWith(SpellingNormaliser.plain(written) + " ")
                            && UcumUnit.of(UnitSpellings.code(wanted)).isEmpty();
        }

        /** Without the brackets of UCUM, so that HRC is [HRC]. */
        private static String bare(String code) {
            return code.replaceAll("[\\[\\]{}]", "");
        }
    }
}
