package com.jitrace.app.consumer.resolver;

import com.jitrace.app.consumer.resolver.ElementString.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A GS1 Digital Link without scheme, host and leading path (GS1 Digital Link: URI syntax, section 4).
 *
 * @param path the primary key, then its qualifiers
 * @param attributes of the query, in their order
 */
public record DigitalLink(List<Element> path, List<Element> attributes) {
    public sealed interface Reading permits Read, NotRead {}

    /** The address is a Digital Link. */
    public record Read(DigitalLink link) implements Reading {}

    /**
     * The address is no Digital Link.
     *
     * @param why a sentence in English for the client
     */
    public record NotRead(String why) implements Reading {}

    private static final Pattern ADDRESS = Pattern.compile("(?i:https?)://([^/?#]+)(/[^?#]*)?(?:\\?([^#]*))?(?:#.*)?");
    private static final Pattern HOST = Pattern.compile("(?:[A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+])(?::[0-9]{1,5})?");
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");
    private static final String GTIN = "01";
    private static final String SERIAL = "21";
    private static final int GTIN_DIGITS = 14;

    public DigitalLink {
        path = List.copyOf(path);
        attributes = List.copyOf(attributes);
    }

    /** Reads a whole address. */
    public static Reading read(String address) {
        try {
            Matcher parts = ADDRESS.matcher(address);
            if (!parts.matches() || !HOST.matcher(parts.group(1)).matches()) {
                throw new Gs1SyntaxException("A GS1 Digital Link is a web address with a host name.");
            }
            return new Read(parse(
                    Optional.ofNullable(parts.group(2)).orElse(""),
                    Optional.ofNullable(parts.group(3)).orElse("")));
        } catch (Gs1SyntaxException none) {
            return new NotRead(String.valueOf(none.getMessage()));
        }
    }

    /**
     * Reads the path and query of a request; one trailing slash is ignored.
     *
     * @param rawPath still encoded
     * @param rawQuery without the question mark, or ""
     */
    public static Reading ofRequest(String rawPath, String rawQuery) {
        String path = rawPath.endsWith("/") ? rawPath.substring(0, rawPath.length() - 1) : rawPath;
        try {
            DigitalLink link = parse(path, rawQuery);
            if (path.split("/", -1).length != 2 * link.path().size() + 1) {
                throw new Gs1SyntaxException("The path begins with something that belongs to no GS1 Digital Link.");
            }
            return new Read(link);
        } catch (Gs1SyntaxException none) {
            return new NotRead(String.valueOf(none.getMessage()));
        }
    }

    private static DigitalLink parse(String rawPath, String rawQuery) throws Gs1SyntaxException {
        List<Element> path = path(rawPath);
        ApplicationIdentifier key = ApplicationIdentifiers.known(path.get(0).ai());
        List<Element> attributes = new ArrayList<>();
        for (String pair : rawQuery.split("[&;]")) {
            int equals = pair.indexOf('=');
            if (equals > 0 && DIGITS.matcher(pair.substring(0, equals)).matches()) {
                attributes.add(
                        attribute(key, pair.substring(0, equals), PercentEncoding.inQuery(pair.substring(equals + 1))));
            }
        }
        DigitalLink link = new DigitalLink(path, attributes);
        long different = link.all().map(Element::ai).distinct().count();
        if (different < path.size() + attributes.size()) {
            throw new Gs1SyntaxException("An application identifier stands there twice.");
        }
        new ElementString(link.all().toList()).checkTogether();
        return link;
    }

    /** Reads the path from the last primary key on; everything before it is ignored. */
    private static List<Element> path(String rawPath) throws Gs1SyntaxException {
        String[] segments = rawPath.split("/", -1);
        List<String> qualifiers = new ArrayList<>();
        for (int at = segments.length - 2; at > 0; at -= 2) {
            Optional<ApplicationIdentifier> identifier = ApplicationIdentifiers.find(segments[at]);
            if (identifier.isEmpty()) {
                throw new Gs1SyntaxException("\"" + segments[at] + "\" is no application identifier.");
            }
            if (identifier.get().takes(qualifiers)) {
                List<Element> path = new ArrayList<>();
                for (int i = at; i < segments.length; i += 2) {
                    path.add(element(segments[i], PercentEncoding.inPath(segments[i + 1])));
                }
                return path;
            }
            qualifiers.add(0, segments[at]);
        }
        throw new Gs1SyntaxException(
                "The path holds no primary key with its qualifiers in their order, like /01/{GTIN}/21/{serial}.");
    }

