package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.adoption.LabelLinkService;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.fileimport.ReleaseColumns;
import com.jitrace.app.goods.fileimport.RowGtinAndLotValidator;
import com.jitrace.app.goods.lot.LotDateColumns;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.organisation.importing.ImportRowChange.RowEffect;
import com.jitrace.app.table.CellValueKind;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.table.StatusColumnValue;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads which item went into which case and pallet, and finds the rows that contradict each other. It looks nothing up. */
final class PackingLineFile {
    static final String CODE = "code";
    static final String CAP = "cap";
    static final String BOX = "box";
    static final String CASE = "case";
    static final String PALLET = "pallet";
    private static final String STATUS = "status";
    /** The labels of one item. The first that has a known code is the item, because the hidden code is under the cap. */
    static final List<String> LABELS = List.of(CAP, CODE, BOX);

    private static final Predicate<String> BOX_OR_CASE = header -> ColumnHeaderDictionary.CASE.test(header)
            && SpellingNormaliser.fold(header).startsWith("box");

    static final List<ImportField> FIELDS = fields(List.of());

    private final ImportFileCheck check;
    private final Map<String, Code> codes;
    private final Map<Code, IssuedItem> own;
    private final ReleaseColumns releases;
    private final Function<String, StatusColumnValue> statuses;
    private final Map<String, Optional<UnitNumber>> numbers = new HashMap<>();
    private final Map<Code, PackedItem> items = new LinkedHashMap<>();
    private final Map<UnitNumber, PackedItem> firstOfCase = new HashMap<>();
    /** In a list of parents and children, the rows that put a case on a pallet. */
    private final Map<UnitNumber, FieldRow> rowsOfCases = new HashMap<>();

    /**
     * @param codes by the text of their cell
     * @param own the items of those that the organisation may pack
     */
    PackingLineFile(ImportFileCheck check, Map<String, Code> codes, Map<Code, IssuedItem> own) {
        this.own = own;
        this.codes = codes;
        this.check = check;
        this.releases = new ReleaseColumns(check);
        this.statuses = check.file().table().hasValues(check.file().column(STATUS))
                ? StatusColumnValue.below(check.file().header(STATUS))
                : cell -> StatusColumnValue.GOOD;
    }

    /** "Box" is the case, unless another column is. The item needs a column, whichever label it is of. */
    static List<ImportField> fields(List<String> headers) {
        Predicate<String> onlyCase = ColumnHeaderDictionary.CASE.and(BOX_OR_CASE.negate());
        boolean hasCase = headers.stream().anyMatch(onlyCase);
        ImportField code = ImportField.of(
                CODE,
                ColumnHeaderDictionary.CODE,
                ColumnHeaderDictionary.SERIAL,
                ColumnHeaderDictionary.CHILD,
                ColumnHeaderDictionary.LINK,
                ColumnHeaderDictionary.OTHER_CODE);
        ImportField box = ImportField.of(BOX, ColumnHeaderDictionary.BOX);
        ImportField inCase = hasCase
                ? ImportField.of(CASE).orCalled(onlyCase).holding(CellValueKind.CODE)
                : ImportField.of(CASE, ColumnHeaderDictionary.CASE);
        return Stream.concat(
                        Stream.of(
                                headers.stream().anyMatch(ColumnHeaderDictionary.CAP.or(ColumnHeaderDictionary.BOX))
                                        ? code
                                        : code.required(),
                                ImportField.of(CAP, ColumnHeaderDictionary.CAP),
                                hasCase ? box.orCalled(BOX_OR_CASE) : box,
                                inCase.orCalled(ColumnHeaderDictionary.PARENT)
                                        .orCalled(ColumnHeaderDictionary.SSCC)
                                        .required(),
                                ImportField.of(PALLET, ColumnHeaderDictionary.PALLET),
                                ImportField.of(ReleaseColumns.LOT, ColumnHeaderDictionary.LOT),
                                ImportField.of(STATUS, ColumnHeaderDictionary.STATUS, ColumnHeaderDictionary.REJECTED),
                                RowGtinAndLotValidator.GTIN),
                        LotDateColumns.FIELDS.stream())
                .toList();
    }

    /** The field with the label that is the row's item. */
    String itemField(FieldRow row) {
        return LABELS.stream()
                .filter(field -> named(row, field).isPresent())
                .findFirst()
                .or(() -> Stream.of(CODE, CAP, BOX)
                        .filter(field -> !row.text(field).isEmpty())
                        .findFirst())
                .orElse(CODE);
    }

    private Optional<IssuedItem> named(FieldRow row, String field) {
        return Optional.ofNullable(codes.get(row.text(field))).map(own::get);
    }

    /** The other labels of these items; one that the file has twice, also as an item or a case, is a fault. */
    List<LabelLinkService.Label> furtherLabels(List<PackedItem> packed) {
        Map<String, Integer> lines = new HashMap<>();
        for (PackedItem item : packed) {
            lines.put(item.code().value(), item.line());
            lines.putIfAbsent(item.inCase().value(), item.line());
            item.pallet().ifPresent(pallet -> lines.putIfAbsent(pallet.value(), item.line()));
        }
        List<LabelLinkService.Label> labels = new ArrayList<>();
        for (PackedItem item : packed) {
            FieldRow row = row(item);
            IssuedItem issued = own.get(item.code());
            for (String field : LABELS) {
                Optional<IssuedItem> named = named(row, field);
                if (issued == null || row.text(field).isEmpty() || named.equals(Optional.of(issued))) {
                    continue;
                }
                String name = named.map(other -> other.code().value())
                        .or(() -> ScannedLabelText.printed(row.text(field)).map(PrintedSerial::name))
                        .orElse(row.text(field));
                Optional.ofNullable(lines.putIfAbsent(name, item.line()))
                        .ifPresentOrElse(
                                first -> check.fault(row.fault(field, "list.twice", first)),
                                () -> labels.add(new LabelLinkService.Label(row, field, issued, named)));
            }
        }
        return labels;
    }

