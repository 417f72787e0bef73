package com.jitrace.app.table;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The first cells of a column that have a value, by which columns are compared. */
public record ColumnSample(List<String> cells) {
    private static final int CELLS_MAX = 200;
    private static final int IDENTIFIER_CHARACTERS_MIN = 5;
    private static final Pattern ONE_WORD = Pattern.compile("[!-~]+");
    private static final Pattern SMALL_NUMBER = Pattern.compile("[0-9]{1,5}\\.?");

    public static ColumnSample of(ImportTable table, int column) {
        return new ColumnSample(table.cells(column)
                .filter(cell -> !cell.isEmpty())
                .limit(CELLS_MAX)
                .toList());
    }

    /** "" for an empty column. */
    public String first() {
        return cells.isEmpty() ? "" : cells.getFirst();
    }

    public boolean fits(CellValueKind kind) {
        return cells.stream().anyMatch(kind::admits);
    }

    /** Whether they count the rows from 0 or 1. */
    public boolean numbersTheRows() {
        int start = first().equals("0") ? 0 : 1;
        return !cells.isEmpty()
                && IntStream.range(0, cells.size()).allMatch(at -> cells.get(at).equals(String.valueOf(start + at)));
    }

    /** Whether they are small numbers that ascend, like the row numbers of a filtered list or of its later page. */
    public boolean isCounter() {
        return !cells.isEmpty()
                && cells.stream().allMatch(SMALL_NUMBER.asMatchPredicate())
                && IntStream.range(1, cells.size()).allMatch(at -> number(at - 1) < number(at));
    }

    private int number(int at) {
        return Integer.parseInt(cells.get(at).replace(".", ""));
    }

    /** Whether most of them come again, as the number of a product does in a list of its items. */
    public boolean isRepeated() {
        return !cells.isEmpty() && cells.stream().distinct().count() * 2 <= cells.size();
    }

    /** Whether each could name a thing of its own. */
    public boolean tellsRowsApart() {
        return !numbersTheRows()
                && fits(CellValueKind.NEW_IDENTIFIER)
                && cells.stream().distinct().count() == cells.size();
    }

    /** The same, but certain enough for a column whose header says nothing. */
    public boolean looksLikeIdentifiers() {
        return tellsRowsApart()
                && cells.stream()
                        .allMatch(cell -> cell.length() >= IDENTIFIER_CHARACTERS_MIN
                                && ONE_WORD.matcher(cell).matches())
                && cells.stream().anyMatch(cell -> cell.chars().anyMatch(Character::isDigit));
    }
}
