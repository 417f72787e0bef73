package com.jitrace.chain.proof;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.MalformedStatementException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the chain's JSON values in any order and spacing, as answers and saved files have them. A field that is there twice is refused. */
public final class LooseJsonReader {
    private static final int DEPTH_MAX = 16;
    private static final int FIELDS_MAX = 10_000;

    /** Null, and numbers with a fraction, an exponent or more digits than the chain's numbers have. */
    private static final Pattern NO_CHAIN_VALUE =
            Pattern.compile("null|-?(?:0|[1-9]\\d*+)(?:\\.\\d+(?:[eE][+-]?\\d+)?|[eE][+-]?\\d+)|-?[1-9]\\d{16,}");

    private final int depthMax;
    private final boolean answer;
    private final String text;
    private int at;

    private LooseJsonReader(String text, int depthMax, boolean answer) {
        this.depthMax = depthMax;
        this.answer = answer;
        this.text = text;
    }

    /** Throws {@link MalformedStatementException}. */
    public static CanonicalJson read(byte[] bytes) {
        return read(bytes, DEPTH_MAX);
    }

    public static CanonicalJson read(byte[] bytes, int depthMax) {
        return read(bytes, depthMax, false);
    }

    /**
     * Reads a verdict, which may have a passport's fields beside its own. A value that the chain has no type for, such as a weight of 3.9, is read
     * as an empty object, so that it cannot pass for a text or a number of the proof.
     */
    public static CanonicalJson readAnswer(byte[] bytes) {
        return read(bytes, DEPTH_MAX, true);
    }

    private static CanonicalJson read(byte[] bytes, int depthMax, boolean answer) {
        LooseJsonReader reader = new LooseJsonReader(utf8(bytes).replaceFirst("^\\x{FEFF}", ""), depthMax, answer);
        Json value = reader.value(1);
        if (reader.at != reader.text.length()) {
            throw reader.wrong("the end");
        }
        if (!(value instanceof CanonicalJson object)) {
            throw MalformedStatementException.form("not an object");
        }

        return object;
    }

    private static String utf8(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw MalformedStatementException.form("not UTF-8");
        }
    }

    private void skipBlanks() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    private Json value(int depth) {
        skipBlanks();
        if (depth > depthMax && at < text.length() && (text.charAt(at) == '{' || text.charAt(at) == '[')) {
            throw MalformedStatementException.form("deeper than " + depthMax);
        }
        Json value = switch (peek()) {
            case '{' -> object(depth);
            case '[' -> array(depth);
            case '"' -> new Json.Text(string());
            case 't' -> word("true", new Json.Flag(true));
            case 'f' -> word("false", new Json.Flag(false));
            default -> answer && skipsNoChainValue() ? CanonicalJson.EMPTY : number();
        };
        skipBlanks();
        return value;
    }

    private CanonicalJson object(int depth) {
        CanonicalJson fields = CanonicalJson.EMPTY;
        Set<String> names = new HashSet<>();
        expect('{');
        skipBlanks();
        if (peek() == '}') {
            at++;
            return fields;
        }
        while (true) {
            skipBlanks();
            String name = string();
            skipBlanks();
            expect(':');
            fields = fields.with(name, value(depth + 1));
            if (!names.add(name)) {
                throw MalformedStatementException.form("field twice: " + name);
            } else if (names.size() > FIELDS_MAX) {
                throw MalformedStatementException.limit("more than " + FIELDS_MAX + " fields");
            }
            if (peek() == '}') {
                at++;
                return fields;
            }
            expect(',');
        }
    }

    private Json array(int depth) {
        List<Json> values = new ArrayList<>();
        expect('[');
        skipBlanks();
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
        if (!text.startsWith(word, at)) {
            throw wrong(word);
        }
        at += word.length();
        return value;
    }

    private boolean skipsNoChainValue() {
        Matcher value = NO_CHAIN_VALUE.matcher(text).region(at, text.length());
        if (!value.lookingAt()) {
            return false;
        }
        at = value.end();
        return true;
    }

    private Json number() {
        int start = at;
        if (peek() == '-') {
            at++;
        }
        int digits = at;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        if (at == digits || at - digits > 16 || (text.charAt(digits) == '0' && at - digits > 1)) {
            throw wrong("a whole number of at most 16 digits");
        }
        long value = Long.parseLong(text.substring(start, at));
        if (Math.abs(value) > ChainLimits.NUMBER_MAX) {
            throw MalformedStatementException.form("beyond 2^53-1: " + value);
        }
        return new Json.Whole(value);
    }

    private String string() {
        expect('"');
        StringBuilder out = new StringBuilder();
        while (true) {
            char c = peek();
            at++;
            if (c == '"') {
                return out.toString();
            }
            if (c < 0x20) {
                throw wrong("an escaped control character");
            }
            out.append(c == '\\' ? escape() : c);
        }
    }

    private char escape() {
        char c = peek();
        at++;
        return switch (c) {
            case '"', '\\', '/' -> c;
            case 'b' -> '\b';
            case 't' -> '\t';
            case 'n' -> '\n';
            case 'f' -> '\f';
            case 'r' -> '\r';
            case 'u' -> unicode();
            default -> throw wrong("an escape");
        };
    }

    private char unicode() {
        if (text.length() - at < 4) {
            throw wrong("four hex digits");
        }
        int value = 0;
        for (int i = 0; i < 4; i++) {
            int digit = Character.digit(text.charAt(at++), 16);
            if (digit < 0) {
                throw wrong("four hex digits");
            }
            value = value << 4 | digit;
        }

        return (char) value;
    }

    private char peek() {
        if (at >= text.length()) {
            throw MalformedStatementException.form("ends too early");
        }
        return text.charAt(at);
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
