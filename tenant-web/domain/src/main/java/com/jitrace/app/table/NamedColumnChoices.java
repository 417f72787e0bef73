package com.jitrace.app.table;

import com.jitrace.app.text.SpellingNormaliser;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A program's {@link ColumnChoices}, which name columns by their headers. A header that the file lacks is passed over, except in a match.
 *
 * @param matched like {@code serial:Label}, a field's id and a header
 * @param charset the encoding of a file that is not Unicode, or ""
 */
public record NamedColumnChoices(
        List<String> matched, List<String> ignored, List<String> accepted, List<String> skipped, String charset) {
    public static final NamedColumnChoices NONE =
            new NamedColumnChoices(List.of(), List.of(), List.of(), List.of(), "");

    public ColumnChoices in(ImportTable table, List<ImportField> fields) throws UnreadableTableException {
        Map<String, Integer> columns = new HashMap<>();
        for (String match : matched) {
            String[] parts = match.split(":", 2);
            List<Integer> named = parts.length == 2 ? columns(table, List.of(parts[1])) : List.of();
            if (named.size() != 1
                    || columns.containsValue(named.getFirst())
                    || fields.stream().noneMatch(field -> field.id().equals(parts[0]))) {
                throw new UnreadableTableException(
                        "table.match-bad",
                        match,
                        fields.stream().map(ImportField::id).collect(Collectors.joining(", ")));
            }
            columns.put(parts[0], named.getFirst());
        }
        Map<Integer, ColumnChoices.Answer> answers = new HashMap<>();
        columns(table, accepted).forEach(column -> answers.put(column, ColumnChoices.Answer.ACCEPT));
        columns(table, skipped).forEach(column -> answers.put(column, ColumnChoices.Answer.SKIP_ROWS));
        Set<Integer> leftOut = new HashSet<>(columns(table, ignored));
        leftOut.addAll(columns(table, skipped));
        return new ColumnChoices(columns, leftOut, answers);
    }

    private static List<Integer> columns(ImportTable table, List<String> headers) {
        Set<String> folded = headers.stream().map(SpellingNormaliser::fold).collect(Collectors.toSet());
        return IntStream.range(0, table.header().size())
                .filter(column -> folded.contains(SpellingNormaliser.fold(table.name(column))))
                .boxed()
                .toList();
    }
}
