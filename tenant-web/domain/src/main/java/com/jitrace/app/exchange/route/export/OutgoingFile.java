package com.jitrace.app.exchange.route.export;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.chain.merkle.Hash;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPOutputStream;

/** A file for another system; {@code count} is its rows or events. */
@SuppressWarnings("ArrayRecordComponent") // files may be large, and are neither copied nor compared
record OutgoingFile(String name, int count, byte[] content) {
    /** @param cursor where the next file begins */
    record Next(OutgoingFile file, String cursor, boolean more) {}

    byte[] manifest() {
        return JsonFactory.object()
                .add("file", name)
                .add("count", count)
                .add("sha256", Hash.over(content).hex())
                .build()
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }

    byte[] packed() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
