package com.jitrace.app.goods.fileimport;

import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.importing.StagedFile;
import com.jitrace.app.table.CsvLineWriter;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The faulty rows of a file as CSV. It is written to disk, because a row comes again for each of its faults, and the client may read slowly. */
final class BadRowsFile {
    private BadRowsFile() {}

    /** Closing the stream deletes the file. */
    static InputStream of(ImportResult.Preview preview) {
        try {
            Path file = Files.createTempFile("jitrace-bad-rows", ".csv");
            try {
                try (Writer out = new BufferedWriter(
                        new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8))) {
                    write(preview, out);
                }
                return Files.newInputStream(file, StandardOpenOption.DELETE_ON_CLOSE);
            } catch (IOException | RuntimeException e) {
                Files.deleteIfExists(file);
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(ImportResult.Preview preview, Writer out) throws IOException {
        ImportTable table = preview.check().file().table();
        out.write(line(table, table.header(), "row", "problem", "suggestion"));
        Map<Integer, List<FieldFault>> byLine =
                preview.check().faults().stream().collect(Collectors.groupingBy(FieldFault::line));
        for (int row : preview.file().stage() == StagedFile.Stage.OPEN
                ? preview.check().faultyRows()
                : preview.file().leftOut()) {
            List<String> written = table.rows().get(row - 1);
            List<String> cells = IntStream.range(0, written.size())
                    .mapToObj(column -> preview.check().file().shown(column, written.get(column)))
                    .toList();
            List<FieldFault> faults = byLine.getOrDefault(table.line(row), List.of());
            for (FieldFault fault : faults) {
                String problem = fault.why().in(Texts.in(Language.ENGLISH));
                out.write(line(table, cells, String.valueOf(row), problem, fault.suggestion()));
            }
            if (faults.isEmpty()) {
                out.write(line(table, cells, String.valueOf(row), "", ""));
            }
        }
    }

    private static String line(ImportTable table, List<String> row, String... more) {
        List<String> cells = new ArrayList<>(row);
        cells.addAll(Collections.nCopies(Math.max(0, table.header().size() - row.size()), ""));
        cells.addAll(List.of(more));
        return CsvLineWriter.of(cells);
    }
}
