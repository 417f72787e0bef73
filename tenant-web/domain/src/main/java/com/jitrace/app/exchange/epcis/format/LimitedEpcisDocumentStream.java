package com.jitrace.app.exchange.epcis.format;

import com.jitrace.app.limit.XmlNameCounter;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** A document's bytes, which end in a refusal as soon as a limit is passed. So no parser holds more than one event of it. */
public final class LimitedEpcisDocumentStream extends FilterInputStream {
    public static final int DOCUMENT_BYTES_MAX = 32 << 20;
    public static final int EVENTS_MAX = 10_000;
    public static final int EVENT_BYTES_MAX = 2 << 20;
    public static final int EVENT_VALUES_MAX = 50_000;
    public static final int DEPTH_MAX = 32;
    static final int IDENTIFIERS_MAX = 100_000;
    static final int SCHEMA_ERRORS_MAX = 100_000;

    /** So many of each event are not counted, so that a document within its size is not refused for the standard's own namespaces. */
    private static final int USUAL_NAMESPACE_CHARACTERS = 256;

    private final XmlNameCounter names = new XmlNameCounter();
    private int schemaErrors;
    private long bytes;
    private long eventStart;
    private int values;
    private int events;
    /** Counted apart from the bytes, because each kept event repeats the document's namespaces. */
    private long keptCharacters;

    LimitedEpcisDocumentStream(InputStream in) {
        super(in);
    }

    @Override
    public int read() throws IOException {
        int next = in.read();
        count(next < 0 ? 0 : 1);
        return next;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int read = in.read(into, offset, length);
        count(Math.max(0, read));
        return read;
    }

    private void count(int more) {
        bytes += more;
        requireSize(bytes);
        require(bytes - eventStart, EVENT_BYTES_MAX, "bytes in an event or a header");
    }

    public static void requireSize(long documentBytes) {
        require(documentBytes, DOCUMENT_BYTES_MAX, "bytes in a document");
    }

    void value(int depth) {
        require(depth, DEPTH_MAX, "levels of nesting");
        require(++values, EVENT_VALUES_MAX, "values in an event or a header");
    }

    void name(String name) {
        if (!names.admit(name)) {
            throw refusal(XmlNameCounter.NAMES_MAX + " different names with " + XmlNameCounter.CHARACTERS_MAX
                    + " characters");
        }
    }

    void schemaError() {
        require(++schemaErrors, SCHEMA_ERRORS_MAX, "errors against the XML schema");
    }

    void eventEnded() {
        require(++events, EVENTS_MAX, "events in a document");
        eventStart = bytes;
        values = 0;
    }

    void keep(int characters) {
        keptCharacters += characters - USUAL_NAMESPACE_CHARACTERS;
        require(keptCharacters, DOCUMENT_BYTES_MAX, "characters of events, each counted with its namespaces,");
    }

    static void require(long found, long limit, String what) {
        if (found > limit) {
            throw refusal(limit + " " + what);
        }
    }

    private static EpcisException refusal(String limit) {
        return new EpcisException(
                EpcisException.Kind.CAPTURE_LIMIT, "At most " + limit + " are taken. Send less at once.");
    }
}
