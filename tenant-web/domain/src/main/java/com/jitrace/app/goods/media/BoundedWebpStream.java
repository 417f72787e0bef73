package com.jitrace.app.goods.media;

import com.jitrace.app.limit.ReadMemoryBudget;
import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import javax.imageio.stream.ImageInputStreamImpl;

/**
 * The bytes of a WebP file (RFC 9649), which end in an exception before the decoder takes more than {@link #heapBytes}. The decoder believes the
 * sizes in each chunk, so they are checked when it reaches the chunk. Lossless data can ask for 65,536 tables and any number of transforms with a
 * few bits each, so the memory that the thread takes is counted while they are read.
 */
final class BoundedWebpStream extends ImageInputStreamImpl {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Lossless data are decoded as a whole, and then copied. */
    private static final int HEAP_BYTES_PER_PIXEL = 10;

    private static final int SCALING_BYTES_PER_PIXEL = 8;
    private static final long TABLE_BYTES_MAX = 32L << 20;

    /** The colours and the transparency of one frame. */
    private static final int DECODED_CHUNKS_MAX = 2;

    private static final int FIRST_CHUNK = 12;
    private static final int CHUNK_HEADER_BYTES = 8;
    private static final int SIDE_BITS = 14;
    private static final int SIDE_MASK = (1 << SIDE_BITS) - 1;

    private final ByteBuffer file;
    private final long canvasPixels;
    private final Set<Integer> decodedChunks = new HashSet<>();

    /** What the thread may have taken in all; without a limit for lossy data, of which the decoder keeps only a few rows. */
    private long allocatedBytesMax = Long.MAX_VALUE;

    /** Throws an unchecked exception for a file that ends within its header. */
    BoundedWebpStream(byte[] bytes) {
        file = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        canvasPixels = pixels(FIRST_CHUNK);
    }

    long heapBytes() {
        return canvasPixels * HEAP_BYTES_PER_PIXEL + TABLE_BYTES_MAX;
    }

    /** The decoder calls this for the type of a chunk. */
    @Override
    public int readInt() throws IOException {
        if (streamPos + CHUNK_HEADER_BYTES <= file.limit()) {
            enterChunk((int) streamPos);
        }
        return super.readInt();
    }

    /** Not by way of {@link #readInt}, because this is no type of a chunk. */
    @Override
    public long readUnsignedInt() throws IOException {
        return Integer.toUnsignedLong(super.readInt());
    }

    /** Not by way of {@link #readInt} either. It is called for each byte of lossless data, so it must not make garbage. */
    @Override
    public long readLong() throws IOException {
        long first = readUnsignedInt();
        long second = readUnsignedInt();
        return getByteOrder().equals(ByteOrder.BIG_ENDIAN)
                ? first << Integer.SIZE | second
                : second << Integer.SIZE | first;
    }

    private void enterChunk(int chunk) throws IOException {
        String type = type(chunk);
        boolean lossless = type.equals("VP8L") || type.equals("ALPH");
        if (lossless || type.equals("VP8 ")) {
            decodedChunks.add(chunk);
        }
        require(decodedChunks.size() <= DECODED_CHUNKS_MAX, "the picture has several frames in one");
        require(pixels(chunk) <= canvasPixels, "a frame is larger than its canvas");
        require(
                !type.equals("ICCP") || profileBytes(chunk) <= file.limit(),
                "a colour profile is larger than its file");
        require(
                !lossless || ReadMemoryBudget.isEnoughFor(heapBytes() + canvasPixels * SCALING_BYTES_PER_PIXEL),
                "the heap is too small for this picture");
        allocatedBytesMax = lossless ? THREADS.getCurrentThreadAllocatedBytes() + heapBytes() : Long.MAX_VALUE;
    }

    private String type(int chunk) {
        return new String(file.array(), chunk, Integer.BYTES, StandardCharsets.US_ASCII);
    }

    private long profileBytes(int chunk) {
        return Integer.toUnsignedLong(Integer.reverseBytes(file.getInt(chunk + CHUNK_HEADER_BYTES)));
    }

    /** 0 for a chunk that names no size. */
    private long pixels(int chunk) {
        int data = chunk + CHUNK_HEADER_BYTES;
        return switch (type(chunk)) {
            case "VP8 " -> (long) (file.getChar(data + 6) & SIDE_MASK) * (file.getChar(data + 8) & SIDE_MASK);
            case "VP8L" -> {
                int sides = file.getInt(data + 1);
                yield ((sides & SIDE_MASK) + 1L) * (((sides >> SIDE_BITS) & SIDE_MASK) + 1L);
            }
            case "VP8X" -> side(data + 4) * side(data + 7);
            case "ANMF" -> side(data + 6) * side(data + 9);
            default -> 0;
        };
    }

    /** Three bytes with one less than the side. */
    private long side(int at) {
        return file.getChar(at) + ((file.get(at + 2) & 0xFFL) << 16) + 1;
    }

    @Override
    public int read() throws IOException {
        beforeReading();
        return streamPos < file.limit() ? file.get((int) streamPos++) & 0xFF : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        beforeReading();
        if (streamPos >= file.limit()) {
            return length == 0 ? 0 : -1;
        }
        int count = (int) Math.min(length, file.limit() - streamPos);
        file.get((int) streamPos, into, offset, count);
        streamPos += count;
        return count;
    }

    private void beforeReading() throws IOException {
        bitOffset = 0;
        require(
                allocatedBytesMax == Long.MAX_VALUE || THREADS.getCurrentThreadAllocatedBytes() <= allocatedBytesMax,
                "the decoder takes too much memory");
    }

    private static void require(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException(otherwise);
        }
    }
}
