package com.jitrace.app.organisation.importing;

import com.jitrace.app.table.CellValueKind;
import com.jitrace.app.table.ColumnChoices;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ColumnSample;
import com.jitrace.app.table.DamagedIdentifierDetector;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.FormattedIdentifierDetector;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.LocalisableMessage;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Judges the column of each field by its values: whether another column fits better, and whether its identifiers are whole. */
final class ImportColumnCheck {
    /** A GS1 link, element string or EPC, which names the same item as the serial in it. */
    private static final Pattern WITH_GTIN = Pattern.compile("(?i)/21/|\\(21\\)|:sgtin:|^(]..)?01[0-9]{14}");

    private static final Set<CellValueKind> NO_IDENTIFIERS =
            Set.of(CellValueKind.DAY, CellValueKind.AMOUNT, CellValueKind.PLACE);

    private final ImportFileCheck check;
    private final MappedTable file;
    private final boolean takesLinks;

    /** @param takesLinks see {@link Importer#takesLinks} */
    ImportColumnCheck(ImportFileCheck check, boolean takesLinks) {
        this.takesLinks = takesLinks;
        this.check = check;
        this.file = check.file();
    }

    void run() {
        for (ImportField field : file.fields()) {
            if (!file.has(field.id())) {
                continue;
            }
            boolean asked = !field.isDispensable()
                    && (!file.isChosen(field) || isRememberedCounter(field))
                    && askAboutRival(field);
            if (!asked
                    && DamagedIdentifierDetector.concern(file.kindOf(field))
                    && !file.choices().has(file.column(field.id()), ColumnChoices.Answer.ACCEPT)) {
                if (!field.isDispensable()) {
                    doubt(field);
                }
                noteFormattedNumber(field);
            }
        }
    }

    private boolean isRememberedCounter(ImportField field) {
        int column = file.column(field.id());
        return field.kind() == CellValueKind.NEW_IDENTIFIER
                && file.choices().has(column, ColumnChoices.Answer.MATCHED_BEFORE)
                && ColumnSample.of(file.table(), column).isCounter();
    }

    private boolean askAboutRival(ImportField field) {
        ColumnSample own = ColumnSample.of(file.table(), file.column(field.id()));
        boolean mayHaveRival = field.kind() == CellValueKind.NEW_IDENTIFIER
                || field.kind() == CellValueKind.CODE
                || !own.fits(field.kind());
        if (own.cells().isEmpty() || !mayHaveRival) {
            return false;
        }
        Optional<Integer> rival = file.undecided(header -> true)
                .filter(column -> !check.isUnclear(column) && isRival(field, own, column))
                .findFirst();
        rival.ifPresent(column -> {
            check.markUnclear(column);
            check.fault(FieldFault.of(
                            "",
                            isEndOfRange(own, column) ? "table.range-column" : "table.column-rival",
                            file.table().name(file.column(field.id())),
                            quoted(file.column(field.id()), own.first()),
                            file.table().name(column),
                            quoted(column, ColumnSample.of(file.table(), column).first()),
                            field.id())
                    .withCode(ImportFileCheck.UNCLEAR));
        });
        return rival.isPresent();
    }

    private boolean isRival(ImportField field, ColumnSample own, int column) {
        boolean isCalled = field.isCalled(file.table().header().get(column));
        if (!isCalled && field.kind() != CellValueKind.NEW_IDENTIFIER) {
            return false;
        }
        ColumnSample other = ColumnSample.of(file.table(), column);
        return switch (field.kind()) {
            case NEW_IDENTIFIER -> isEndOfRange(own, column) || mayBePrinted(field, own, column, other);
            case CODE ->
                (own.numbersTheRows() || own.isRepeated() || !own.fits(field.kind()))
                        && other.tellsRowsApart()
                        && !nameTheSame(own, other);
            default -> other.fits(field.kind());
        };
    }

    /** Nothing can look up which of two new identifiers is printed on the goods. */
    private boolean mayBePrinted(ImportField field, ColumnSample own, int column, ColumnSample other) {
        String header = file.table().header().get(column);
        boolean isDoubtful = own.isCounter() || own.isRepeated() || !own.fits(field.kind());
        if (!other.tellsRowsApart() || nameTheSame(own, other)) {
            return false;
        } else if (field.isCalled(header)) {
            return isDoubtful || !ColumnHeaderDictionary.isSecondName(header);
        }
        return other.looksLikeIdentifiers()
                && (own.isCounter()
                        ? !NO_IDENTIFIERS.contains(ColumnHeaderDictionary.kindOf(header))
                        : isDoubtful && !ColumnHeaderDictionary.isKnown(header));
    }

    private boolean isEndOfRange(ColumnSample own, int column) {
        if (!ColumnHeaderDictionary.LAST.test(file.table().header().get(column))) {
            return false;
        }
        ColumnSample last = ColumnSample.of(file.table(), column);
        return last.tellsRowsApart()
                && !last.equals(own)
                && last.first().charAt(0) == own.first().charAt(0);
    }

    private boolean nameTheSame(ColumnSample own, ColumnSample other) {
        return nameTheSame(own.first(), other.first())
                || (!takesLinks && !own.numbersTheRows() && isLinkWith(other.first(), own.first()));
    }

    private static boolean isLinkWith(String link, String identifier) {
        return Pattern.compile("://.*[^0-9A-Za-z]" + Pattern.quote(identifier) + "(?![0-9A-Za-z])")
                .matcher(link)
                .find();
    }

    private static boolean nameTheSame(String one, String other) {
        String longer = one.length() > other.length() ? one : other;
        String shorter = one.length() > other.length() ? other : one;
        return one.equals(other)
                || (WITH_GTIN.matcher(longer).find()
                        && Pattern.compile("(21[/)]?|\\.)" + Pattern.quote(shorter) + "(?![0-9A-Za-z])")
                                .matcher(longer)
                                .find());
    }

    private void doubt(ImportField field) {
        DamagedIdentifierDetector doubts = new DamagedIdentifierDetector(
                file.kindOf(field), () -> file.rows().map(row -> row.text(field.id())));
        int column = file.column(field.id());
        Predicate<String> isFormatted =
                FormattedIdentifierDetector.concern(field) && field.kind() != CellValueKind.NEW_IDENTIFIER
                        ? FormattedIdentifierDetector.likelyIn(
                                file.header(field.id()), file.rows().map(row -> row.text(field.id())))
                        : cell -> false;
        file.rows().filter(FieldRow::isWhole).forEach(row -> {
            String cell = row.text(field.id());
            (isFormatted.test(cell) ? Optional.of("table.formatted-number") : doubts.about(cell)).ifPresent(key -> {
                check.offer(column, ColumnChoices.Answer.ACCEPT);
                check.faultOfValue(row.fault(field.id(), key, file.table().name(column), quoted(column, cell)));
            });
        });
    }

    private void noteFormattedNumber(ImportField field) {
        if (!FormattedIdentifierDetector.concern(field)) {
            return;
        }
        file.rows()
                .filter(row -> !check.hasFault(row.line()))
                .map(row -> row.text(field.id()))
                .filter(FormattedIdentifierDetector.possibleBelow(file.header(field.id())))
                .findFirst()
                .ifPresent(cell -> check.note(LocalisableMessage.of(
                        "table.number-as-written",
                        file.table().name(file.column(field.id())),
                        quoted(file.column(field.id()), cell))));
    }

    private String quoted(int column, String cell) {
        return FieldFault.cut(file.shown(column, cell));
    }
}
