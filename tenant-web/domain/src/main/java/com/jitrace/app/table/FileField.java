package com.jitrace.app.table;

import com.jitrace.app.text.Spelling;
import com.jitrace.app.text.Translated;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A meaning that a column of one kind of file can have.
 *
 * @param headers by which its column is recognised; an earlier one wins
 * @param typicalCell if present, the first column with such a cell wins among equal headers; otherwise two such columns are a fault
 * @param brokenCell what makes the whole file unusable, because it would pass as a text
 */
public record FileField(
        String id,
        Translated label,
        List<Predicate<String>> headers,
        boolean isRequired,
        Optional<Predicate<String>> typicalCell,
        Predicate<String> brokenCell) {

    /** Its label is the text {@code table.field.<id>}. */
    public static FileField of(String id, Header... headers) {
        return of(id, Translated.of("table.field." + id), List.of(headers));
    }

    public static FileField of(String id, Translated label, List<Predicate<String>> headers) {
        return new FileField(id, label, headers, false, Optional.empty(), Table::isError);
    }

    public static Predicate<String> spelled(String name) {
        String folded = Spelling.fold(name);
        return header -> !folded.isEmpty() && Spelling.fold(header).equals(folded);
    }

    public FileField required() {
        return new FileField(id, label, headers, true, typicalCell, brokenCell);
    }

    public FileField firstWith(Predicate<String> cell) {
        return new FileField(id, label, headers, isRequired, Optional.of(cell), brokenCell);
    }

    public FileField brokenBy(Predicate<String> cell) {
        return new FileField(id, label, headers, isRequired, typicalCell, cell);
    }

    public boolean isCalled(String header) {
        return headers.stream().anyMatch(one -> one.test(header));
    }
}
