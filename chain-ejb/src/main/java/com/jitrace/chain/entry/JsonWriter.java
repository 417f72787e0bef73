package com.jitrace.chain.entry;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes the canonical form of RFC 8785 for JSON without fractions and null. */
final class JsonWriter {
    private static final char[] HEX = "0123456789abcdef".toCharArray();
    private static final boolean[] PLAIN = new boolean[256];

    static {
        for (int b = 0x20; b < PLAIN.length; b++) {
            PLAIN[b] = b != '"' && b != '\\';
        }
    }

    private byte[] out = new byte[256];
    private int size;

    private JsonWriter(Json value) {
        write(value);
    }

    static byte[] canonical(Json value) {
        JsonWriter writer = new JsonWriter(value);
        return Arrays.copyOf(writer.out, writer.size);
    }

    static String text(Json value) {
        JsonWriter writer = new JsonWriter(value);
        return new String(writer.out, 0, writer.size, StandardCharsets.UTF_8);
    }

    private void write(Json value) {
        if (value instanceof Json.Text text) {
            quote(text.value());
        } else if (value instanceof CanonicalJson object) {
            put('{');
            for (int i = 0; i < object.size(); i++) {
                separate(i);
                quote(object.name(i));
                put(':');
                write(object.value(i));
            }
            put('}');
        } else if (value instanceof Json.Array array) {
            put('[');
            for (int i = 0; i < array.values().size(); i++) {
                separate(i);
                write(array.values().get(i));
            }
            put(']');
        } else {
            put(
                    value instanceof Json.Whole whole
                            ? Long.toString(whole.value())
                            : String.valueOf(((Json.Flag) value).value()));
        }
    }

    private void separate(int place) {
        if (place > 0) {
            put(',');
        }
    }

    private void room(int bytes) {
        if (size + bytes > out.length) {
            out = Arrays.copyOf(out, Math.max(size + bytes, 2 * out.length));
        }
    }

    private void put(char ascii) {
        room(1);
        out[size++] = (byte) ascii;
    }

    private void put(String text) {
        put(text.getBytes(StandardCharsets.UTF_8));
    }

    private void put(byte[] bytes) {
        room(bytes.length);
        System.arraycopy(bytes, 0, out, size, bytes.length);
        size += bytes.length;
    }

    /** Nearly all texts need no escape, and are copied whole. */
    private void quote(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        boolean plain = true;
        for (byte b : bytes) {
            plain &= PLAIN[b & 0xff];
        }
        put('"');
        put(plain ? bytes : escaped(text).getBytes(StandardCharsets.UTF_8));
        put('"');
    }

    /** RFC 8785 §3.2.2.2: the seven short escapes, \\u00xx for other controls, everything else as it is. */
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"' -> escaped.append("\\\"");
                case '\\' -> escaped.append("\\\\");
                case '\b' -> escaped.append("\\b");
                case '\t' -> escaped.append("\\t");
                case '\n' -> escaped.append("\\n");
                case '\f' -> escaped.append("\\f");
                case '\r' -> escaped.append("\\r");
                default -> {
                    if (c < 0x20) {
                        escaped.append("\\u00").append(HEX[c >> 4]).append(HEX[c & 15]);
                    } else {
                        escaped.append(c);
                    }
                }
            }
        }
        return escaped.toString();
    }
}
