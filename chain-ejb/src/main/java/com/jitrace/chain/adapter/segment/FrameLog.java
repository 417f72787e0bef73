package com.jitrace.chain.adapter.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An append-only sequence of checksummed frames, in files of limited size. A file consists of the header line {@code jitrace/v1/<kind> <chain
 * id>\n}, frames (see {@link FrameFileReader}) and zeros. Frames are numbered from 1 without gaps. Only frames of the last file can be
 * written and not durable yet. One thread may write, any number may read.
 */
final class FrameLog implements AutoCloseable {
    /**
     * How files grow.
     *
     * @param fileBytesMax a file of this size gets no more frames
     * @param stepBytes number of zeros that are reserved at once
     */
    record Growth(long fileBytesMax, int stepBytes) {
        static final Growth STANDARD = new Growth(64L << 20, 1 << 20);

        Growth {
            if (stepBytes < 1 || fileBytesMax < stepBytes) {
                throw new IllegalArgumentException(fileBytesMax + " bytes in steps of " + stepBytes);
            }
        }
    }

    /** The name in the header line, whether to keep first indices in memory, and how the files grow. */
    record Kind(String name, boolean firstsKept, Growth growth) {}

    private static final String SUFFIX = ".log";

    private final BlockStoreFileSystem disk;
    private final Path folder;
    private final Growth growth;
    private final byte[] header;
    private final FrameIndex index;
    private final OpenFileCache files;
    private Optional<String> torn = Optional.empty();
    private Optional<String> corrupt = Optional.empty();
    private Optional<BlockStoreFileSystem.Open> out = Optional.empty();
    private long allocated;
    private boolean durable;
    private boolean unsynced;
    /** Frames that the file lacks and the journal has, until {@link #makeDurable} writes them. */
    private final Map<Long, ByteBuffer> redone = new ConcurrentHashMap<>();
    /** The first frame that was read and may not be durable, if that is not just the last one. */
    private long firstUnsyncedFrame = Long.MAX_VALUE;

    private FrameLog(BlockStoreFileSystem disk, Path folder, Kind kind, String chainId) {
        this.disk = disk;
        this.folder = folder;
        this.growth = kind.growth();
        this.header = ("jitrace/v1/" + kind.name() + " " + chainId + "\n").getBytes(StandardCharsets.US_ASCII);
        this.index = new FrameIndex(kind.firstsKept());
        this.files = new OpenFileCache(disk);
    }

    /** Reads all frames and verifies their checksums; changes nothing. A missing folder counts as empty. */
    static FrameLog read(BlockStoreFileSystem disk, Path folder, Kind kind, String chainId) {
        FrameLog log = new FrameLog(disk, folder, kind, chainId);
        try {
            log.scan();
        } catch (IOException e) {
            log.corrupt = Optional.of(folder + " cannot be read: " + e.getMessage());
        }
        return log;
    }

    private void scan() throws IOException {
        if (!disk.isFolder(folder)) {
            return;
        }
        List<String> names =
                disk.list(folder).stream().filter(n -> n.endsWith(SUFFIX)).toList();
        for (String name : names) {
            if (torn.isPresent()) {
                corrupt = torn;
                return;
            }
            Path file = folder.resolve(name);
            try (BlockStoreFileSystem.Open in = disk.open(file, BlockStoreFileSystem.Access.READ)) {
                FrameFileReader scan = new FrameFileReader(in);
                if (!name.equals(name(index.size() + 1)) || !scan.startsWith(header)) {
                    corrupt = Optional.of("no header of this chain, or not the file that follows: " + file);
                    return;
                }
                index.file(file, header.length);
                torn = scan.frames(index).map(fault -> fault + " of " + file);
            }
        }
    }

    private static String name(long firstNumber) {
        return "%016d".formatted(firstNumber) + SUFFIX;
    }

    /** Why the frames cannot be trusted: damage that is not at the very end. Empty if there is none. */
    Optional<String> corrupt() {
        return corrupt;
    }

    /** What is wrong at the very end: an unfinished write or a changed byte. Empty if there is nothing, or if the journal explains it. */
    Optional<String> torn() {
        return redone.isEmpty() ? torn : Optional.empty();
    }