    private static Element attribute(ApplicationIdentifier key, String ai, String value) throws Gs1SyntaxException {
        ApplicationIdentifier known = ApplicationIdentifiers.known(ai);
        if (!known.attribute() || key.isQualifier(ai)) {
            throw new Gs1SyntaxException("(" + ai + ") may not stand in the query of this link.");
        }
        return element(ai, value);
    }

    /** Pads a GTIN of 8, 12 or 13 digits to 14. */
    private static Element element(String ai, String value) throws Gs1SyntaxException {
        boolean brief = ai.equals(GTIN)
                && DIGITS.matcher(value).matches()
                && List.of(8, 12, 13).contains(value.length());
        return Element.of(ai, brief ? "0".repeat(GTIN_DIGITS - value.length()) + value : value);
    }

    /**
     * Writes an element string as a link; its first primary key begins the path.
     *
     * @param stem scheme, host and leading path, without a trailing slash
     */
    static Optional<String> write(String stem, ElementString elements) {
        Optional<Element> key = elements.elements().stream()
                .filter(one -> ApplicationIdentifiers.find(one.ai())
                        .orElseThrow()
                        .key()
                        .isPresent())
                .findFirst();
        return key.flatMap(first -> write(stem, first, elements.elements()));
    }

    private static Optional<String> write(String stem, Element first, List<Element> elements) {
        ApplicationIdentifier key = ApplicationIdentifiers.find(first.ai()).orElseThrow();
        List<List<String>> sequences = key.key().orElse(List.of());
        List<Element> rest = elements.stream().filter(one -> !one.equals(first)).toList();
        List<Element> qualifiers = sequences.stream()
                .filter(sequence -> rest.stream().anyMatch(one -> sequence.contains(one.ai())))
                .findFirst()
                .stream()
                .flatMap(List::stream)
                .flatMap(ai -> rest.stream().filter(one -> one.ai().equals(ai)))
                .toList();
        List<Element> attributes =
                rest.stream().filter(one -> !qualifiers.contains(one)).toList();
        boolean fits = attributes.stream()
                .allMatch(one -> !key.isQualifier(one.ai())
                        && ApplicationIdentifiers.find(one.ai()).orElseThrow().attribute());
        return fits
                ? Optional.of(stem + new DigitalLink(join(first, qualifiers), attributes).address())
                : Optional.empty();
    }

    private static List<Element> join(Element first, List<Element> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    /** Path and query, encoded. */
    String address() {
        StringBuilder text = new StringBuilder(pathText());
        String before = "?";
        for (Element one : attributes) {
            text.append(before).append(one.ai()).append('=').append(PercentEncoding.encode(one.value()));
            before = "&";
        }
        return text.toString();
    }

    private String pathText() {
        StringBuilder text = new StringBuilder();
        path.forEach(one -> text.append('/').append(one.ai()).append('/').append(PercentEncoding.encode(one.value())));
        return text.toString();
    }

    private Stream<Element> all() {
        return Stream.concat(path.stream(), attributes.stream());
    }

    ElementString elements() {
        return new ElementString(all().toList());
    }

    /** The 14 digits of its GTIN; empty for another primary key. */
    public Optional<String> gtin() {
        return path.get(0).ai().equals(GTIN) ? Optional.of(path.get(0).value()) : Optional.empty();
    }

    public Optional<String> serial() {
        return path.stream()
                .filter(one -> one.ai().equals(SERIAL))
                .map(Element::value)
                .findFirst();
    }

    /** The path, then the same without its last qualifier, and so on down to the primary key alone. */
    public List<String> levels() {
        List<String> levels = new ArrayList<>();
        for (int size = path.size(); size > 0; size--) {
            levels.add(new DigitalLink(path.subList(0, size), List.of()).pathText());
        }
        return levels;
    }
}
