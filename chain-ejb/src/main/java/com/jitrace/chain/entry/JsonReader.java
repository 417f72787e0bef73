package com.jitrace.chain.entry;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads JSON in the chain's canonical form: RFC 8785 without fractions and null, with limits for numbers and depth. Each rule is checked while the
 * bytes are read, so the value need not be written again and compared. Throws {@link MalformedStatementException} for everything else.
 */
final class JsonReader {
    private static final int DIGITS_MAX = 16;

    private final byte[] bytes;
    private int at;

    private JsonReader(byte[] bytes) {
        this.bytes = bytes;
    }

    static CanonicalJson readCanonical(byte[] bytes) {
        JsonReader reader = new JsonReader(bytes);
        if (reader.peek() != '{') {
            throw MalformedStatementException.form("not an object");
        }
        CanonicalJson object = reader.object(1);
        if (reader.at != bytes.length) {
            throw reader.wrong("the end");
        }
        return object;
    }

    private Json value(int depth) {
        int first = peek();
        if (depth > ChainLimits.JSON_DEPTH_MAX && (first == '{' || first == '[')) {
            throw MalformedStatementException.form("deeper than " + ChainLimits.JSON_DEPTH_MAX);
        }
        return switch (first) {
            case '{' -> object(depth);
            case '[' -> array(depth);
            case '"' -> new Json.Text(string());
            case 't' -> word("true", new Json.Flag(true));
            case 'f' -> word("false", new Json.Flag(false));
            default -> number();
        };
    }

    private CanonicalJson object(int depth) {
        expect('{');
        CanonicalJson.Ascending fields = new CanonicalJson.Ascending();
        if (peek() == '}') {
            at++;
            return fields.object();
        }
        while (true) {
            String name = string();
            expect(':');
            if (!fields.add(name, value(depth + 1))) {
                throw MalformedStatementException.form(
                        "not in canonical form: field " + name + " is twice there or out of order");
            }
            if (peek() == '}') {
                at++;
                return fields.object();
            }
            expect(',');
        }
    }

    private Json array(int depth) {
        List<Json> values = new ArrayList<>();
        expect('[');
        if (peek() == ']') {
            at++;
            return new Json.Array(values);
        }
        while (true) {
            values.add(value(depth + 1));
            if (peek() == ']') {
                at++;
                return new Json.Array(values);
            }
            expect(',');
        }
    }

    private Json word(String word, Json value) {
        for (int i = 0; i < word.length(); i++) {
            expect(word.charAt(i));
        }
        return value;
    }

    /** Accepts only the shortest form: no plus sign, no leading zero, no minus zero. */
    private Json number() {
        boolean negative = peek() == '-';
        if (negative) {
            at++;
        }
        int start = at;
        long value = 0;
        while (at < bytes.length && bytes[at] >= '0' && bytes[at] <= '9') {
            if (at - start == DIGITS_MAX) {
                throw wrong("a whole number of at most " + DIGITS_MAX + " digits");
            }
            value = 10 * value + (bytes[at++] - '0');
        }
        if (at == start || bytes[start] == '0' && (at - start > 1 || negative)) {
            throw wrong("a whole number in its shortest form");
        }
        if (value > ChainLimits.NUMBER_MAX) {
            throw MalformedStatementException.form("beyond 2^53-1: " + value);
        }
        return new Json.Whole(negative ? -value : value);
    }

    private String string() {
        expect('"');
        int start = at;
        while (true) {
            int c = peek();
            if (c == '"') {
                @SuppressWarnings("deprecation") // every byte here is ASCII; this constructor is the fastest
                String text = new String(bytes, 0, start, at - start);
                at++;
                return text;
            } else if (c == '\\' || c < 0) {
                return unusual(start);
            } else if (c < 0x20) {
                throw wrong("an escaped control character");
            }
            at++;
        }
    }

    /** Reads the rest of a text that has escapes or bytes beyond ASCII; {@code at} is at the first of them. */
    private String unusual(int start) {
        StringBuilder out = new StringBuilder();
        int plain = start;
        while (true) {
            int c = peek();
            if (c == '"') {
                out.append(utf8(plain, at++));
                return out.toString();
            } else if (c == '\\') {
                out.append(utf8(plain, at++)).append(escape());
                plain = at;
            } else if (c >= 0 && c < 0x20) {
                throw wrong("an escaped control character");
            } else {
                at++;
            }
        }
    }

    private String utf8(int from, int to) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, from, to - from))
                    .toString();
        } catch (CharacterCodingException e) {
            throw MalformedStatementException.form("not UTF-8");
        }
    }

    /** Accepts the escapes that RFC 8785 §3.2.2.2 prescribes and no others. */
    private char escape() {
        int c = peek();
        at++;
        return switch (c) {
            case '"', '\\' -> (char) c;
            case 'b' -> '\b';
            case 't' -> '\t';
            case 'n' -> '\n';
            case 'f' -> '\f';
            case 'r' -> '\r';
            case 'u' -> control();
            default -> throw wrong("an escape");
        };
    }

    /** Reads the rest of {@code \\u00xx}, allowed only for a control character without a short escape. */
    private char control() {
        expect('0');
        expect('0');
        int value = hex() << 4 | hex();
        boolean shorter = value == '\b' || value == '\t' || value == '\n' || value == '\f' || value == '\r';
        if (value >= 0x20 || shorter) {
            throw MalformedStatementException.form("not in canonical form: an escape that is not needed");
        }
        return (char) value;
    }

    private int hex() {
        int c = peek();
        at++;
        if (c >= '0' && c <= '9') {
            return c - '0';
        } else if (c >= 'a' && c <= 'f') {
            return c - 'a' + 10;
        }
        throw wrong("lower-case hex digits");
    }

    /** The byte at the current position; negative if it is beyond ASCII. */
    private int peek() {
        if (at >= bytes.length) {
            throw MalformedStatementException.form("ends too early");
        }
        return bytes[at];
    }

    private void expect(char c) {
        if (peek() != c) {
            throw wrong("'" + c + "'");
        }
        at++;
    }

    private MalformedStatementException wrong(String expected) {
        return MalformedStatementException.form("expected " + expected + " at " + at);
    }
}
