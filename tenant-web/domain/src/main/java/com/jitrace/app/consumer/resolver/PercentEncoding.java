package com.jitrace.app.consumer.resolver;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import org.apache.hc.core5.net.PercentCodec;

/** Percent-encoding of paths and queries (RFC 3986, section 2.1); invalid escapes stay unchanged. */
final class PercentEncoding {
    private static final String HEX = "0123456789abcdef";

    private PercentEncoding() {}

    static String inPath(String text) {
        return decode(text, false);
    }

    /** In a query, a plus sign stands for a blank. */
    static String inQuery(String text) {
        return decode(text, true);
    }

    private static String decode(String text, boolean plusIsBlank) {
        byte[] raw = text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream out = new ByteArrayOutputStream(raw.length);
        for (int i = 0; i < raw.length; i++) {
            int high = i + 2 < raw.length && raw[i] == '%' ? HEX.indexOf(Character.toLowerCase(raw[i + 1])) : -1;
            int low = high < 0 ? -1 : HEX.indexOf(Character.toLowerCase(raw[i + 2]));
            if (low >= 0) {
                out.write(high << 4 | low);
                i += 2;
            } else {
                out.write(plusIsBlank && raw[i] == '+' ? ' ' : raw[i]);
            }
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    static String encode(String text) {
        return PercentCodec.encode(text, StandardCharsets.UTF_8);
    }
}
