package com.jitrace.app.goods.code;

import com.jitrace.app.text.Spelling;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a scanned, pasted or typed text names (docs/integrate/inputs.md). No part is checked here, and a missing one is "". The gate's page has the same
 * rules in {@code label-text.js}, for the time without a network.
 *
 * @param gtin 14 digits
 * @param serial without blanks and dashes; the whole text if that has no parts
 * @param sscc 18 digits
 */
public record LabelText(String gtin, String serial, String sscc) {
    private static final int CHARACTERS_MAX = 2_000;
    private static final int GTIN_DIGITS = 14;

    /** Quotes, and the symbology identifier of ISO/IEC 15424. */
    private static final Pattern WRAPPING =
            Pattern.compile("^[\\x00-\\x20'\"‘“„<]*+(?:][A-Za-z][0-9A-Za-z])?|[\\x00-\\x20'\"’”“>.,;。]{1,8}$");

    private static final Pattern SEPARATOR = Pattern.compile("(?i)[<{\\[](?:GS|FNC1)[>}\\]]|[\\x1d␝|~^]");
    private static final Pattern CAPTION = Pattern.compile("^[\\p{L} ./]{1,24}:(?!/)");
    private static final Pattern GAPS = Pattern.compile("[\\s-]+");
    private static final Pattern ITEM_LINK =
            Pattern.compile("(?i)/(?:01/([0-9]{8,14})(?:/(?:22|10)/[^/]+){0,2}/21|c(?!/.*/21/))/([^/]+)");
    private static final Pattern UNIT_LINK = Pattern.compile("/00/([0-9]{18})(?:/|$)");
    private static final Pattern BRACKETED = Pattern.compile("\\(([0-9]{2,4})\\)([^(|]*)");

    /** The elements that need no separator (GS1 General Specifications, figure 7.8.5-2). */
    private static final Pattern PREDEFINED =
            Pattern.compile("00[0-9]{18}|0[123][0-9]{14}|1[1-9][0-9]{6}|20[0-9]{2}|3[1-6][0-9]{8}|41[0-9]{14}");

    private static final Pattern SSCC = Pattern.compile("(?:00)?([0-9]{18})");

    /** What the keys of a scanner with the US layout give on a German, a French and a Czech keyboard, and with Shift locked. */
    private static final Map<String, String> KEYBOARDS = Map.of(
            "YZyz-Ö)=",
            "ZYzy/:()",
            "à&é\"'(-è_çQAWZ?",
            "0123456789AQZWM",
            "é+ěščřžýáíYZ",
            "0123456789ZY",
            ")!@#$%^&*(",
            "0123456789",
            "=!\"§$%&/()YZyz",
            "0123456789ZYzy");

    public static LabelText of(String seen) {
        if (seen.length() > CHARACTERS_MAX) {
            return new LabelText("", "", "");
        }
        String text = WRAPPING.matcher(SEPARATOR.matcher(Spelling.plain(seen)).replaceAll("|"))
                .replaceAll("");
        String path = text.split("[?#]", 2)[0];
        Matcher item = ITEM_LINK.matcher(path);
        if (item.find()) {
            return of(Map.of(
                    "01",
                    Objects.requireNonNullElse(item.group(1), ""),
                    "21",
                    GAPS.matcher(item.group(2).replace("%20", "")).replaceAll("")));
        }
        Matcher unit = UNIT_LINK.matcher(path);
        if (unit.find()) {
            return new LabelText("", "", unit.group(1));
        }
        String tight = GAPS.matcher(CAPTION.matcher(text).replaceFirst("")).replaceAll("");
        Map<String, String> elements = tight.startsWith("(")
                ? bracketed(tight)
                : tight.length() > Code.LENGTH + 1 ? unbracketed(tight) : Map.of();
        if (elements.containsKey("21") || elements.containsKey("00")) {
            return of(elements);
        }
        String bare = tight.replace("|", "");
        Matcher sscc = SSCC.matcher(bare);
        return new LabelText("", bare, sscc.matches() ? sscc.group(1) : "");
    }

    private static LabelText of(Map<String, String> elements) {
        String gtin = elements.getOrDefault("01", "");
        String sscc = elements.getOrDefault("00", "");
        return new LabelText(
                gtin.matches("[0-9]{8,14}") ? "0".repeat(GTIN_DIGITS - gtin.length()) + gtin : "",
                elements.getOrDefault("21", ""),
                sscc.matches("[0-9]{18}") ? sscc : "");
    }

    /** Empty when an identifier appears twice: these are two labels. */
    private static Map<String, String> bracketed(String text) {
        Map<String, String> elements = new HashMap<>();
        for (Matcher element = BRACKETED.matcher(text); element.find(); ) {
            if (elements.put(element.group(1), element.group(2)) != null) {
                return Map.of();
            }
        }
        return elements;
    }

    private static Map<String, String> unbracketed(String text) {
        Map<String, String> elements = new HashMap<>();
        List<String> others = new ArrayList<>();
        for (String piece : text.split("\\|")) {
            String rest = piece;
            while (!rest.isEmpty()) {
                Matcher predefined = PREDEFINED.matcher(rest);
                int end = predefined.lookingAt()
                        ? predefined.end()
                        : rest.startsWith("21") ? Math.min(rest.length(), 2 + Code.LENGTH) : 0;
                if (end == 0) {
                    others.add(rest);
                    break;
                }
                if (rest.matches("(00|01|21).*")
                        && elements.put(rest.substring(0, 2), rest.substring(2, end)) != null) {
                    return Map.of();
                }
                rest = rest.substring(end);
            }
        }
        if (!elements.containsKey("01") && !elements.containsKey("00") && !others.isEmpty()) {
            return Map.of();
        }
        if (elements.containsKey("01")) {
            others.forEach(rest -> behindLostSeparator(rest).ifPresent(code -> elements.putIfAbsent("21", code)));
        }
        return elements;
    }

    /** Text fields drop the separator behind a lot. The serial is then the last "21" that a well-formed code follows. */
    private static Optional<String> behindLostSeparator(String rest) {
        for (int at = rest.lastIndexOf("21", rest.length() - Code.LENGTH - 2);
                at > 0;
                at = rest.lastIndexOf("21", at - 1)) {
            String serial = rest.substring(at + 2, at + 2 + Code.LENGTH);
            if (Code.read(serial).isPresent()) {
                return Optional.of(serial);
            }
        }
        return Optional.empty();
    }

    /** The item's code in a text of any form; empty when there is none or it has a typing error. */
    public static Optional<Code> code(String seen) {
        return Code.read(of(seen).serial());
    }

    /** Whether the text is no code, but would be one on another keyboard. Nothing is looked up, so this tells nothing about issued codes. */
    public static boolean suggestsOtherKeyboard(String seen) {
        return code(seen).isEmpty() && !onOtherKeyboards(seen).isEmpty();
    }

    /** The codes that a scanner may have meant if the keyboard is set to another language. One in 32 typing errors looks the same. */
    public static List<Code> onOtherKeyboards(String seen) {
        return KEYBOARDS.entrySet().stream()
                .flatMap(keys -> {
                    StringBuilder meant = new StringBuilder();
                    seen.chars()
                            .limit(CHARACTERS_MAX)
                            .forEach(c -> meant.append(
                                    keys.getKey().indexOf(c) < 0
                                            ? (char) c
                                            : keys.getValue()
                                                    .charAt(keys.getKey().indexOf(c))));
                    return code(meant.toString()).stream();
                })
                .distinct()
                .toList();
    }
}
