package com.jitrace.chain.proof;

import com.jitrace.chain.entry.CanonicalJson;
import java.io.IOException;
import java.util.Optional;

/** The files below an address, a folder or the root of a ZIP. */
@FunctionalInterface
public interface FileSet {
    /** @param path begins with a slash */
    Optional<byte[]> find(String path) throws IOException;

    default byte[] read(String path) throws IOException {
        return find(path).orElseThrow(() -> new IOException(path + " is not there"));
    }

    default CanonicalJson json(String path) throws IOException {
        return ProofFailedException.at(path, () -> LooseJsonReader.read(read(path)));
    }
}
