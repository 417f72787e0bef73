package com.jitrace.app.exchange.epcis.format;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Stream;

/** Cuts a JSON document into the texts of its events. Numbers keep their spelling and members their order. */
final class EpcisJsonReader {
    private static final Set<String> EVENT_LISTS =
            Set.of("/epcisBody/eventList", "/epcisBody/queryResults/resultsBody/eventList");
    private static final String CONTEXT = "@context";
    /** Stands for each path that cannot lead to the list of events. */
    private static final String OFF_PATH = "-";

    private static final int PATH_NAME_CHARACTERS_MAX = 100;

    /** An object's members without its braces, apart from its context. */
    private record Members(String text, String context) {}

    /** The parser copies an unfinished token after each read, so short reads would make a long one take seconds. */
    private static final class FillingReader extends InputStreamReader {
        private static final int READ_CHARACTERS_MAX = 128 << 10;

        FillingReader(InputStream in) {
            super(in, StandardCharsets.UTF_8.newDecoder());
        }

        @Override
        public int read(char[] into, int offset, int length) throws IOException {
            int wanted = Math.min(length, READ_CHARACTERS_MAX);
            int filled = 0;
            while (filled < wanted) {
                int read = super.read(into, offset + filled, wanted - filled);
                if (read < 0) {
                    return filled == 0 ? read : filled;
                }
                filled += read;
            }
            return filled;
        }
    }

    private final JsonParser parser;
    private final LimitedEpcisDocumentStream limits;
    private final Deque<Members> events = new ArrayDeque<>();
    private boolean hasEventList;

    private EpcisJsonReader(JsonParser parser, LimitedEpcisDocumentStream limits) {
        this.parser = parser;
        this.limits = limits;
    }

    static <T> T read(InputStream in, LimitedEpcisDocumentStream limits, Function<EpcisJsonReader, T> work) {
        try (JsonParser parser = JsonTreeEditor.PROVIDER.createParser(new FillingReader(in))) {
            return work.apply(new EpcisJsonReader(parser, limits));
        } catch (JsonException | NoSuchElementException e) {
            if (e.getCause() instanceof CharacterCodingException) {
                throw EpcisException.invalid("The JSON is not UTF-8. Save it in that encoding.");
            }
            if (e.getCause() instanceof IOException broken) {
                throw new UncheckedIOException(broken);
            }
            throw EpcisException.invalid("This is neither JSON nor XML: " + e.getMessage());
        }
    }

    JsonObject whole() {
        return JsonFactory.read("{" + object(parser.next(), OFF_PATH, 1).text() + "}");
    }

    EpcisDocument readInto(EpcisDocument document) {
        Members root = object(parser.next(), "", 1);
        if (parser.hasNext()) {
            throw EpcisException.invalid("Send one document at a time.");
        }
        EpcisEvent envelope = EpcisEvent.of("{" + root.text() + "}");
        String type = envelope.word("type");
        if (type.endsWith("Event")) {
            document.add(kept(root.text(), contexts(root.context())), "");
            return document;
        }
        if (!Set.of("EPCISDocument", "EPCISQueryDocument").contains(type) || !hasEventList) {
            throw EpcisException.invalid(
                    "The type must be EPCISDocument or EPCISQueryDocument with an eventList in its epcisBody, or that of an event.");
        }
        if (type.equals("EPCISDocument")
                && (!envelope.word("schemaVersion").startsWith("2")
                        || envelope.word("creationDate").isEmpty())) {
            throw EpcisException.invalid("An EPCISDocument needs a creationDate and the schemaVersion 2.0.");
        }
        if (root.text().contains("\"vocabularyElementList\":[{")) {
            document.noteMasterData();
        }
        List<JsonValue> shared = contexts(root.context());
        while (!events.isEmpty()) {
            Members event = events.remove();
            // of two equal contexts the later one counts
            String text = kept(
                    event.text(),
                    Stream.concat(shared.stream(), contexts(event.context()).stream()).toList().reversed().stream()
                            .distinct()
                            .toList()
                            .reversed());
            limits.keep(text.length());
            document.add(text, "");
        }
        return document;
    }

    private static List<JsonValue> contexts(String written) {
        return written.isEmpty()
                ? List.of()
                : EpcisEvent.of("{\"all\":" + written + "}").values("all");
    }

    private static String kept(String members, List<JsonValue> contexts) {
        return "{\"@context\":" + JsonFactory.array(contexts).build() + (members.isEmpty() ? "" : ",") + members + "}";
    }

    private Members object(JsonParser.Event start, String path, int depth) {
        if (start != JsonParser.Event.START_OBJECT) {
            throw invalid("A document and each of its events must be an object");
        }
        StringJoiner text = new StringJoiner(",");
        Set<String> names = new HashSet<>();
        String context = "";
        while (parser.next() != JsonParser.Event.END_OBJECT) {
            String name = parser.getString();
            if (!names.add(name)) {
                throw invalid("The field " + name + " appears twice");
            }
            String value = value(
                    parser.next(),
                    path.equals(OFF_PATH) || name.length() > PATH_NAME_CHARACTERS_MAX ? OFF_PATH : path + "/" + name,
                    depth + 1);
            if (name.equals(CONTEXT)) {
                context = value;
            } else {
                text.add(quoted(name) + ":" + value);
            }
        }
        return new Members(text.toString(), context);
    }

    private String value(JsonParser.Event start, String path, int depth) {
        limits.value(
                start == JsonParser.Event.START_OBJECT || start == JsonParser.Event.START_ARRAY ? depth : depth - 1);
        return switch (start) {
            case START_OBJECT -> {
                Members inner = object(start, path, depth);
                yield inner.context().isEmpty()
                        ? "{" + inner.text() + "}"
                        : kept(inner.text(), contexts(inner.context()));
            }
            case START_ARRAY -> array(path, depth);
            case VALUE_STRING -> quoted(parser.getString());
            case VALUE_NUMBER -> {
                if (EpcisEventHash.number(parser.getString()).isEmpty()) {
                    throw invalid("A number has more than 100 digits, or an exponent above 99");
                }
                yield parser.getString();
            }
            default -> parser.getValue().toString();
        };
    }

    private String array(String path, int depth) {
        boolean ofEvents = EVENT_LISTS.contains(path);
        hasEventList |= ofEvents;
        StringJoiner text = new StringJoiner(",", "[", "]");
        for (JsonParser.Event next = parser.next(); next != JsonParser.Event.END_ARRAY; next = parser.next()) {
            if (ofEvents) {
                events.add(object(next, OFF_PATH, depth + 1));
                limits.eventEnded();
            } else {
                text.add(value(next, OFF_PATH, depth + 1));
            }
        }
        return text.toString();
    }

    private String quoted(String text) {
        boolean plain = true;
        for (int at = 0; plain && at < text.length(); at++) {
            char next = text.charAt(at);
            plain = next >= ' ' && next != '"' && next != '\\' && !Character.isSurrogate(next);
        }
        if (plain) {
            return '"' + text + '"';
        }
        if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw invalid("A text has half of a surrogate pair");
        }
        return JsonTreeEditor.PROVIDER.createValue(text).toString();
    }

    private EpcisException invalid(String what) {
        return EpcisException.invalid(what + " (line " + parser.getLocation().getLineNumber() + ").");
    }
}
