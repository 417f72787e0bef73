package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.movement.CheckedSteps;
import com.jitrace.app.goods.movement.step.Step;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.text.Sentence;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How a file of movements is understood.
 *
 * @param notes what was decided or left out
 * @param rows the first ones without a fault
 */
public record ImportPreview(List<Sentence> notes, List<ReadRow> rows) {
    private static final int ROWS_MAX = 3;
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    /** @param time in the file's zone */
    public record ReadRow(int line, String goods, Optional<PlaceInput> where, String time) {}

    static ImportPreview of(String act, ImportFile file, List<Step> good, CheckedSteps checked, ValueColumns values) {
        List<String> opened = checked.openedUnits();
        Set<Integer> used = new HashSet<>(Set.of(file.timeOfDayColumn()));
        used.addAll(values.names().keySet());
        used.addAll(TillColumns.of(file, act).columns());
        file.columns().forEach((field, column) -> {
            if (field.isOf(act)) {
                used.add(column);
            }
        });
        List<Sentence> notes = new ArrayList<>(file.table().notes(used::contains));
        long untimed = good.stream()
                .filter(row -> cell(file, row, ImportFile.Field.AT).isEmpty())
                .count();
        if (untimed > 0) {
            notes.add(Sentence.of("table.untimed", untimed));
        }
        good.stream()
                .filter(row -> !cell(file, row, ImportFile.Field.AT).isEmpty())
                .findFirst()
                .ifPresent(row -> notes.add(Sentence.of(
                        "table.times", file.zone(), cell(file, row, ImportFile.Field.AT), time(file, row))));
        good.stream()
                .filter(row -> row.where().isEmpty()
                        && !cell(file, row, ImportFile.Field.CITY).isEmpty())
                .findFirst()
                .ifPresent(row -> notes.add(Sentence.of("table.unplaced", cell(file, row, ImportFile.Field.CITY))));
        good.stream()
                .filter(row -> act.equals("ship") && hasUnusableNumber(file, row))
                .findFirst()
                .ifPresent(row -> notes.add(
                        Sentence.of("despatch.number-left-out", file.table().line(row.row()))));
        if (!opened.isEmpty()) {
            notes.add(Sentence.of("table.opened", String.join(", ", opened)));
        }
        checked.findings().forEach(finding -> notes.add(Sentence.ofPack(finding.text())));
        return new ImportPreview(
                notes,
                good.stream()
                        .limit(ROWS_MAX)
                        .map(row -> new ReadRow(
                                file.table().line(row.row()),
                                row.goods() instanceof Selection.Found found
                                                && found.units().isEmpty()
                                        ? found.items().getFirst().code().inFives()
                                        : row.goods().units().getFirst(),
                                row.where(),
                                time(file, row)))
                        .toList());
    }

    private static String cell(ImportFile file, Step row, ImportFile.Field field) {
        return file.value(file.rows().get(row.row() - 1), field);
    }

    private static String time(ImportFile file, Step row) {
        return MINUTE.format(Instant.ofEpochMilli(row.at().orElseThrow()).atZone(file.zone()));
    }

    private static boolean hasUnusableNumber(ImportFile file, Step row) {
        return !Stream.of(ImportFile.Field.ORDER, ImportFile.Field.DESPATCH)
                .map(field -> cell(file, row, field))
                .allMatch(ImportFile::isUsableNumber);
    }
}
