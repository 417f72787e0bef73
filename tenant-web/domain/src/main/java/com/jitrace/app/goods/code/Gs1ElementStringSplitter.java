package com.jitrace.app.goods.code;

import com.jitrace.app.goods.serial.PrintedSerial;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Divides the text of a label into its elements, by their GS1 application identifiers. Each separator is written "|". */
final class Gs1ElementStringSplitter {

    static final String SSCC = "00";
    static final String GTIN = "01";
    static final String LOT = "10";
    static final String MADE = "11";
    static final String BEST_BEFORE = "15";
    static final String EXPIRES = "17";
    static final String SERIAL = "21";

    /** The header of an ISO/IEC 15434 message. */
    static final String ENVELOPE = "[)>";

    private static final Set<String> KEPT = Set.of(SSCC, GTIN, LOT, MADE, BEST_BEFORE, EXPIRES, SERIAL);
    private static final Pattern BRACKETED = Pattern.compile("\\(([0-9]{2,4})\\)([^|]*?)(?=\\([0-9]{2,4}\\)|\\||$)");
    private static final Pattern QUERY_ELEMENT = Pattern.compile("[?&;](1[0157])=([^&;#\\s|]+)");

    /** The elements that need no separator (GS1 General Specifications, figure 7.8.5-2). */
    private static final Pattern PREDEFINED =
            Pattern.compile("00[0-9]{18}|0[123][0-9]{14}|1[1-9][0-9]{6}|20[0-9]{2}|3[1-6][0-9]{8}|41[0-9]{14}");

    private static final Pattern LOT_AND_EXPIRY =
            Pattern.compile("(.+)17([2-9][0-9](?:0[1-9]|1[0-2])(?:[0-2][0-9]|3[01]))");
    private static final Pattern NAMING_FIELD = Pattern.compile("(?:[0-9]{0,2}[PSV]|9N).+");
    private static final Pattern DATA_FIELD = Pattern.compile("([0-9]{0,3}[A-Z])(.+)");

    /** The data identifiers of ANSI MH10.8.2, which format 06 uses. */
    private static final Map<String, String> DATA_IDENTIFIERS =
            Map.of("S", SERIAL, "1T", LOT, "8P", GTIN, "14D", EXPIRES, "16D", MADE);

    private final Map<String, String> values = new HashMap<>();
    private boolean repeated;

    /** Whether a part has no fixed form. Any text has such parts, so they count only beside a GTIN or an SSCC. */
    private boolean needsKey;

    private Gs1ElementStringSplitter() {}

    /** Empty when the text has no elements, or one of them twice, as two labels have. */
    static Map<String, String> of(String text) {
        return text.startsWith(ENVELOPE) || text.startsWith("(") || text.length() > Code.LENGTH + 1
                ? ofAnyLength(text)
                : Map.of();
    }

    /**
     * Of a message in format 06, the fields that name maker, part number and serial, in one order. Any other text stays as it is. The lot stays
     * beside a plain serial, which may be unique only within it (MIL-STD-130N, construct 2); that of a medicine (9N) never is.
     */
    static String makersMark(String text) {
        boolean needsLot = text.contains("|S") && !text.contains("|9N");
        return text.startsWith(ENVELOPE) && text.contains("06|")
                ? Stream.of(text.split("\\|", -1))
                        .filter(field -> NAMING_FIELD.matcher(field).matches() || (needsLot && field.matches("1T.+")))
                        .sorted()
                        .collect(Collectors.joining("|", PrintedSerial.MARK, ""))
                : text;
    }

    static Map<String, String> ofAnyLength(String text) {
        Gs1ElementStringSplitter elements = new Gs1ElementStringSplitter();
        if (text.startsWith(ENVELOPE)) {
            elements.readEnvelope(text);
        } else if (text.startsWith("(")) {
            BRACKETED.matcher(text).results().forEach(found -> elements.put(found.group(1), found.group(2)));
        } else {
            elements.readUnbracketed(text);
        }
        return elements.repeated ? Map.of() : elements.values;
    }

    /** The lot and the dates in the query of a GS1 Digital Link. */
    static Map<String, String> ofQuery(String link) {
        Map<String, String> values = new HashMap<>();
        QUERY_ELEMENT.matcher(link).results().forEach(found -> values.put(found.group(1), decoded(found.group(2))));
        return values;
    }

    /** A part of a link without its escapes. A percent sign that begins none stays. */
    static String decoded(String part) {
        return URLDecoder.decode(
                part.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private void put(String identifier, String value) {
        repeated |= KEPT.contains(identifier) && values.put(identifier, value) != null;
    }

    private void readEnvelope(String text) {
        // "D" is any date, but IFA's codes for medicines, which name their product by 9N or 8P, use it for the expiry
        boolean medicine = text.contains("|9N") || text.contains("|8P");
        String format = "";
        for (String field : text.substring(ENVELOPE.length()).split("\\|", -1)) {
            Matcher data = DATA_FIELD.matcher(field);
            if (field.matches("[0-9]{2}")) {
                format = field;
            } else if (format.equals("05")) {
                readField(field);
            } else if (format.equals("06") && data.matches()) {
                boolean expiry = medicine && data.group(1).equals("D") && !text.contains("|14D");
                put(expiry ? EXPIRES : DATA_IDENTIFIERS.getOrDefault(data.group(1), ""), data.group(2));
            }
        }
    }

    private void readUnbracketed(String text) {
        for (String field : text.split("\\|", -1)) {
            readField(field);
        }
        if (needsKey && !values.containsKey(GTIN) && !values.containsKey(SSCC)) {
            values.clear();
        }
        Matcher joined = LOT_AND_EXPIRY.matcher(values.getOrDefault(LOT, ""));
        if (!text.contains("|") && !values.containsKey(EXPIRES) && joined.matches()) {
            values.put(LOT, joined.group(1));
            values.put(EXPIRES, joined.group(2));
        }
    }

    /** Reads the elements between two separators. */
    private void readField(String field) {
        String rest = field;
        while (!rest.isEmpty()) {
            Matcher predefined = PREDEFINED.matcher(rest);
            int end;
            if (predefined.lookingAt()) {
                end = predefined.end();
            } else if (rest.startsWith(SERIAL)) {
                end = Math.min(rest.length(), SERIAL.length() + Code.LENGTH);
            } else {
                needsKey = true;
                end = values.containsKey(GTIN) && (rest.startsWith(LOT) || !values.containsKey(SERIAL))
                        ? lostSeparator(rest)
                        : rest.length();
            }
            if (end >= 2) {
                put(rest.substring(0, 2), rest.substring(2, end));
            }
            rest = rest.substring(end);
        }
    }

    /** Text fields drop the separator behind a lot. The serial is then the last "21" that a well-formed code follows. */
    private static int lostSeparator(String rest) {
        for (int at = rest.lastIndexOf(SERIAL, rest.length() - Code.LENGTH - 2);
                at > 0;
                at = rest.lastIndexOf(SERIAL, at - 1)) {
            if (Code.read(rest.substring(at + 2, at + 2 + Code.LENGTH)).isPresent()) {
                return at;
            }
        }
        return rest.length();
    }
}