    /** Whether a sound frame follows the one that is torn. If each frame was synced before the next one, no crash leaves that. */
    boolean goesOnBehindTear() throws IOException {
        if (torn.isEmpty()) {
            return false;
        }
        try (BlockStoreFileSystem.Open in = disk.open(index.lastFile(), BlockStoreFileSystem.Access.READ)) {
            return new FrameFileReader(in).holds(index.size() + 2, index.end());
        }
    }

    /**
     * Takes a frame from the journal, before {@link #makeDurable}: the log has it from now on. Changes no file.
     *
     * @return false if the log has another frame there, or lacks an earlier one or the file for it
     */
    boolean redo(long number, long first, byte[] payload) throws IOException {
        firstUnsyncedFrame = Math.min(firstUnsyncedFrame, number);
        ByteBuffer frame = FrameFileReader.encode(number, first, payload);
        if (number <= index.size()) {
            return frame.equals(frame(number));
        } else if (number > index.size() + 1 || !index.hasFile() || index.end() >= growth.fileBytesMax()) {
            return false;
        }
        redone.put(number, frame);
        index.add(first, frame.capacity());
        return true;
    }

    /**
     * Removes an unfinished write, about which the caller knows that nothing was signed, and makes everything durable that was read. A frame that
     * was read may exist only in memory: its writer may have been killed before the sync, or the sync failed, after which Linux treats the data as
     * written. So the last frame, and each one that the journal has, is written again with the same bytes.
     */
    void makeDurable() throws IOException {
        if (index.hasFile()) {
            firmFile();
        }
        durable = true;
    }

    private void firmFile() throws IOException {
        BlockStoreFileSystem.Open file = disk.open(index.lastFile(), BlockStoreFileSystem.Access.WRITE);
        out = Optional.of(file);
        if (torn.isPresent()) {
            file.truncate(index.end());
            torn = Optional.empty();
        }
        for (long number = Math.max(1, Math.min(firstUnsyncedFrame, index.size())); number <= index.size(); number++) {
            FrameIndex.Place place = index.place(number);
            if (place.file().equals(index.lastFile())) {
                file.write(place.offset(), frame(number));
            }
        }
        file.sync();
        allocated = file.size();
        redone.clear();
        disk.syncFolder(folder);
        disk.syncFolder(folder.resolve("..").normalize());
    }

    /** Number of frames that only the journal has. */
    int redone() {
        return redone.size();
    }

    /** Number of bytes in the last file that are in use. */
    long end() {
        return index.hasFile() ? index.end() : 0;
    }

    long size() {
        return index.size();
    }

    /** @param number from 1 */
    long first(long number) {
        return index.first(number);
    }

    /** The number of the last frame whose first index is at most this; at least 1. */
    long numberAt(long at) {
        return index.numberAt(at);
    }

    /**
     * How many bytes of each file hold the first frames, by file name. If these frames are never dropped, their bytes never change.
     *
     * @param frames at most {@link #size()}
     */
    Map<String, Long> extent(long frames) throws IOException {
        Map<String, Long> bytes = new TreeMap<>();
        if (frames > 0) {
            FrameIndex.Place last = index.place(frames);
            String lastName = String.valueOf(last.file().getFileName());
            for (String name : disk.list(folder)) {
                if (name.endsWith(SUFFIX) && name.compareTo(lastName) < 0) {
                    try (BlockStoreFileSystem.Open file =
                            disk.open(folder.resolve(name), BlockStoreFileSystem.Access.READ)) {
                        bytes.put(name, file.size());
                    }
                }
            }
            bytes.put(lastName, last.offset() + last.bytes());
        }
        return bytes;
    }

    byte[] payload(long number) throws IOException {
        ByteBuffer frame = frame(number);
        byte[] payload = new byte[frame.capacity() - FrameFileReader.HEAD_BYTES];
        frame.get(FrameFileReader.HEAD_BYTES, payload);
        return payload;
    }

