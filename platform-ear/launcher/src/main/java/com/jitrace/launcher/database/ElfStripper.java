package com.jitrace.launcher.database;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Copies a 64-bit Linux program without its debugging information, which is nine tenths of the packed MariaDB. The offsets are those of elf(5). */
final class ElfStripper {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int HEADERS_BYTES_MAX = 4096;
    private static final int PROGRAM_HEADERS_AT = 32;
    private static final int SECTION_HEADERS_AT = 40;
    private static final int PROGRAM_HEADER_BYTES = 56;
    private static final int PROGRAM_HEADER_COUNT_AT = 56;
    private static final int SECTION_COUNT_AND_NAMES_AT = 60;
    private static final int SEGMENT_OFFSET_AT = 8;
    private static final int SEGMENT_BYTES_AT = 32;

    private ElfStripper() {}

    /** Keeps everything up to the end of the last segment that the system loads. */
    static void copy(InputStream in, OutputStream out) throws IOException {
        byte[] headers = in.readNBytes(HEADERS_BYTES_MAX);
        ByteBuffer fields = ByteBuffer.wrap(headers).order(ByteOrder.LITTLE_ENDIAN);
        long end = headers.length;
        for (int i = 0; i < fields.getShort(PROGRAM_HEADER_COUNT_AT); i++) {
            int header = Math.toIntExact(fields.getLong(PROGRAM_HEADERS_AT)) + i * PROGRAM_HEADER_BYTES;
            end = Math.max(end, fields.getLong(header + SEGMENT_OFFSET_AT) + fields.getLong(header + SEGMENT_BYTES_AT));
        }
        fields.putLong(SECTION_HEADERS_AT, 0).putInt(SECTION_COUNT_AND_NAMES_AT, 0);
        out.write(headers);
        for (long left = end - headers.length; left > 0; left -= BUFFER_BYTES) {
            out.write(in.readNBytes((int) Math.min(left, BUFFER_BYTES)));
        }
    }
}
