package com.jitrace.app.goods.media.kind;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.apache.pdfbox.cos.COSName;

/**
 * The memory and time that reading one PDF may take. PDFBox has no such limits, and a few packed bytes can stand for millions of objects. So all
 * that the reading thread allocates is counted, except for what is known to be garbage. It belongs to one platform thread.
 */
final class PdfReadBudget implements AutoCloseable {
    private static final long GARBAGE_BETWEEN_CLEARINGS_BYTES = 1L << 20;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Unchecked, because PDFBox goes on after an {@link IOException}. */
    static final class ExceededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        ExceededException(String limit) {
            super(limit);
        }
    }

    @FunctionalInterface
    interface Search {
        boolean finds() throws IOException;
    }

    private final long bytesMax;
    private final Duration timeMax;
    private final long startNanos = System.nanoTime();
    private final long startBytes = THREADS.getCurrentThreadAllocatedBytes();
    private long garbageBytes;
    private long garbageBytesAtClearing;
    private long keptBytes;

    PdfReadBudget(long bytesMax, Duration timeMax) {
        if (startBytes < 0) {
            throw new IllegalStateException("the JVM does not count what this thread allocates");
        }
        this.bytesMax = bytesMax;
        this.timeMax = timeMax;
    }

    private long usedBytes() {
        return THREADS.getCurrentThreadAllocatedBytes() - startBytes - garbageBytes;
    }

    void check() {
        checkRoomFor(0);
    }

    void checkRoomFor(long furtherBytes) {
        if (usedBytes() + furtherBytes > bytesMax) {
            throw new ExceededException("more than " + bytesMax + " bytes of memory");
        } else if (System.nanoTime() - startNanos > timeMax.toNanos()) {
            throw new ExceededException("longer than " + timeMax);
        }
    }

    /** Runs a search whose memory is free again afterwards, except for what it has {@linkplain #keepSince kept}. */
    boolean runAndRelease(Search search) throws IOException {
        check();
        long before = temporaryBytes();
        boolean found = search.finds();
        garbageBytes += temporaryBytes() - before;
        if (garbageBytes - garbageBytesAtClearing > GARBAGE_BETWEEN_CLEARINGS_BYTES) {
            clearNames();
        }
        return found;
    }

    long temporaryBytes() {
        return usedBytes() - keptBytes;
    }

    /** What was allocated since {@link #temporaryBytes} gave this number stays in use until the document is closed. */
    void keepSince(long temporaryBytesBefore) {
        keptBytes += temporaryBytes() - temporaryBytesBefore;
    }

    /** PDFBox 3 keeps each name that it has read in a static cache, which has no limit. Its constants stay. */
    @SuppressWarnings("deprecation")
    private void clearNames() {
        COSName.clearResources();
        garbageBytesAtClearing = garbageBytes;
    }

    @Override
    public void close() {
        clearNames();
    }
}
