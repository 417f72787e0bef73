package com.jitrace.app.table;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/** The entries of a ZIP file, counted while they are unpacked, because a file of some kilobytes can unpack to gigabytes. */
final class BoundedUnzipStream extends FilterInputStream {
    /** Most bytes of one tag or comment, which a parser holds in memory as a whole. */
    private static final int PIECE_BYTES_MAX = 1 << 20;

    private final CRC32 checksum = new CRC32();
    private final int bytesMax;
    private int left;
    private int pieceLeft = PIECE_BYTES_MAX;

    BoundedUnzipStream(int bytesMax) {
        super(InputStream.nullInputStream());
        this.bytesMax = bytesMax;
        left = bytesMax;
    }

    void beginEntry(InputStream entry) {
        checksum.reset();
        in = new CheckedInputStream(entry, checksum);
        nextPiece();
    }

    /** Says that the reader has let go of what it read so far. */
    void nextPiece() {
        pieceLeft = PIECE_BYTES_MAX;
    }

    /** Reads the rest of the entry, and refuses it if it does not have this checksum. */
    void endEntry(long crc) throws IOException {
        byte[] passed = new byte[8192];
        do {
            nextPiece();
        } while (read(passed, 0, passed.length) >= 0);
        if (checksum.getValue() != crc) {
            throw new IOException("an entry does not fit its checksum");
        }
    }

    @Override
    public int read() throws IOException {
        int one = super.read();
        count(one < 0 ? 0 : 1);
        return one;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        int read = super.read(into, from, length);
        count(Math.max(0, read));
        return read;
    }

    private void count(int read) throws IOException {
        left -= read;
        pieceLeft -= read;
        SmallTableReading.noteUnpacked((long) bytesMax - left);
        if (left < 0 || pieceLeft < 0) {
            throw new IOException("the file unpacks to too many bytes");
        }
    }

    @Override
    public void close() {
        // the parser closes its input before the rest of the entry is read
    }
}
