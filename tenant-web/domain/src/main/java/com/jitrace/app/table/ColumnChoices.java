package com.jitrace.app.table;

import com.jitrace.app.text.Spelling;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a person or program decided about a file's columns, which are counted from 0. The other columns are recognised by their headers.
 *
 * @param columns by field; -1 for a field that the file does not have
 */
public record ColumnChoices(Map<String, Integer> columns, Set<Integer> leftOut) {
    public static final ColumnChoices NONE = new ColumnChoices(Map.of(), Set.of());

    public ColumnChoices {
        columns = Map.copyOf(columns);
        leftOut = Set.copyOf(leftOut);
    }

    public static ColumnChoices leavingOut(Table table, List<String> headers) {
        Set<String> folded = headers.stream().map(Spelling::fold).collect(Collectors.toSet());
        return new ColumnChoices(
                Map.of(),
                IntStream.range(0, table.header().size())
                        .filter(column -> folded.contains(Spelling.fold(table.name(column))))
                        .boxed()
                        .collect(Collectors.toSet()));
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
        return new ColumnChoices(chosen, unused);
    }

    /** Like {@code code=0;lot=2;=3}, where the last column is left out. */
    public String text() {
        return Stream.concat(
                        columns.entrySet().stream()
                                .map(one ->
                                        URLEncoder.encode(one.getKey(), StandardCharsets.UTF_8) + "=" + one.getValue()),
                        leftOut.stream().map(column -> "=" + column))
                .collect(Collectors.joining(";"));
    }

    public static ColumnChoices parse(String text) {
        Map<String, Integer> columns = new HashMap<>();
        Set<Integer> leftOut = new HashSet<>();
        for (String choice : text.split(";", -1)) {
            String[] parts = choice.split("=", -1);
            if (choice.startsWith("=")) {
                leftOut.add(Integer.valueOf(parts[1]));
            } else if (!choice.isEmpty()) {
                columns.put(URLDecoder.decode(parts[0], StandardCharsets.UTF_8), Integer.valueOf(parts[1]));
            }
        }
        return new ColumnChoices(columns, leftOut);
    }
}
