package com.jitrace.app.consumer.resolver;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The application identifiers that this resolver knows, from {@code identifiers.txt}. */
final class ApplicationIdentifiers {
    private static final int DIGITS_MIN = 2;
    private static final int DIGITS_MAX = 4;
    private static final Map<String, ApplicationIdentifier> ALL = load();

    private ApplicationIdentifiers() {}

    static Map<String, ApplicationIdentifier> all() {
        return ALL;
    }

    static Optional<ApplicationIdentifier> find(String ai) {
        return Optional.ofNullable(ALL.get(ai));
    }

    static ApplicationIdentifier known(String ai) throws Gs1SyntaxException {
        return find(ai).orElseThrow(() ->
                new Gs1SyntaxException("(" + ai + ") is no application identifier of a GS1 Digital Link."));
    }

    /** The identifier at the beginning of a text. It is unambiguous, because no identifier is the beginning of another one. */
    static ApplicationIdentifier leading(String text) throws Gs1SyntaxException {
        for (int digits = DIGITS_MIN; digits <= Math.min(DIGITS_MAX, text.length()); digits++) {
            Optional<ApplicationIdentifier> found = find(text.substring(0, digits));
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw new Gs1SyntaxException("\"" + text + "\" does not begin with an application identifier.");
    }

    private static Map<String, ApplicationIdentifier> load() {
        Map<String, ApplicationIdentifier> all = new TreeMap<>();
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(ApplicationIdentifiers.class.getResourceAsStream("identifiers.txt")),
                StandardCharsets.UTF_8))) {
            lines.lines().filter(line -> !line.startsWith("#")).forEach(line -> add(all, line.split("\\|", -1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Map.copyOf(all);
    }

    private static void add(Map<String, ApplicationIdentifier> all, String[] columns) {
        String[] range = columns[0].strip().split("-");
        for (int ai = Integer.parseInt(range[0]); ai <= Integer.parseInt(range[range.length - 1]); ai++) {
            String name = String.format("%0" + range[0].length() + "d", ai);
            all.put(name, ApplicationIdentifier.read(name, columns[1], columns[2].strip(), columns[3].strip()));
        }
    }
}
