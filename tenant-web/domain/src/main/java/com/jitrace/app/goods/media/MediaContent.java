package com.jitrace.app.goods.media;

import static com.jitrace.app.organisation.storage.StoredFileRepository.PART_BYTES;

import java.io.IOException;
import java.io.OutputStream;

/** The content of a file, stored in parts of 1 MiB. Any range can be read, with one part in memory at a time. */
public final class MediaContent {
    private final long bytes;
    private final Parts parts;

    /** Reads a part; the first one is 0. */
    interface Parts {
        byte[] read(int part);
    }

    MediaContent(long bytes, Parts parts) {
        this.bytes = bytes;
        this.parts = parts;
    }

    public long bytes() {
        return bytes;
    }

    /** Writes the bytes from {@code first} to {@code last}, both of them included. */
    public void write(long first, long last, OutputStream out) throws IOException {
        if (first < 0 || last >= bytes || first > last) {
            throw new IllegalArgumentException("bytes " + first + " to " + last + " of " + bytes);
        }
        for (int part = part(first); part <= part(last); part++) {
            long begin = (long) part * PART_BYTES;
            byte[] content = parts.read(part);
            if (content.length != Math.min(PART_BYTES, bytes - begin)) {
                throw new IllegalStateException("part " + part + " of a file has " + content.length + " bytes");
            }
            int from = (int) (Math.max(first, begin) - begin);
            int to = (int) Math.min(last - begin, PART_BYTES - 1L);
            out.write(content, from, to - from + 1);
        }
    }

    private static int part(long place) {
        return (int) (place / PART_BYTES);
    }
}
