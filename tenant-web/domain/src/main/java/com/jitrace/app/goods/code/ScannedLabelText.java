package com.jitrace.app.goods.code;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.text.SpellingNormaliser;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a scanned, pasted or typed text names (docs/integrate/inputs.md). No part is checked here, and a missing one is "". The gate's page has the same
 * rules in {@code label-text.js}, for the time without a network.
 *
 * @param gtin 14 digits
 * @param serial without blanks and dashes; the whole text if that has no parts
 * @param sscc 18 digits
 * @param lot as it is written
 * @param expires like "2038-07-31", as are the other two days; a misprinted one is no day of the calendar
 */
public record ScannedLabelText(
        String gtin, String serial, String sscc, String lot, String made, String expires, String bestBefore) {

    private static final ScannedLabelText NOTHING = new ScannedLabelText("", "", "", "", "", "", "");
    private static final int CHARACTERS_MAX = 2_000;
    private static final int GTIN_DIGITS = 14;

    /** Quotes, the symbology identifier of ISO/IEC 15424, and the mark of an encoding (ECI). */
    private static final Pattern WRAPPING = Pattern.compile(
            "^[\\x00-\\x20'\"‘“„<]*+(?:][A-Za-z][0-9A-Za-z])?(?:\\\\0000[0-9]{2})?|[\\x00-\\x20'\"’”“>.,;。]{1,8}$");

    private static final Pattern SEPARATOR =
            Pattern.compile("(?i)[<{\\[](?:GS|RS|EOT|FNC1)[>}\\]]|[\\x1d\\x1e\\x04␝␞␄|~^]");
    private static final Pattern CAPTION = Pattern.compile("^[\\p{L} ./]{1,24}:(?!/)");
    private static final Pattern GAPS = Pattern.compile("[\\s-]+");
    private static final Pattern ITEM_LINK =
            Pattern.compile("(?i)/(?:01/([0-9]{8,14})(?:/22/[^/]+|/10/([^/]+)){0,2}/21|c(?!/.*/21/))/([^/|]+)");
    private static final Pattern PRODUCT_LINK =
            Pattern.compile("/01/([0-9]{8,14})(?:/22/[^/]+)?(?:/10/([^/|]+))?[/|]?$");
    private static final Pattern HIDDEN_CODE_LINK = Pattern.compile("(?i)/h/([0-9A-Z]{20})(?:[0-9A-Z]{13})?[/|]?$");
    private static final Pattern UNIT_LINK = Pattern.compile("/00/([0-9]{18})(?:[/|]|$)");
    private static final Pattern BETWEEN_LABELS = Pattern.compile("(?i)[\\s\\p{Z},;，；]+|(?=https?://)");
    private static final Pattern CODE_FORM = Pattern.compile("[0-9A-Za-z]{" + Code.LENGTH + "}");
    private static final Pattern GTIN = Pattern.compile("[0-9]{8,14}");
    private static final Pattern DATE = Pattern.compile("([0-9]{2})?([0-9]{2})([0-9]{2})([0-9]{2})");

    private static final Pattern SSCC = Pattern.compile("(?:00)?([0-9]{18})");

    private static final Pattern SCANNER_FRAME =
            Pattern.compile("^[\\x00-\\x20]*+(?:][A-Za-z][0-9A-Za-z])?(?:\\\\0000[0-9]{2})?\\|?|[\\x00-\\x20|]{1,8}$");
    private static final Pattern WEB_LINK = Pattern.compile("(?i)https?://([^/?#]+)(.*)");
    private static final Pattern SGTIN_URN =
            Pattern.compile("urn:epc:id:sgtin:(?=[0-9.]{14}\\.)([0-9]{4,12})\\.([0-9])([0-9]*)\\.(.+)");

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

    /** A text with several labels names nothing, so that none of them is dropped unseen. */
    public static ScannedLabelText of(String seen) {
        if (seen.length() == Code.LENGTH && !seen.startsWith("00") && CrockfordBase32.areSymbols(seen)) {
            // the usual case, of which one request can have thousands
            return new ScannedLabelText("", seen, "", "", "", "", "");
        }
        return seen.length() > CHARACTERS_MAX || hasSeveral(seen) ? NOTHING : ofOne(seen);
    }

    /** The same, but also for a label or link that has a GTIN, perhaps a lot, and no serial. */
    public static ScannedLabelText ofProduct(String seen) {
        ScannedLabelText item = of(seen);
        if (!item.gtin.isEmpty() || seen.length() > CHARACTERS_MAX) {
            return item;
        }
        String text = unwrapped(seen);
        Matcher link = PRODUCT_LINK.matcher(text.split("[?#]", 2)[0]);
        return ofElements(
                link.find()
                        ? Map.of(
                                Gs1ElementStringSplitter.GTIN, link.group(1),
                                Gs1ElementStringSplitter.LOT, unescaped(Objects.requireNonNullElse(link.group(2), "")))
                        : Gs1ElementStringSplitter.ofAnyLength(text.replace(" ", "")));
    }

    private static String unwrapped(String seen) {
        return WRAPPING.matcher(
                        SEPARATOR.matcher(SpellingNormaliser.plain(seen)).replaceAll("|"))
                .replaceAll("");
    }

    /** Whether the text has the labels of several items or units. */
    public static boolean hasSeveral(String seen) {
        String[] words = BETWEEN_LABELS.split(seen.substring(0, Math.min(seen.length(), CHARACTERS_MAX)), -1);
        if (words.length == 1) {
            return false;
        }
        List<ScannedLabelText> labels =
                Stream.of(words).map(ScannedLabelText::ofOne).toList();
        long units = labels.stream()
                .map(ScannedLabelText::sscc)
                .filter(sscc -> !sscc.isEmpty())
                .distinct()
                .count();
        long items = labels.stream()
                .filter(label ->
                        label.sscc.isEmpty() && CODE_FORM.matcher(label.serial).matches())
                .map(ScannedLabelText::serial)
                .distinct()
                .count();
        // one element string can name a unit and the item in it
        return (seen.contains("/") ? items + units : Math.max(items, units)) > 1;
    }

    private static ScannedLabelText ofOne(String seen) {
        if (seen.length() == Code.LENGTH
                && !seen.startsWith("00")
                && CODE_FORM.matcher(seen).matches()) {
            return ofElements(Map.of(Gs1ElementStringSplitter.SERIAL, seen));
        }
        String text = unwrapped(seen);
        return ofLink(text).orElseGet(() -> ofString(CAPTION.matcher(text).replaceFirst("")));
    }

    private static Optional<ScannedLabelText> ofLink(String text) {
        String path = text.split("[?#]", 2)[0];
        Matcher hidden = HIDDEN_CODE_LINK.matcher(path);
        if (hidden.find()) {
            return Optional.of(ofElements(Map.of(Gs1ElementStringSplitter.SERIAL, hidden.group(1))));
        }
        Matcher item = ITEM_LINK.matcher(path);
        if (!item.find()) {
            return UNIT_LINK
                    .matcher(path)
                    .results()
                    .findFirst()
                    .map(unit -> ofElements(Map.of(Gs1ElementStringSplitter.SSCC, unit.group(1))));
        }
        Map<String, String> elements = new HashMap<>(Gs1ElementStringSplitter.ofQuery(text));
        elements.put(Gs1ElementStringSplitter.GTIN, Objects.requireNonNullElse(item.group(1), ""));
        Optional.ofNullable(item.group(2))
                .ifPresent(lot -> elements.put(Gs1ElementStringSplitter.LOT, Gs1ElementStringSplitter.decoded(lot)));
        elements.put(
                Gs1ElementStringSplitter.SERIAL,
                GAPS.matcher(item.group(3).replace("%20", "")).replaceAll(""));
        return Optional.of(ofElements(elements));
    }

    private static ScannedLabelText ofString(String text) {
        String tight = GAPS.matcher(text).replaceAll("");
        Map<String, String> elements = new HashMap<>(Gs1ElementStringSplitter.of(tight));
        if (elements.containsKey(Gs1ElementStringSplitter.SERIAL)
                || elements.containsKey(Gs1ElementStringSplitter.SSCC)) {
            // blanks and dashes only group the other elements, but belong to a lot
            elements.computeIfPresent(
                    Gs1ElementStringSplitter.LOT,
                    (identifier, lot) -> Stream.of(text.strip(), text.replaceAll("\\s", ""))
                            .map(loose -> Gs1ElementStringSplitter.of(loose)
                                    .getOrDefault(identifier, "")
                                    .strip())
                            .filter(written ->
                                    GAPS.matcher(written).replaceAll("").equals(lot))
                            .findFirst()
                            .orElse(lot));
            return ofElements(elements);
        }
        String bare = tight.replace("|", "");
        Matcher sscc = SSCC.matcher(bare);
        return ofElements(Map.of(
                Gs1ElementStringSplitter.SERIAL,
                bare,
                Gs1ElementStringSplitter.SSCC,
                sscc.matches() ? sscc.group(1) : ""));
    }

    private static ScannedLabelText ofElements(Map<String, String> elements) {
        String gtin = elements.getOrDefault(Gs1ElementStringSplitter.GTIN, "");
        Matcher sscc = SSCC.matcher(elements.getOrDefault(Gs1ElementStringSplitter.SSCC, ""));
        return new ScannedLabelText(
                GTIN.matcher(gtin).matches() ? "0".repeat(GTIN_DIGITS - gtin.length()) + gtin : "",
                elements.getOrDefault(Gs1ElementStringSplitter.SERIAL, ""),
                sscc.matches() ? sscc.group(1) : "",
                elements.getOrDefault(Gs1ElementStringSplitter.LOT, ""),
                day(elements.getOrDefault(Gs1ElementStringSplitter.MADE, ""), month -> month.atDay(1)),
                day(elements.getOrDefault(Gs1ElementStringSplitter.EXPIRES, ""), YearMonth::atEndOfMonth),
                day(elements.getOrDefault(Gs1ElementStringSplitter.BEST_BEFORE, ""), YearMonth::atEndOfMonth));
    }

    /** @param ofMonth what the day 00 means */
    private static String day(String digits, Function<YearMonth, LocalDate> ofMonth) {
        Matcher date = DATE.matcher(digits);
        if (!date.matches()) {
            return digits;
        }
        String month = Objects.requireNonNullElse(date.group(1), "20") + date.group(2) + "-" + date.group(3);
        return date.group(4).equals("00") && date.group(3).matches("0[1-9]|1[0-2]")
                ? ofMonth.apply(YearMonth.parse(month)).toString()
                : month + "-" + date.group(4);
    }

    /** The text as a serial that JiTrace did not make, in which only the widths of characters may be tidied. Empty for several labels. */
    public static Optional<PrintedSerial> printed(String seen) {
        if (seen.length() > CHARACTERS_MAX || seen.indexOf("://") != seen.lastIndexOf("://")) {
            return Optional.empty();
        }
        String text = SCANNER_FRAME
                .matcher(SEPARATOR.matcher(SpellingNormaliser.plain(seen)).replaceAll("|"))
                .replaceAll("");
        Matcher link = WEB_LINK.matcher(text);
        Matcher urn = SGTIN_URN.matcher(text);
        if (link.matches()) {
            Matcher item = ITEM_LINK.matcher(text.split("[?#]", 2)[0]);
            return item.find() && item.group(1) != null
                    ? besideGtin(item.group(1), unescaped(item.group(3)))
                    : PrintedSerial.of("", link.group(1).toLowerCase(Locale.ROOT) + link.group(2));
        } else if (urn.matches()) {
            return besideGtin(
                    Gtin.withCheck(urn.group(2) + urn.group(1) + urn.group(3)).value(), unescaped(urn.group(4)));
        } else if (text.startsWith(PrintedSerial.URN)) {
            return PrintedSerial.of("", unescaped(text.substring(PrintedSerial.URN.length())));
        }
        Map<String, String> elements = Gs1ElementStringSplitter.ofAnyLength(text);
        return elements.containsKey(Gs1ElementStringSplitter.GTIN)
                        && elements.containsKey(Gs1ElementStringSplitter.SERIAL)
                ? besideGtin(
                        elements.get(Gs1ElementStringSplitter.GTIN).strip(),
                        elements.get(Gs1ElementStringSplitter.SERIAL).strip())
                : PrintedSerial.of("", Gs1ElementStringSplitter.makersMark(text));
    }

    /** The same without quotes, a caption and blanks. These can belong to a serial, so look it up only if the text as it is names nothing. */
    static Optional<PrintedSerial> tidied(String seen) {
        if (seen.length() > CHARACTERS_MAX) {
            return Optional.empty();
        }
        String bare = WRAPPING.matcher(SpellingNormaliser.plain(seen).replace('`', '\''))
                .replaceAll("");
        String tidy = CAPTION.matcher(bare).replaceFirst("").replace(" ", "");
        return tidy.equals(seen) ? Optional.empty() : printed(tidy);
    }

    private static Optional<PrintedSerial> besideGtin(String gtin, String serial) {
        return GTIN.matcher(gtin).matches()
                ? PrintedSerial.of("0".repeat(GTIN_DIGITS - gtin.length()) + gtin, serial)
                : Optional.empty();
    }

    /** A part of a link or URN without its escapes. */
    public static String unescaped(String part) {
        return Gs1ElementStringSplitter.decoded(part);
    }

    /** The item's code in a text of any form; empty when there is none or it has a typing error. */
    public static Optional<Code> code(String seen) {
        return Code.read(of(seen).serial());
    }

    /** The code or serial of a scan without its other parts, to call the item in an answer. Nothing is looked up. */
    public static String shown(String seen, Function<Code, String> codeForm) {
        return code(seen)
                .map(codeForm)
                .or(() -> printed(seen).map(PrintedSerial::text))
                .orElse(seen);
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
