package com.jitrace.chain.cli;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jitrace.chain.proof.FileSet;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The files in a folder, which may be the root of a ZIP. */
record FolderFiles(Path root) implements FileSet {
    private static final int FILE_BYTES_MAX = 64 << 20;

    static byte[] bytes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
            if (bytes.length > FILE_BYTES_MAX) {
                throw new IOException(file + " has more than " + FILE_BYTES_MAX + " bytes");
            }
            return bytes;
        }
    }

    Path at(String path) {
        return root.resolve(path.substring(1));
    }

    boolean has(String path) {
        return Files.exists(at(path));
    }

    @Override
    public Optional<byte[]> find(String path) throws IOException {
        return has(path) ? Optional.of(bytes(at(path))) : Optional.empty();
    }

    /** Bytes that are not UTF-8 are replaced, so that the check of their line fails. */
    BufferedReader lines(String path) throws IOException {
        require(has(path), path.substring(1) + ": it is not there");
        return new BufferedReader(new InputStreamReader(Files.newInputStream(at(path)), UTF_8));
    }

    /** The sorted names in a folder that match a regular expression; none if there is no such folder. */
    List<String> names(String folder, String pattern) throws IOException {
        if (!has(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(at(folder))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(pattern))
                    .sorted()
                    .toList();
        }
    }

    void delete() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
