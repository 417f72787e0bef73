package com.jitrace.app.geo;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;

/** Reads the compressed tables of this package. */
final class CompressedTableReader {
    private CompressedTableReader() {}

    static void read(String name, Consumer<String[]> fields) {
        try (BufferedReader file = new BufferedReader(new InputStreamReader(
                new GZIPInputStream(Objects.requireNonNull(CompressedTableReader.class.getResourceAsStream(name))),
                StandardCharsets.UTF_8))) {
            file.lines().forEach(line -> fields.accept(line.split(";", -1)));
        } catch (IOException e) {
            throw new UncheckedIOException(name + " cannot be read", e);
        }
    }
}
