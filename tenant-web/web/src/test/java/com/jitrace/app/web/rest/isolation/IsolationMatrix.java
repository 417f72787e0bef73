package com.jitrace.app.web.rest.isolation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads {@code isolation-matrix.csv}, which {@code IsolationMatrixTest} keeps complete. */
final class IsolationMatrix {
    private IsolationMatrix() {}

    /** Path, method, permitted callers and owner of the data, for each page, servlet and operation. */
    static List<String[]> rows() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/isolation-matrix.csv")).stream()
                .skip(1)
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(",", -1))
                .toList();
    }
}
