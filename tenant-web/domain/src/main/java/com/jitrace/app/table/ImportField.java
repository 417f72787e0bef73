package com.jitrace.app.table;

import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A meaning that a column of one kind of file can have.
 *
 * @param headers by which its column is recognised; an earlier one wins
 * @param titles what the console and its exports call it, folded; they count if no column has one of the headers
 * @param typicalCell if present, the first column with such a cell wins among equal headers; otherwise two such columns are a fault
 * @param brokenCell what makes the whole file unusable, because it would pass as a text
 */
public record ImportField(
        String id,
        BilingualText label,
        CellValueKind kind,
        List<Predicate<String>> headers,
        Set<String> titles,
        boolean isRequired,
        Optional<Predicate<String>> typicalCell,
        Predicate<String> brokenCell) {

    /** Its label is the text {@code table.field.<id>}. */
    public static ImportField of(String id, ColumnHeaderDictionary... headers) {
        return of(id, BilingualText.of("table.field." + id), List.of(headers)).exportedAs("table.field." + id);
    }

    /** It has the kind of its first {@link ColumnHeaderDictionary}. */
    public static ImportField of(String id, BilingualText label, List<Predicate<String>> headers) {
        CellValueKind kind = headers.stream()
                .flatMap(
                        one -> one instanceof ColumnHeaderDictionary header ? Stream.of(header.kind()) : Stream.empty())
                .findFirst()
                .orElse(CellValueKind.TEXT);
        return new ImportField(id, label, kind, headers, Set.of(), false, Optional.empty(), ImportTable::isError);
    }

    public static Predicate<String> spelled(String name) {
        String folded = SpellingNormaliser.fold(name);
        return header -> !folded.isEmpty() && SpellingNormaliser.fold(header).equals(folded);
    }

    /** The header that the console's exports write for the text with this key, in any language. */
    public static Predicate<String> titled(String key) {
        BilingualText title = BilingualText.of(key);
        return spelled(title.english()).or(spelled(title.chinese()));
    }

    /** @param key of the title that its column has in a list of the console */
    public ImportField exportedAs(String key) {
        BilingualText title = BilingualText.of(key);
        Set<String> all = new HashSet<>(titles);
        all.addAll(List.of(SpellingNormaliser.fold(title.english()), SpellingNormaliser.fold(title.chinese())));
        return new ImportField(id, label, kind, headers, Set.copyOf(all), isRequired, typicalCell, brokenCell);
    }

    /** With a header that counts after the others. */
    public ImportField orCalled(Predicate<String> header) {
        List<Predicate<String>> all =
                Stream.concat(headers.stream(), Stream.of(header)).toList();
        return new ImportField(id, label, kind, all, titles, isRequired, typicalCell, brokenCell);
    }

    public ImportField holding(CellValueKind other) {
        return new ImportField(id, label, other, headers, titles, isRequired, typicalCell, brokenCell);
    }

    public ImportField required() {
        return new ImportField(id, label, kind, headers, titles, true, typicalCell, brokenCell);
    }

    public ImportField firstWith(Predicate<String> cell) {
        return new ImportField(id, label, kind, headers, titles, isRequired, Optional.of(cell), brokenCell);
    }

    public ImportField brokenBy(Predicate<String> cell) {
        return new ImportField(id, label, kind, headers, titles, isRequired, typicalCell, cell);
    }

    /** Whether a row is whole without it, so that its importer leaves out a damaged cell. */
    public boolean isDispensable() {
        return !brokenCell.test(ImportTable.NOT_COMPUTED);
    }

    public boolean isCalled(String header) {
        return headers.stream().anyMatch(one -> one.test(header)) || isTitled(header);
    }

    boolean isTitled(String header) {
        return !titles.isEmpty() && titles.contains(SpellingNormaliser.fold(header));
    }
}
