package com.jitrace.app.json;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ReadMemoryBudget;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParsingException;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.math.BigDecimal;

/**
 * JSON from outside that is well-formed and within the limits. It is counted token by token before a tree is built, because a tree takes up to
 * 75 times the memory of its text, and because the parser reports its own limits by exceptions that look like bugs.
 */
public final class JsonInput {
    public static final int DEPTH_MAX = 64;

    /** Texts, numbers, truth values, lists and objects together. */
    public static final int VALUES_MAX = 250_000;

    /** Of one text, name or number. */
    public static final int TEXT_BYTES_MAX = 2 << 20;

    /** Most characters of a number, and most places by which its exponent moves the point. */
    private static final int NUMBER_DIGITS_MAX = 1_000;

    // for the tree, and for the copies that binding makes
    private static final int HEAP_BYTES_PER_VALUE = 250;
    private static final int HEAP_BYTES_PER_BYTE = 8;

    /** A smaller tree needs no slot. */
    private static final long SMALL_HEAP_BYTES_MAX = 256L << 10;

    private static final int AT_ONCE_MAX = 2;
    private static final long WAIT_MILLIS_MAX = 10_000;
    private static final MemoryWorkSlots SLOTS = new MemoryWorkSlots("large JSON bodies", AT_ONCE_MAX, WAIT_MILLIS_MAX);

    /** Builds the tree, and takes from it what is kept. */
    @FunctionalInterface
    public interface Binder<T, E extends Exception> {
        T bind(InputStream json) throws E;
    }

    private final byte[] bytes;
    private final int values;

    private JsonInput(byte[] bytes, int values) {
        this.bytes = bytes;
        this.values = values;
    }

    /** Checks the first value of a text in UTF-8, UTF-16 or UTF-32; throws {@link UnreadableJsonException}. */
    public static JsonInput of(byte[] bytes) {
        TokenBytes tokenBytes = new TokenBytes(bytes);
        try (JsonParser parser = JsonFactory.parser(tokenBytes)) {
            return new JsonInput(bytes, countValues(parser, tokenBytes));
        } catch (UnreadableJsonException beyondLimit) {
            throw beyondLimit;
        } catch (RuntimeException malformed) {
            // the parser throws exceptions of many kinds, and their messages quote the text
            throw new UnreadableJsonException(
                    "This is not valid JSON" + lineOf(malformed) + ". Check its syntax and its encoding.");
        }
    }

    /** The same for a caller that has reserved the memory for the tree already. */
    public static void check(byte[] bytes) {
        of(bytes);
    }

    private static String lineOf(RuntimeException malformed) {
        return malformed instanceof JsonParsingException located
                        && located.getLocation() != null
                        && located.getLocation().getLineNumber() > 0
                ? " (line " + located.getLocation().getLineNumber() + ")"
                : "";
    }

    private static int countValues(JsonParser parser, TokenBytes tokenBytes) {
        int values = 0;
        int depth = 0;
        do {
            tokenBytes.beginToken();
            switch (parser.next()) {
                case START_OBJECT, START_ARRAY -> {
                    values++;
                    depth++;
                }
                case END_OBJECT, END_ARRAY -> depth--;
                case KEY_NAME -> {}
                case VALUE_NUMBER -> {
                    values++;
                    checkNumber(parser.getString());
                }
                case VALUE_STRING, VALUE_TRUE, VALUE_FALSE, VALUE_NULL -> values++;
            }
            if (depth > DEPTH_MAX) {
                throw new UnreadableJsonException(
                        "JSON may be nested " + DEPTH_MAX + " levels deep. Send fewer levels.");
            }
            if (values > VALUES_MAX) {
                throw new UnreadableJsonException("JSON may have " + VALUES_MAX + " values. Send less at once.");
            }
        } while (depth > 0);
        return values;
    }

    private static void checkNumber(String written) {
        if (written.length() > NUMBER_DIGITS_MAX
                || Math.abs((long) new BigDecimal(written).scale()) > NUMBER_DIGITS_MAX) {
            throw new UnreadableJsonException(
                    "A number in JSON may have " + NUMBER_DIGITS_MAX + " digits. Send a shorter one.");
        }
    }

    /** Calls the binder when there is memory for the tree; throws {@link com.jitrace.app.limit.NoFreeSlotException}. Call it outside transactions. */
    public <T, E extends Exception> T bind(Binder<T, E> binder) throws E {
        long heapBytes = (long) values * HEAP_BYTES_PER_VALUE + (long) bytes.length * HEAP_BYTES_PER_BYTE;
        // the memory first, so that a body which waits for it keeps no smaller one from a slot
        try (MemoryWorkSlots.Slot memory = ReadMemoryBudget.reserve(heapBytes);
                MemoryWorkSlots.Slot slot = heapBytes <= SMALL_HEAP_BYTES_MAX ? () -> {} : SLOTS.take()) {
            return binder.bind(new ByteArrayInputStream(bytes));
        }
    }

    /** Counts the bytes of the token that is being read, which the parser holds as a whole. */
    private static final class TokenBytes extends ByteArrayInputStream {
        private int tokenStart;

        TokenBytes(byte[] bytes) {
            super(bytes);
        }

        void beginToken() {
            tokenStart = pos;
        }

        @Override
        public synchronized int read(byte[] into, int offset, int length) {
            if (pos - tokenStart > TEXT_BYTES_MAX) {
                throw new UnreadableJsonException(
                        "A text in JSON may have " + TEXT_BYTES_MAX + " bytes. Send a shorter one.");
            }
            return super.read(into, offset, length);
        }
    }
}
