package com.jitrace.app.table;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Measures the directory of a ZIP file (APPNOTE 4.3.12) before the library reads it, which takes more than ten times as much memory. */
final class ZipDirectorySizeCheck {
    static final int BYTES_MAX = 1 << 20;

    private static final int SIGNATURE = 0x02014b50;
    private static final int HEADER_BYTES = 46;

    /** Where a header has the lengths of its name, its extra fields and its comment. */
    private static final int LENGTHS_OFFSET = 28;

    private ZipDirectorySizeCheck() {}

    /** Counts each header wherever it is, so that the result does not depend on where the file says that its directory begins. */
    static void requireSmall(byte[] file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        long size = 0;
        for (int at = 0; at + HEADER_BYTES <= file.length; at++) {
            if (bytes.getInt(at) == SIGNATURE) {
                int lengths = at + LENGTHS_OFFSET;
                size += HEADER_BYTES + bytes.getChar(lengths) + bytes.getChar(lengths + 2) + bytes.getChar(lengths + 4);
            }
        }
        if (size > BYTES_MAX) {
            throw new IOException("the directory has more than " + BYTES_MAX + " bytes");
        }
    }
}
