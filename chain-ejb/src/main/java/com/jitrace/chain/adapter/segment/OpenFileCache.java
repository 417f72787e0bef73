package com.jitrace.chain.adapter.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Keeps the most recently read files open, a limited number. Thread-safe. */
final class OpenFileCache implements AutoCloseable {
    private static final int OPEN_MAX = 8;

    private final BlockStoreFileSystem disk;
    private final Map<Path, BlockStoreFileSystem.Open> open = new LinkedHashMap<>(16, 0.75f, true);

    OpenFileCache(BlockStoreFileSystem disk) {
        this.disk = disk;
    }

    synchronized ByteBuffer read(FrameIndex.Place place) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(place.bytes());
        BlockStoreFileSystem.Open file = open.get(place.file());
        if (file == null) {
            makeRoom();
            file = disk.open(place.file(), BlockStoreFileSystem.Access.READ);
            open.put(place.file(), file);
        }
        try {
            file.read(place.offset(), buffer);
        } catch (IOException e) {
            // an interrupted thread closes the channel; later readers need a new one
            open.remove(place.file());
            file.close();
            throw e;
        }
        return buffer.flip();
    }

    private void makeRoom() throws IOException {
        if (open.size() >= OPEN_MAX) {
            Path eldest = open.keySet().iterator().next();
            BlockStoreFileSystem.Open file = open.remove(eldest);
            if (file != null) {
                file.close();
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        for (BlockStoreFileSystem.Open file : open.values()) {
            file.close();
        }
        open.clear();
    }
}
