package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.exchange.epcis.format.CbvVocabulary;
import com.jitrace.app.exchange.epcis.format.Epc;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A value of a MATCH or WD parameter: an identifier, or all that begin like it. */
record EpcPattern(String start, boolean open, Optional<Pattern> shape) {
    private static final Pattern WHOLE_PREFIX =
            Pattern.compile("urn:epc:idpat:([a-z]+):(\\d{4,12}|\\*)(?:\\.\\*){1,4}");
    private static final Map<String, String> KEYS = Map.of(
            "sgtin", "01", "sscc", "00", "sgln", "414", "grai", "8003", "giai", "8004", "gdti", "253", "gsrn", "8018",
            "sgcn", "255", "cpi", "8010", "itip", "8006");
    /** One digit stands before the company prefix of these. */
    private static final Set<String> WITH_INDICATOR = Set.of("sgtin", "sscc", "grai", "itip");

    static EpcPattern exactly(String value) {
        return new EpcPattern(CbvVocabulary.comparable(value), false, Optional.empty());
    }

    static EpcPattern any() {
        return new EpcPattern("", true, Optional.empty());
    }

    static EpcPattern of(String value) {
        Matcher whole = WHOLE_PREFIX.matcher(value);
        if (whole.matches() && KEYS.containsKey(whole.group(1))) {
            String start = Epc.HOST + "/" + KEYS.get(whole.group(1)) + "/";
            return new EpcPattern(
                    start,
                    true,
                    Optional.of(Pattern.compile(Pattern.quote(start)
                            + (WITH_INDICATOR.contains(whole.group(1)) ? "\\d" : "")
                            + whole.group(2).replace("*", ""))));
        }
        // the beginning of a serial would let a reader spell out codes, symbol by symbol
        if (value.matches("(?s)urn:epc:idpat:.*[^.]\\*")) {
            throw EpcisEventQuery.wrong(
                    "In " + value + ", the star must stand for a whole part, as in 0614141.107346.*.");
        }
        String link = Epc.canonical(value.replaceFirst("/(21|10)/\\*$", ""));
        boolean open = (value.startsWith("urn:epc:idpat:") && value.endsWith("*"))
                || link.matches(".*/(01/\\d{14}|414/\\d{13})");
        return new EpcPattern(link, open, Optional.empty());
    }

    boolean matches(String comparable) {
        return open
                ? comparable.startsWith(start)
                        && shape.map(one -> one.matcher(comparable).lookingAt()).orElse(true)
                : comparable.equals(start);
    }
}
