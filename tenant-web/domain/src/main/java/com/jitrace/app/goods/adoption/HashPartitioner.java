package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.serial.store.SerialCipher;
import com.jitrace.app.goods.serial.store.SerialIndexEntry;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Divides the entries of a long list by their hashes into parts that can be sorted in memory. Its file has no name, so a killed process leaves nothing. */
final class HashPartitioner implements Closeable {
    private static final int ENTRIES_PER_PART = 50_000;
    private static final int PAGE_BYTES = 1_024 * (SerialCipher.HASH_BYTES + Integer.BYTES);

    /** @param pages the positions of the full ones in the file */
    private record HashPart(ByteBuffer last, List<Long> pages) {}

    private final List<HashPart> parts;
    private final FileChannel file;

    HashPartitioner(int entries) throws IOException {
        parts = Stream.generate(() -> new HashPart(ByteBuffer.allocate(PAGE_BYTES), new ArrayList<>()))
                .limit(Math.ceilDiv(entries, ENTRIES_PER_PART))
                .toList();
        file = FileChannel.open(
                Files.createTempFile("jitrace-serials", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    int size() {
        return parts.size();
    }

    void add(SerialIndexEntry entry) throws IOException {
        HashPart part = parts.get((int) Math.unsignedMultiplyHigh(entry.high(), parts.size()));
        ByteBuffer page = part.last().putLong(entry.high()).putInt(entry.low()).putInt(entry.item());
        if (!page.hasRemaining()) {
            part.pages().add(file.position());
            Channels.newOutputStream(file).write(page.array(), page.arrayOffset(), page.capacity());
            page.clear();
        }
    }

    /** Call it after the last {@link #add}. It ends early at a repeated hash, because only repetitions can make a part too large. */
    List<SerialIndexEntry> read(int number) throws IOException {
        HashPart part = parts.get(number);
        List<SerialIndexEntry> entries = new ArrayList<>();
        for (long position : part.pages()) {
            addAll(
                    ByteBuffer.wrap(
                            Channels.newInputStream(file.position(position)).readNBytes(PAGE_BYTES)),
                    entries);
            if (entries.size() > 2 * ENTRIES_PER_PART && hasRepeatedHash(entries)) {
                return entries;
            }
        }
        addAll(part.last().duplicate().flip(), entries);
        return entries;
    }

    private static boolean hasRepeatedHash(List<SerialIndexEntry> entries) {
        return entries.stream()
                        .map(one -> new SerialIndexEntry(one.high(), one.low(), 0))
                        .distinct()
                        .count()
                < entries.size();
    }

    private static void addAll(ByteBuffer page, List<SerialIndexEntry> entries) {
        while (page.hasRemaining()) {
            entries.add(new SerialIndexEntry(page.getLong(), page.getInt(), page.getInt()));
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
