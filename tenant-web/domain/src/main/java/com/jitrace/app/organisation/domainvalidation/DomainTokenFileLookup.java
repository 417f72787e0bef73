package com.jitrace.app.organisation.domainvalidation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads known validations from a file with a line "domain,token" for each; all others are left to another implementation. */
public final class DomainTokenFileLookup implements DomainTokenLookup {
    private static final long FILE_BYTES_MAX = 1L << 20;
    private final Path file;
    private final DomainTokenLookup elsewhere;

    public DomainTokenFileLookup(Path file, DomainTokenLookup elsewhere) {
        this.file = file;
        this.elsewhere = elsewhere;
    }

    @Override
    public Optional<Found> look(String domain, String token) {
        try {
            if (Files.exists(file)
                    && Files.size(file) <= FILE_BYTES_MAX
                    && Files.readAllLines(file).contains(domain + "," + token)) {
                return Optional.of(Found.FILE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the known proofs cannot be read: " + file, e);
        }
        return elsewhere.look(domain, token);
    }
}
