package com.jitrace.app.table;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a person or program decided about a file's columns, which are counted from 0. The other columns are recognised by their headers.
 *
 * @param columns by field; -1 for a field that the file does not have
 * @param answers to questions about a column's values
 */
public record ColumnChoices(Map<String, Integer> columns, Set<Integer> leftOut, Map<Integer, Answer> answers) {
    public static final ColumnChoices NONE = new ColumnChoices(Map.of(), Set.of());

    public enum Answer {
        /** Its identifiers are meant as they are written. */
        ACCEPT,
        /** It is left out, and so are the rows that it marks. */
        SKIP_ROWS,
        /** It was left out of an earlier file, which says nothing about the rows that it marks in this one. */
        LEFT_OUT_BEFORE,
        /** It was matched in an earlier file, and nobody has seen its values in this one. */
        MATCHED_BEFORE
    }

    public ColumnChoices {
        columns = Map.copyOf(columns);
        leftOut = Set.copyOf(leftOut);
        answers = Map.copyOf(answers);
    }

    public ColumnChoices(Map<String, Integer> columns, Set<Integer> leftOut) {
        this(columns, leftOut, Map.of());
    }

    public boolean has(int column, Answer answer) {
        return answers.get(column) == answer;
    }

    /** The later choices replace what these say about the same fields or columns. */
    public ColumnChoices and(ColumnChoices later) {
        Map<String, Integer> chosen = new HashMap<>(columns);
        chosen.values()
                .removeIf(column ->
                        later.leftOut.contains(column) || (column >= 0 && later.columns.containsValue(column)));
        chosen.putAll(later.columns);
        Set<Integer> unused = new HashSet<>(leftOut);
        unused.addAll(later.leftOut);
        unused.removeAll(chosen.values());
        Map<Integer, Answer> answered = new HashMap<>(answers);
        answered.keySet().removeIf(column -> later.leftOut.contains(column) || later.columns.containsValue(column));
        answered.putAll(later.answers);
        return new ColumnChoices(chosen, unused, answered);
    }

    /** Only the columns that were matched to fields. */
    public ColumnChoices matches() {
        Map<String, Integer> matched = new HashMap<>(columns);
        matched.values().removeIf(column -> column < 0);
        return new ColumnChoices(matched, Set.of());
    }

    /** The same choices, when they are taken over from an earlier file. */
    public ColumnChoices remembered() {
        Map<Integer, Answer> all = new HashMap<>(answers);
        matches().columns.values().forEach(column -> all.put(column, Answer.MATCHED_BEFORE));
        return new ColumnChoices(columns, leftOut, all);
    }

    /** What holds for another file with the same header, whatever its values are. */
    public ColumnChoices forNextFile() {
        return new ColumnChoices(
                matches().columns,
                leftOut,
                leftOut.stream()
                        .collect(Collectors.toMap(
                                column -> column,
                                column -> has(column, Answer.SKIP_ROWS) ? Answer.SKIP_ROWS : Answer.LEFT_OUT_BEFORE)));
    }

    /** Like {@code code=0;lot=2;=3;ACCEPT:2}, where column 3 is left out, and column 2 has an answer. */
    public String text() {
        return Stream.of(
                        columns.entrySet().stream()
                                .map(one ->
                                        URLEncoder.encode(one.getKey(), StandardCharsets.UTF_8) + "=" + one.getValue()),
                        leftOut.stream().map(column -> "=" + column),
                        answers.entrySet().stream().map(one -> one.getValue() + ":" + one.getKey()))
                .flatMap(some -> some)
                .collect(Collectors.joining(";"));
    }

    public static ColumnChoices parse(String text) {
        Map<String, Integer> columns = new HashMap<>();
        Set<Integer> leftOut = new HashSet<>();
        Map<Integer, Answer> answers = new HashMap<>();
        for (String choice : text.split(";", -1)) {
            String[] parts = choice.split("[=:]", -1);
            if (choice.contains(":")) {
                answers.put(Integer.valueOf(parts[1]), Answer.valueOf(parts[0]));
            } else if (choice.startsWith("=")) {
                leftOut.add(Integer.valueOf(parts[1]));
            } else if (!choice.isEmpty()) {
                columns.put(URLDecoder.decode(parts[0], StandardCharsets.UTF_8), Integer.valueOf(parts[1]));
            }
        }
        return new ColumnChoices(columns, leftOut, answers);
    }
}
