package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.organisation.importing.Importer;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.table.StatusColumnValue;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.table.VoidedRowMark;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.NumberParser;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;

/** Reports a print run from a list of its wasted labels, or from an inspection log that has the status of each label. */
@ApplicationScoped
public class WastedLabelImporter implements Importer {
    public static final String KIND = "waste";
    /** The option with the id of the print order. */
    public static final String ORDER = "order";

    static final int ROWS_MAX = 100_000;
    private static final String PRINTED = "printed";
    private static final String LABEL = "label";
    private static final String LAST = "last";
    private static final String STATUS = "status";
    private static final List<ImportField> FIELDS = List.of(
            ImportField.of(
                            LABEL,
                            ColumnHeaderDictionary.CODE,
                            ColumnHeaderDictionary.SERIAL,
                            ColumnHeaderDictionary.LINK,
                            ColumnHeaderDictionary.LABEL_NUMBER,
                            ColumnHeaderDictionary.FIRST,
                            ColumnHeaderDictionary.OTHER_CODE)
                    .required(),
            ImportField.of(LAST, ColumnHeaderDictionary.LAST),
            ImportField.of(STATUS, ColumnHeaderDictionary.STATUS, ColumnHeaderDictionary.REJECTED));

    private final PrintOrderAccess printOrderAccess;
    private final PrintRunReportService printRunReportService;

    @Inject
    WastedLabelImporter(PrintOrderAccess printOrderAccess, PrintRunReportService printRunReportService) {
        this.printOrderAccess = printOrderAccess;
        this.printRunReportService = printRunReportService;
    }

    /** @param printed the number of good labels */
    public static ImportOptions options(String order, String printed) {
        return ImportOptions.of(ORDER, order).with(PRINTED, printed);
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> roles() {
        return Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER);
    }

    @Override
    public ImportTable read(byte[] bytes, ImportOptions options) throws UnreadableTableException {
        return ImportTableLimits.of(ROWS_MAX, FIELDS).read(bytes, options.charset());
    }

    @Override
    public List<ImportField> fields(ImportTable table, ImportOptions options) {
        return FIELDS;
    }

    /** That a label is void or rejected is what this file is about. */
    @Override
    public Set<VoidedRowMark> marks(MappedTable file, ImportOptions options) {
        return Set.of(VoidedRowMark.NEGATIVE, VoidedRowMark.UNKNOWN_STATUS);
    }

    @Override
    public Writer check(ImportFileCheck check) throws UnreadableTableException {
        PrintOrder order = printOrderAccess
                .find(check.options().text(ORDER))
                .filter(printRunReportService::takesReport)
                .orElseThrow(() -> new UnreadableTableException("print.no-report"));
        Function<Code, OptionalInt> codes =
                printOrderAccess.at(order.brand(), () -> printRunReportService.codesOf(order));
        int printed = NumberParser.count(check.options().text(PRINTED)).orElse(0);
        List<String> ranges = ranges(wasted(check, order, codes));
        if (ranges.size() > WastedLabelList.ENTRIES_MAX) {
            throw new UnreadableTableException("print.too-many-entries", WastedLabelList.ENTRIES_MAX);
        }
        if (check.isGood()) {
            WastedLabelList.read(ranges, order, codes).faults(order, printed).forEach(check::fault);
        }
        // the order is in its brand's database, so the report cannot share a transaction with a printer's file
        return run -> switch (printRunReportService.report(order.id(), printed, ranges)) {
            case PrintOrderStepResult.Done<PrintOrder> done ->
                new SaveResult.Stored(List.of(order.id()), done.value().wasted().count(), 0, List.of());
            case PrintOrderStepResult.Refused<PrintOrder> refused -> new SaveResult.NotStored(refused.faults());
            case PrintOrderStepResult.Unknown<PrintOrder> unknown -> SaveResult.NotStored.of("", "print.no-report");
        };
    }

    /** The last row about a label counts, because a label can be printed again. */
    private static BitSet wasted(ImportFileCheck check, PrintOrder order, Function<Code, OptionalInt> codes) {
        Function<String, StatusColumnValue> statuses = check.file().has(STATUS)
                ? StatusColumnValue.below(check.file().header(STATUS))
                : cell -> StatusColumnValue.BAD;
        BitSet wasted = new BitSet();
        for (FieldRow row : check.wholeRows()) {
            String entry = number(row.text(LABEL)) + (row.text(LAST).isEmpty() ? "" : "-" + number(row.text(LAST)));
            StatusColumnValue status = statuses.apply(row.text(STATUS));
            if (status == StatusColumnValue.UNCLEAR) {
                check.fault(row.fault(STATUS, "table.status-unclear", row.text(STATUS)));
            }
            WastedLabelList.labels(entry, order, codes)
                    .ifPresentOrElse(
                            labels -> {
                                wasted.set(labels.first(), labels.last() + 1, status == StatusColumnValue.BAD);
                                check.row(
                                        row.line(),
                                        status == StatusColumnValue.BAD ? RowEffect.ADD : RowEffect.KEEP,
                                        () -> ImportRowChange.of(
                                                        BilingualText.by(language -> labels.in(Texts.in(language))))
                                                .with(
                                                        STATUS,
                                                        BilingualText.of(
                                                                status == StatusColumnValue.BAD
                                                                        ? "print.wasted"
                                                                        : "print.good")));
                            },
                            () -> check.fault(row.fault(LABEL, "print.not-of-order", entry)));
        }
        return wasted;
    }

    private static String number(String cell) {
        return NumberParser.count(cell)
                .map(String::valueOf)
                .orElseGet(() -> WastedLabelList.withoutThousands(SpellingNormaliser.plain(cell)));
    }

    /** As labels count them, from 1. */
    private static List<String> ranges(BitSet indexes) {
        List<String> ranges = new ArrayList<>();
        for (int first = indexes.nextSetBit(0); first >= 0; first = indexes.nextSetBit(indexes.nextClearBit(first))) {
            ranges.add((first + 1) + "-" + indexes.nextClearBit(first));
        }
        return ranges;
    }
}
