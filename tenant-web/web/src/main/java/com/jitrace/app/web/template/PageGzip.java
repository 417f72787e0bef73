package com.jitrace.app.web.template;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * Compresses pages as gzip (RFC 1952). Their style sheet, which is nearly half of each, is compressed only once: after a full flush no block refers
 * to earlier bytes, so its blocks can stand between those of the page.
 */
final class PageGzip {
    private static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff};
    private static final Pattern ACCEPTED = Pattern.compile("(?i)(^|,)\\s*gzip\\s*(,|$)");
    private static final int BUFFER_BYTES = 8_192;

    private final String shared;
    private final byte[] sharedBytes;
    private final byte[] sharedBlocks;

    PageGzip(String shared) {
        this.shared = shared;
        this.sharedBytes = shared.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream blocks = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION, true);
        try {
            deflate(deflater, sharedBytes, blocks);
        } finally {
            deflater.end();
        }
        this.sharedBlocks = blocks.toByteArray();
    }

    /** A header that weighs gzip is left to the server. */
    static boolean isAcceptedBy(@Nullable String acceptEncoding) {
        return acceptEncoding != null && ACCEPTED.matcher(acceptEncoding).find();
    }

    /** Empty for a page without the shared text. */
    Optional<byte[]> compress(String page) {
        int at = page.indexOf(shared);
        if (at < 0) {
            return Optional.empty();
        }
        byte[] before = page.substring(0, at).getBytes(StandardCharsets.UTF_8);
        byte[] after = page.substring(at + shared.length()).getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream out = new ByteArrayOutputStream(BUFFER_BYTES);
        out.writeBytes(HEADER);
        Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
        try {
            deflate(deflater, before, out);
            out.writeBytes(sharedBlocks);
            deflater.finish();
            deflate(deflater, after, out);
        } finally {
            deflater.end();
        }
        CRC32 sum = new CRC32();
        List.of(before, sharedBytes, after).forEach(sum::update);
        out.writeBytes(ByteBuffer.allocate(2 * Integer.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt((int) sum.getValue())
                .putInt(before.length + sharedBytes.length + after.length)
                .array());
        return Optional.of(out.toByteArray());
    }

    private static void deflate(Deflater deflater, byte[] input, ByteArrayOutputStream out) {
        deflater.setInput(input);
        byte[] buffer = new byte[BUFFER_BYTES];
        int written;
        do {
            written = deflater.deflate(buffer, 0, buffer.length, Deflater.FULL_FLUSH);
            out.write(buffer, 0, written);
        } while (written == buffer.length);
    }
}
