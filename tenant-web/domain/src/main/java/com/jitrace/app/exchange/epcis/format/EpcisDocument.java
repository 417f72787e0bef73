package com.jitrace.app.exchange.epcis.format;

import jakarta.json.JsonObject;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The events of a document in JSON or XML, each checked for its form. */
public final class EpcisDocument {

    private static final int LOOK_AHEAD_BYTES = 1_024;
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    /** @param fault of the XML schema, or "" */
    private record Unchecked(String text, String fault) {}

    private final List<Unchecked> unchecked = new ArrayList<>();
    private final Map<Integer, ValidatedEpcisEvent> events = new TreeMap<>();
    private final List<EpcisEventFault> faults = new ArrayList<>();
    private final Set<EpcisEventFault> warnings = new LinkedHashSet<>();
    private int identifiers;

    private EpcisDocument() {}

    /** Throws {@link EpcisException} when the document as a whole cannot be read, or passes a limit. A single event counts as a document. */
    public static EpcisDocument read(InputStream bytes) {
        EpcisDocument document = new EpcisDocument();
        LimitedEpcisDocumentStream limits = new LimitedEpcisDocumentStream(bytes);
        try {
            InputStream in = new BufferedInputStream(limits);
            in.mark(LOOK_AHEAD_BYTES);
            byte[] head = in.readNBytes(LOOK_AHEAD_BYTES);
            in.reset();
            if (new String(head, StandardCharsets.ISO_8859_1).matches("(?s)[^!-~]*<.*")) {
                new EpcisXmlReader(limits, document).read(in);
            } else {
                in.skipNBytes(
                        Arrays.mismatch(head, BYTE_ORDER_MARK) == BYTE_ORDER_MARK.length ? BYTE_ORDER_MARK.length : 0);
                EpcisJsonReader.read(in, limits, reader -> reader.readInto(document));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        document.unchecked.forEach(document::check);
        return document;
    }

    /** Reads any JSON object within the limits of an event, such as a query; throws {@link EpcisException}. */
    public static JsonObject readObject(InputStream bytes) {
        LimitedEpcisDocumentStream limits = new LimitedEpcisDocumentStream(bytes);
        return EpcisJsonReader.read(limits, limits, EpcisJsonReader::whole);
    }

    void add(String text, String fault) {
        unchecked.add(new Unchecked(text, fault));
    }

    void noteMasterData() {
        warnings.add(new EpcisEventFault(0, "epcis.master-data", "The master data of the document is not kept."));
    }

    private void check(Unchecked one) {
        int position = size() + 1;
        try {
            events.put(position, checked(one));
        } catch (EpcisException | DateTimeException e) {
            faults.add(new EpcisEventFault(position, "epcis.form", String.valueOf(e.getMessage())));
        }
        LimitedEpcisDocumentStream.require(
                identifiers, LimitedEpcisDocumentStream.IDENTIFIERS_MAX, "EPCs and classes in a document");
    }

    private ValidatedEpcisEvent checked(Unchecked one) {
        if (!one.fault().isEmpty()) {
            throw EpcisException.invalid(one.fault());
        }
        EpcisEvent event = EpcisEvent.of(one.text());
        String broken = EpcisEventSchema.brokenRules(
                one.text().startsWith("<") ? event.json().toString() : one.text());
        if (!broken.isEmpty()) {
            throw EpcisException.invalid(broken);
        }
        if (event.declaresError()) {
            // the hash leaves the declaration out, and so would not notice an undeclared prefix in it
            EpcisXmlWriter.convert(event);
        }
        if (ExtensionNamespaces.namesRemoteContext(event)) {
            warnings.add(
                    new EpcisEventFault(
                            0,
                            "epcis.remote-context",
                            "Remote contexts are not fetched. Declare prefixes in @context itself, or they are hashed as they stand."));
        }
        identifiers += Stream.concat(EpcisEvent.EPC_FIELDS.stream(), EpcisEvent.CLASS_FIELDS.stream())
                .mapToInt(field -> event.values(field).size())
                .sum();
        return ValidatedEpcisEvent.of(one.text(), event);
    }

    /** Those of valid form, by their place in the document, from 1. */
    public Map<Integer, ValidatedEpcisEvent> events() {
        return Collections.unmodifiableMap(events);
    }
    /** One for each other event. */
    public List<EpcisEventFault> faults() {
        return List.copyOf(faults);
    }

    public int size() {
        return events.size() + faults.size();
    }

    public List<EpcisEventFault> warnings() {
        return List.copyOf(warnings);
    }
}