    FieldRow row(PackedItem item) {
        return check.file().row(check.file().table().row(item.line()));
    }

    List<PackedItem> items() {
        check.askAbout(
                ColumnHeaderDictionary.SERIAL,
                ColumnHeaderDictionary.SSCC,
                ColumnHeaderDictionary.LOT,
                ColumnHeaderDictionary.EXPIRES);
        boolean pairs = !ColumnHeaderDictionary.CASE.test(check.file().header(CASE))
                && !check.file().has(PALLET);
        Map<Boolean, List<FieldRow>> rows =
                check.wholeRows().stream().collect(Collectors.partitioningBy(row -> pairs && isCase(row.text(CODE))));
        rows.getOrDefault(true, List.of()).forEach(this::readCase);
        rows.getOrDefault(false, List.of()).stream().filter(this::isGood).forEach(this::readItem);
        items.values()
                .forEach(item -> item.pallet()
                        .filter(firstOfCase::containsKey)
                        .ifPresent(pallet -> check.fault(FieldFault.of(PALLET, "line.case-and-pallet", pallet.value())
                                .inLine(item.line()))));
        rowsOfCases.forEach((number, row) -> {
            if (!firstOfCase.containsKey(number)) {
                check.fault(row.fault(CODE, "line.empty-case"));
            }
            check.row(
                    row.line(),
                    RowEffect.ADD,
                    () -> ImportRowChange.of(number.value()).with(PALLET, row.text(CASE)));
        });
        if (check.count(RowEffect.SKIP) > 0) {
            check.note(LocalisableMessage.of("line.rejected", check.count(RowEffect.SKIP)));
        }
        return List.copyOf(items.values());
    }

    private boolean isCase(String child) {
        return UnitNumber.read(child).isPresent() && !(UnitNumber.isOwn(child) && codes.containsKey(child));
    }

    /** An item may be rejected first and pass later, but not the other way round. */
    private boolean isGood(FieldRow row) {
        StatusColumnValue status = statuses.apply(row.text(STATUS));
        if (status == StatusColumnValue.UNCLEAR) {
            check.fault(row.fault(STATUS, "table.status-unclear", row.text(STATUS)));
        } else if (status == StatusColumnValue.BAD) {
            Optional.ofNullable(codes.get(row.text(itemField(row))))
                    .map(items::get)
                    .ifPresent(packed -> check.fault(row.fault(STATUS, "line.rejected-later", packed.line())));
            check.row(
                    row.line(),
                    RowEffect.SKIP,
                    () -> ImportRowChange.of(row.text(itemField(row))).with(STATUS, row.text(STATUS)));
        }
        return status == StatusColumnValue.GOOD;
    }

    private Optional<UnitNumber> number(FieldRow row, String field) {
        return numbers.computeIfAbsent(row.text(field), UnitNumber::read);
    }

    private static FieldFault noNumber(FieldRow row, String field, String code) {
        return row.fault(field, Sscc.isCut(row.text(field)) ? "movements.sscc-cut" : code)
                .withCode(code);
    }

    private void readCase(FieldRow row) {
        FieldRow same = rowsOfCases.putIfAbsent(number(row, CODE).orElseThrow(), row);
        if (same != null) {
            check.fault(row.fault(CODE, "list.twice", same.line()));
        } else if (number(row, CASE).isEmpty()) {
            check.fault(noNumber(row, CASE, "line.pallet-number"));
        } else if (statuses.apply(row.text(STATUS)) != StatusColumnValue.GOOD) {
            check.fault(row.fault(STATUS, "line.rejected-case"));
        }
    }

    private void readItem(FieldRow row) {
        check.progress(items.size());
        String field = itemField(row);
        ScannedLabelText label = ScannedLabelText.of(row.text(field));
        Optional<Code> code = Optional.ofNullable(codes.get(row.text(field)));
        Optional<UnitNumber> inCase = number(row, CASE);
        Optional<UnitNumber> pallet =
                number(row, PALLET).or(() -> inCase.map(rowsOfCases::get).flatMap(ofCase -> number(ofCase, CASE)));
        MovementAction.Release release = releases.read(row, label, check::fault);
        if (code.isEmpty()) {
            check.fault(row.fault(
                            field,
                            label.serial().length() == Code.LENGTH ? "capture.mistyped" : "movements.serial-unknown")
                    .withCode("capture.mistyped"));
        } else if (inCase.isEmpty()) {
            check.fault(noNumber(row, CASE, "line.case-number"));
        } else if (pallet.isEmpty() && !row.text(PALLET).isEmpty()) {
            check.fault(noNumber(row, PALLET, "line.pallet-number"));
        } else if (!check.hasFault(row.line())) {
            add(row, new PackedItem(row.line(), code.get(), inCase.get(), pallet, release));
        }
    }

    private void add(FieldRow row, PackedItem item) {
        PackedItem same = items.get(item.code());
        PackedItem neighbour = firstOfCase.computeIfAbsent(item.inCase(), number -> item);
        if (same != null) {
            check.fault(row.fault(itemField(row), "list.twice", same.line()));
        } else if (!neighbour.pallet().equals(item.pallet())) {
            check.fault(row.fault(PALLET, "line.two-pallets", neighbour.line()));
        } else {
            items.put(item.code(), item);
        }
    }
}
