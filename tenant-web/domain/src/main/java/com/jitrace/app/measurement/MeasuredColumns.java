package com.jitrace.app.measurement;

import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.text.NumberParser;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The columns of measured numbers in a table, with the units in their headers and in columns of units. A column such as "Pressure unit" belongs to
 * the one that it names. Of several columns "Unit", each belongs to the one before it. A single one belongs to each value that its unit fits.
 */
public final class MeasuredColumns {
    /**
     * A column of measured numbers.
     *
     * @param place among the columns of the table, from 0
     * @param name of its field or characteristic
     * @param unit of its field or characteristic
     */
    public record Column(int place, String name, String unit) {}

    private static final Pattern NAMED_UNIT =
            Pattern.compile("(.+?)(?:units?|uom|单位|einheit)|(?:unitof|unit|einheit)(.+)");

    private final List<Column> columns;
    private final Map<Integer, String> unitsInHeaders = new HashMap<>();
    private final Map<Integer, Integer> ownUnitColumns = new HashMap<>();
    private final Optional<Integer> sharedUnitColumn;

    /** Marks the columns of units as used. One that a person has left out does not count. */
    public static MeasuredColumns of(MappedTable file, List<Column> columns) {
        List<String> header = new ArrayList<>(file.table().header());
        file.choices().leftOut().stream()
                .filter(place -> place < header.size())
                .forEach(place -> header.set(place, ""));
        MeasuredColumns measured = new MeasuredColumns(header, columns);
        measured.ownUnitColumns.values().forEach(file::markUsed);
        measured.sharedUnitColumn.filter(any -> !columns.isEmpty()).ifPresent(file::markUsed);
        return measured;
    }

    MeasuredColumns(List<String> header, List<Column> columns) {
        this.columns = List.copyOf(columns);
        columns.forEach(
                one -> unitsInHeaders.put(one.place(), MeasuredHeader.unit(header.get(one.place()), one.name())));
        List<Integer> unnamed = new ArrayList<>();
        for (int place = 0; place < header.size(); place++) {
            if (unitsInHeaders.containsKey(place)) {
                continue;
            }
            if (!ColumnHeaderDictionary.MEASURE.test(header.get(place))) {
                assignByName(header, place);
            } else if (place == 0 || !ColumnHeaderDictionary.QUANTITY.test(header.get(place - 1))) {
                unnamed.add(place);
            }
        }
        sharedUnitColumn = unnamed.size() == 1 ? Optional.of(unnamed.getFirst()) : Optional.empty();
        if (unnamed.size() > 1) {
            int side = unitsInHeaders.containsKey(unnamed.getFirst() - 1) ? -1 : 1;
            unnamed.stream()
                    .filter(place -> unitsInHeaders.containsKey(place + side))
                    .forEach(place -> ownUnitColumns.putIfAbsent(place + side, place));
        }
    }

    private void assignByName(List<String> header, int place) {
        Matcher named = NAMED_UNIT.matcher(SpellingNormaliser.fold(header.get(place)));
        if (named.matches()) {
            String name = named.group(1) == null ? named.group(2) : named.group(1);
            columns.stream()
                    .filter(one -> name.equals(SpellingNormaliser.fold(one.name()))
                            || name.equals(SpellingNormaliser.fold(
                                    MeasuredHeader.of(header.get(one.place())).name())))
                    .forEach(one -> ownUnitColumns.put(one.place(), place));
        }
    }

    /** The cell at this place with its units. A column that is not one of measured numbers has none. */
    public MeasuredText text(List<String> row, int place) {
        Integer own = ownUnitColumns.get(place);
        return MeasuredText.of(
                ImportTable.cell(row, place),
                unitsInHeaders.getOrDefault(place, ""),
                own == null ? sharedUnit(row, place) : unit(row, own));
    }

    /** A unit that fits no value goes to all, so that the row is refused. Only an unknown word far from the values is left out. */
    private String sharedUnit(List<String> row, int place) {
        String unit = sharedUnitColumn.map(shared -> unit(row, shared)).orElse("");
        if (unit.isEmpty() || NumberParser.isWordForPieces(unit) || !unitsInHeaders.containsKey(place)) {
            return "";
        }
        List<Integer> filled = new ArrayList<>();
        List<Integer> fitting = new ArrayList<>();
        for (Column one : columns) {
            if (!ImportTable.cell(row, one.place()).isEmpty() && !ownUnitColumns.containsKey(one.place())) {
                filled.add(one.place());
                if (!(UnitConversion.of(unit, one.unit()) instanceof UnitConversion.Impossible)) {
                    fitting.add(one.place());
                }
            }
        }
        if (!fitting.isEmpty()) {
            return fitting.contains(place) ? unit : "";
        }
        boolean beside = columns.stream().anyMatch(one -> Math.abs(one.place() - sharedUnitColumn.orElseThrow()) == 1);
        return filled.contains(place) && (beside || UnitSpellings.isKnown(unit)) ? unit : "";
    }

    private static String unit(List<String> row, int place) {
        String cell = ImportTable.cell(row, place);
        return MeasuredValueReader.isNoValue(cell) ? "" : cell.replaceFirst("^[(（](.+)[)）]$", "$1");
    }
}
