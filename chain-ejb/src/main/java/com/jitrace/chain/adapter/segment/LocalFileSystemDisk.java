package com.jitrace.chain.adapter.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The file system of this machine. */
final class LocalFileSystemDisk implements BlockStoreFileSystem {
    @Override
    public boolean isFolder(Path folder) {
        return Files.isDirectory(folder);
    }

    @Override
    public boolean exists(Path file) {
        return Files.exists(file);
    }

    @Override
    public List<String> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(f -> String.valueOf(f.getFileName())).sorted().toList();
        }
    }

    @Override
    public void createFolder(Path folder) throws IOException {
        Files.createDirectories(folder);
    }

    @Override
    public void syncFolder(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public Open create(Path file) throws IOException {
        return writing(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
    }

    @Override
    public Open open(Path file, Access access) throws IOException {
        return access == Access.READ
                ? new Channel(FileChannel.open(file, StandardOpenOption.READ), Optional.empty())
                : writing(file, StandardOpenOption.WRITE);
    }

    private static Open writing(Path file, StandardOpenOption... options) throws IOException {
        FileChannel channel = FileChannel.open(file, options);
        try {
            return new Channel(channel, Optional.of(AsynchronousFileChannel.open(file, StandardOpenOption.WRITE)));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.delete(file);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private static final class Channel implements Open {
        private final FileChannel channel;
        /** Only for syncs: an interrupt of the calling thread would close a FileChannel. */
        private final Optional<AsynchronousFileChannel> syncing;

        private boolean shortened;

        private Channel(FileChannel channel, Optional<AsynchronousFileChannel> syncing) {
            this.channel = channel;
            this.syncing = syncing;
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void read(long at, ByteBuffer into) throws IOException {
            long next = at;
            while (into.hasRemaining()) {
                int read = channel.read(into, next);
                if (read < 0) {
                    throw new IOException("the file ends at " + next);
                }
                next += read;
            }
        }

        @Override
        public void write(long at, ByteBuffer bytes) throws IOException {
            long next = at;
            while (bytes.hasRemaining()) {
                next += channel.write(bytes, next);
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            channel.truncate(size);
            shortened = true;
        }

        /** Uses fdatasync, which need not make a smaller size durable; hence fsync after a truncation. */
        @Override
        public void sync() throws IOException {
            syncing.orElseThrow(() -> new IOException("opened for reading")).force(shortened);
            shortened = false;
        }

        @Override
        public void close() throws IOException {
            try (channel) {
                if (syncing.isPresent()) {
                    syncing.get().close();
                }
            }
        }
    }
}
