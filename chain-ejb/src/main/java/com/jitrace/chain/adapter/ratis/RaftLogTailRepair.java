package com.jitrace.chain.adapter.ratis;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;

/**
 * Cuts off what a power cut left half-written at the end of Raft's log. Ratis writes entries into a file of zeros and acknowledges them after a
 * sync, so an entry that was written in part was never acknowledged. Ratis itself would take it for damage and refuse to start. Any other damage is
 * left as it is, for Ratis to report: it may concern entries on which other nodes rely.
 *
 * <p>A file is Ratis's header, then entries: varint length ‖ bytes ‖ CRC-32C of both (uint32 BE).
 */
final class RaftLogTailRepair {
    private static final System.Logger LOG = System.getLogger(RaftLogTailRepair.class.getName());
    /** The smallest piece that a disk writes as a whole. */
    private static final int SECTOR_BYTES = 512;

    private static final int LENGTH_BYTES_MAX = 5;
    private static final int LENGTH_BITS = 7;

    private final byte[] log;
    /** The position behind the last byte that is not zero. */
    private final int written;

    private RaftLogTailRepair(byte[] log) {
        this.log = log;
        int end = log.length;
        while (end > 0 && log[end - 1] == 0) {
            end--;
        }
        this.written = end;
    }

    /** @param group Raft's folder of one group; it need not exist */
    static void cut(Path group) throws IOException {
        Path current = group.resolve("current");
        if (!Files.isDirectory(current)) {
            return;
        }
        long snapshot = snapshot(group.resolve("sm"));
        // Ratis syncs a file before it renames it from log_inprogress_<first> to log_<first>-<last>
        try (DirectoryStream<Path> files = Files.newDirectoryStream(current, "log_inprogress_*")) {
            for (Path file : files) {
                byte[] log = Files.readAllBytes(file);
                int end = new RaftLogTailRepair(log).end(snapshot);
                if (end < log.length) {
                    cut(file, end);
                }
            }
        }
    }

    /** The index of the last entry that a snapshot covers; −1 if there is no snapshot. */
    private static long snapshot(Path folder) throws IOException {
        long last = -1;
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
                for (Path file : files) {
                    if (SimpleStateMachineStorage.SNAPSHOT_REGEX
                            .matcher(String.valueOf(file.getFileName()))
                            .matches()) {
                        last = Math.max(
                                last,
                                SimpleStateMachineStorage.getTermIndexFromSnapshotFile(file.toFile())
                                        .getIndex());
                    }
                }
            }
        }
        return last;
    }

    private static void cut(Path file, int end) throws IOException {
        LOG.log(
                Level.WARNING,
                "{0} was not written to its end, as after a power cut: it is cut at byte {1}. No final block needs it",
                file,
                String.valueOf(end));
        if (end == 0) {
            Files.delete(file);
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(end);
            channel.force(true);
        }
    }

    /**
     * Where to cut the file: its length if it may stay as it is. Nothing remains of a file that ends before the snapshot, because Ratis cannot
     * continue it: the next entry would leave a gap.
     */
    private int end(long snapshot) throws IOException {
        ByteBuffer header = SegmentedRaftLogFormat.getHeaderBytebuffer();
        int at = header.remaining();
        if (log.length < at || !header.equals(ByteBuffer.wrap(log, 0, at))) {
            return isTorn(0, at) ? 0 : log.length;
        }
        int last = at;
        while (at < written) {
            int end = entryEnd(at);
            if (!isWhole(at, end)) {
                if (!isTorn(at, end)) {
                    return log.length;
                }
                break;
            }
            last = at;
            at = end;
        }
        if (last == at || index(last) < snapshot) {
            return 0;
        }
        return at < written ? at : log.length;
    }

    private long index(int at) throws IOException {
        return LogEntryProto.parseDelimitedFrom(new ByteArrayInputStream(log, at, log.length - at))
                .getIndex();
    }

    /** The end of the entry at this position by its own length, which may be wrong. */
    private int entryEnd(int at) {
        long length = 0;
        int next = at;
        boolean more = true;
        while (more && next < log.length && next - at < LENGTH_BYTES_MAX) {
            length |= (long) (log[next] & 0x7f) << (LENGTH_BITS * (next - at));
            more = log[next] < 0;
            next++;
        }
        return (int) Math.min(Integer.MAX_VALUE, next + length + Integer.BYTES);
    }

    private boolean isWhole(int at, int end) {
        if (end > log.length || log[at] == 0) {
            return false;
        }
        int sum = end - Integer.BYTES;
        CRC32C own = new CRC32C();
        own.update(log, at, sum - at);
        return (int) own.getValue() == ByteBuffer.wrap(log).getInt(sum);
    }

    /** Whether nothing was written behind this damaged piece, or one of its sectors was not written. */
    private boolean isTorn(int from, int end) {
        if (end >= written) {
            return true;
        }
        int at = from;
        while (at < end) {
            int sectorEnd = Math.min(end, (at / SECTOR_BYTES + 1) * SECTOR_BYTES);
            if (SegmentedRaftLogFormat.isTerminator(log, at, sectorEnd - at)) {
                return true;
            }
            at = sectorEnd;
        }
        return false;
    }
}
