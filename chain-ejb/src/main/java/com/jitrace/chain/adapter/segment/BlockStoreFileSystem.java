package com.jitrace.chain.adapter.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * The file system as far as the stores need it. Nothing is durable before {@link Open#sync} (bytes and size of a file) or {@link #syncFolder} (the
 * names in a folder) has returned. After an IOException the call may have taken effect completely, partly or not at all.
 */
interface BlockStoreFileSystem {
    boolean isFolder(Path folder);

    boolean exists(Path file);

    /** The names of the files in a folder, ascending. */
    List<String> list(Path folder) throws IOException;

    void createFolder(Path folder) throws IOException;

    void syncFolder(Path folder) throws IOException;

    /** Creates an empty file and opens it for writing. An existing file is emptied. */
    Open create(Path file) throws IOException;

    Open open(Path file, Access access) throws IOException;

    /** Renames atomically; an existing file of that name is replaced. */
    void rename(Path from, Path to) throws IOException;

    void delete(Path file) throws IOException;

    enum Access {
        READ,
        WRITE
    }

    /** An open file. Any number of threads may read, one may write. */
    interface Open extends AutoCloseable {
        long size() throws IOException;

        /** Fills the buffer; throws an IOException if the file ends before. */
        void read(long at, ByteBuffer into) throws IOException;

        void write(long at, ByteBuffer bytes) throws IOException;

        void truncate(long size) throws IOException;

        /** Any thread may call this while none writes. An interrupt neither ends it nor closes the file. */
        void sync() throws IOException;

        @Override
        void close() throws IOException;
    }
}
