package com.jitrace.app.exchange.epcis.format;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes EPC URNs and GS1 Digital Links of any host as canonical Digital Links (EPC Tag Data Standard 2.0, clause 7). */
public final class Epc {
    public static final String HOST = "https://id.gs1.org";
    private static final Pattern URN =
            Pattern.compile("urn:epc:(id|class|idpat):([a-z]+):(\\d{4,12})\\.(([^.]*)(?:\\.(.*))?)");
    private static final Pattern LINK = Pattern.compile(
            "https?://[^?#]*?/(?:01/(\\d{8}|\\d{12,14})|(00/\\d{18}|41[47]/\\d{13}|(?:25[35]|8003)/\\d{13}[^/?#]*|402/\\d{17}|(?:8006|801[78])/\\d{18}|(?:401|8004|8010)/\\d{4}[^/?#]*))((?:/\\d{2,4}/[^/?#]+){0,4})/?(?:[?#].*)?");

    /** The usual canonical link, which is much cheaper to recognise than to take apart. */
    private static final Pattern PLAIN_ITEM = Pattern.compile(Pattern.quote(HOST) + "/01/\\d{14}/21/\\w++");

    private static final Pattern DIGITS = Pattern.compile("\\d*");
    private static final Pattern RESERVED = Pattern.compile("[!()*+,:;=]");
    /** From the finest to the coarsest; a canonical link keeps only one. */
    private static final List<String> QUALIFIERS = List.of("21", "235", "8011", "254", "10");

    private static final int GTIN_DIGITS = 14;

    /** The first version of GS1 Digital Link had these words for application identifiers. */
    private static final Map<String, String> SHORT_NAMES = Map.ofEntries(
            Map.entry("gtin", "01"),
            Map.entry("itip", "8006"),
            Map.entry("cpid", "8010"),
            Map.entry("gln", "414"),
            Map.entry("party", "417"),
            Map.entry("gsrnp", "8017"),
            Map.entry("gsrn", "8018"),
            Map.entry("gcn", "255"),
            Map.entry("sscc", "00"),
            Map.entry("gdti", "253"),
            Map.entry("ginc", "401"),
            Map.entry("gsin", "402"),
            Map.entry("grai", "8003"),
            Map.entry("giai", "8004"),
            Map.entry("cpv", "22"),
            Map.entry("lot", "10"),
            Map.entry("ser", "21"));

    private static final Pattern SHORT_NAME = Pattern.compile("/(" + String.join("|", SHORT_NAMES.keySet()) + ")/");

    private Epc() {}

    /** Whether any link in the text may have one. */
    static boolean hasShortName(String text) {
        for (int from = text.indexOf('/'), to = text.indexOf('/', from + 1);
                to >= 0;
                from = to, to = text.indexOf('/', from + 1)) {
            if (SHORT_NAMES.containsKey(text.substring(from + 1, to))) {
                return true;
            }
        }
        return false;
    }

    /** What is no Digital Link with short names stays as it is. */
    static String withNumericKeys(String uri) {
        String numeric = uri.startsWith("http") && hasShortName(uri)
                ? SHORT_NAME.matcher(uri).replaceAll(name -> "/" + SHORT_NAMES.get(name.group(1)) + "/")
                : uri;
        return !numeric.equals(uri) && LINK.matcher(numeric).matches() ? numeric : uri;
    }

    /** What is no GS1 identifier stays as it is. */
    public static String canonical(String uri) {
        if (uri.startsWith("urn:epc:")) {
            Matcher urn = URN.matcher(uri);
            String path = urn.matches() ? ofUrn(urn) : "";
            return path.isEmpty() ? uri : HOST + escaped(path);
        }
        if (!uri.startsWith("http") || PLAIN_ITEM.matcher(uri).matches()) {
            return uri;
        }
        Matcher link = LINK.matcher(uri);
        if (!link.matches()) {
            return uri;
        }
        String gtin = link.group(1);
        return HOST
                + escaped("/" + (gtin == null ? link.group(2) : "01/" + "0".repeat(GTIN_DIGITS - gtin.length()) + gtin)
                        + finest(link.group(3)));
    }

    /** The value of an application identifier in a canonical link, or "". */
    public static String part(String canonical, String identifier) {
        return canonical.startsWith(HOST + "/") ? valueIn(canonical.substring(HOST.length()), identifier) : "";
    }

    private static String valueIn(String path, String identifier) {
        String[] parts = path.split("/", -1);
        for (int at = 1; at + 1 < parts.length; at += 2) {
            if (parts[at].equals(identifier)) {
                return parts[at + 1];
            }
        }
        return "";
    }

    private static String finest(String qualifiers) {
        for (String identifier : QUALIFIERS) {
            String value = valueIn(qualifiers, identifier);
            if (!value.isEmpty()) {
                return qualified(identifier, value);
            }
        }
        return "";
    }

    private static String ofUrn(Matcher urn) {
        String prefix = urn.group(3);
        String reference = urn.group(5);
        String written = Objects.requireNonNullElse(urn.group(6), "");
        String serial = urn.group(1).equals("idpat") ? written.replaceFirst("\\*$", "") : written;
        return switch (urn.group(2)) {
            case "giai" -> "/8004/" + prefix + urn.group(4);
            case "ginc" -> "/401/" + prefix + urn.group(4);
            case "cpi" -> "/8010/" + prefix + reference + qualified("8011", serial);
            default -> DIGITS.matcher(reference).matches() ? ofNumericKey(urn.group(2), prefix, reference, serial) : "";
        };
    }

    private static String ofNumericKey(String scheme, String prefix, String reference, String serial) {
        String key = withCheck(prefix + reference);
        String indicatorFirst =
                reference.isEmpty() ? key : withCheck(reference.charAt(0) + prefix + reference.substring(1));
        return switch (scheme) {
            case "sgtin" -> "/01/" + indicatorFirst + qualified("21", serial);
            case "lgtin" -> "/01/" + indicatorFirst + qualified("10", serial);
            case "upui" -> "/01/" + indicatorFirst + qualified("235", serial);
            case "sscc" -> "/00/" + indicatorFirst;
            case "sgln" -> "/414/" + key + qualified("254", serial);
            case "pgln" -> "/417/" + key;
            case "grai" -> "/8003/0" + key + serial;
            case "gdti" -> "/253/" + key + serial;
            case "sgcn" -> "/255/" + key + serial;
            case "gsin" -> "/402/" + key;
            case "gsrn" -> "/8018/" + key;
            case "gsrnp" -> "/8017/" + key;
            case "itip" -> {
                String[] piece = serial.split("\\.", 3);
                yield piece.length < 3
                        ? ""
                        : "/8006/" + indicatorFirst + piece[0] + piece[1] + qualified("21", piece[2]);
            }
            default -> "";
        };
    }

    /** The extension 0 of a location means that it has none. */
    private static String qualified(String identifier, String value) {
        return value.isEmpty() || (identifier.equals("254") && value.equals("0")) ? "" : "/" + identifier + "/" + value;
    }

    private static String escaped(String path) {
        return RESERVED.matcher(path)
                .replaceAll(sign -> "%"
                        + HexFormat.of().withUpperCase().toHexDigits((byte)
                                sign.group().charAt(0)));
    }

    private static String withCheck(String digits) {
        int sum = 0;
        for (int at = 0; at < digits.length(); at++) {
            sum += (digits.charAt(at) - '0') * ((digits.length() - at) % 2 == 1 ? 3 : 1);
        }
        return digits + (10 - sum % 10) % 10;
    }
}