    private ByteBuffer frame(long number) throws IOException {
        ByteBuffer kept = redone.get(number);
        ByteBuffer frame = kept != null ? kept.duplicate() : files.read(index.place(number));
        Optional<String> fault = FrameFileReader.fault(frame, number);
        if (fault.isPresent()) {
            throw new IOException(fault.get());
        }
        return frame;
    }

    /** Adds a frame durably. */
    void append(long first, byte[] payload) throws IOException {
        write(first, payload);
        sync();
    }

    /** Whether the next frame begins a file. */
    boolean full() {
        return out.isEmpty() || index.end() >= growth.fileBytesMax();
    }

    /** Makes sure that the file for the next frame exists durably. */
    void prepare() throws IOException {
        begin("a write");
        if (full()) {
            next();
        }
        corrupt = Optional.empty();
    }

    /** After an IOException nothing can be written any more, because the content of the disk is unknown. */
    private void begin(String change) throws IOException {
        if (!writable()) {
            throw new IOException(
                    "not to be written to" + corrupt.map(c -> ": " + c).orElse(""));
        }
        corrupt = Optional.of(change + " that did not finish");
    }

    boolean writable() {
        return durable && corrupt.isEmpty();
    }

    /** Makes all frames durable. */
    void sync() throws IOException {
        if (unsynced) {
            begin("a write");
            out.orElseThrow().sync();
            unsynced = false;
            corrupt = Optional.empty();
        }
    }

    /** Adds a frame, which is durable after the next {@link #sync}. */
    void write(long first, byte[] payload) throws IOException {
        prepare();
        begin("a write");
        ByteBuffer frame = FrameFileReader.encode(index.size() + 1, first, payload);
        BlockStoreFileSystem.Open file = out.orElseThrow();
        long end = index.end() + frame.capacity();
        if (end > allocated) {
            long grown = (end + growth.stepBytes() - 1) / growth.stepBytes() * growth.stepBytes();
            file.write(end, ByteBuffer.allocate((int) (grown - end)));
            allocated = grown;
        }
        file.write(index.end(), frame);
        unsynced = true;
        index.add(first, frame.capacity());
        corrupt = Optional.empty();
    }

    /** Removes the last frame durably. The caller must make sure that it is not needed any more, or stored elsewhere. */
    void dropLast() throws IOException {
        begin("a cut");
        index.removeLast();
        BlockStoreFileSystem.Open file = out.orElseThrow();
        file.truncate(index.end());
        file.sync();
        allocated = index.end();
        corrupt = Optional.empty();
    }

    /** Starts a new file. It gets its final name only when its header is durable. */
    private void next() throws IOException {
        if (out.isPresent()) {
            trim(out.get());
            out = Optional.empty();
        }
        if (!disk.isFolder(folder)) {
            disk.createFolder(folder);
            disk.syncFolder(folder.resolve("..").normalize());
        }
        Path file = folder.resolve(name(index.size() + 1));
        Path unfinished = folder.resolve(file.getFileName() + ".next");
        BlockStoreFileSystem.Open created = disk.create(unfinished);
        out = Optional.of(created);
        created.write(0, ByteBuffer.allocate(growth.stepBytes()).put(0, header));
        created.sync();
        disk.rename(unfinished, file);
        disk.syncFolder(folder);
        allocated = growth.stepBytes();
        index.file(file, header.length);
    }

    /** Cuts the reserved zeros off, so that a finished file is the same on every node. */
    private void trim(BlockStoreFileSystem.Open file) throws IOException {
        try (file) {
            if (unsynced || allocated > index.end()) {
                file.truncate(index.end());
                file.sync();
                unsynced = false;
            }
        }
    }

    /** Closes the log and deletes its files durably, also those that a killed process has deleted already. */
    void delete() throws IOException {
        begin("a removal");
        close();
        if (disk.isFolder(folder)) {
            for (String name : disk.list(folder)) {
                disk.delete(folder.resolve(name));
            }
            disk.syncFolder(folder);
        }
    }

    @Override
    public void close() throws IOException {
        try (files) {
            if (out.isPresent() && corrupt.isEmpty()) {
                trim(out.get());
            } else if (out.isPresent()) {
                out.get().close();
            }
        }
    }
}
