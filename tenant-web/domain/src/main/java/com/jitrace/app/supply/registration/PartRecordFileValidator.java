package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.table.DecimalMark;
import com.jitrace.app.table.FieldFault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks every row of a file of records; the caller has looked up the items. */
final class PartRecordFileValidator {
    /**
     * A row that can be written.
     *
     * @param deviates whether it deviates from its specification
     */
    record Good(int line, PartMeasurementRecord record, boolean deviates) {}

    record Result(List<Good> good, List<FieldFault> faults) {}

    private final PartRecordFile file;
    private final Optional<PartRegistrationContext> assignment;
    private final Map<Code, IssuedItem> located;
    private final Map<String, Code> codes;
    private final UploadedZip archive;
    private final String columns;
    private final DecimalMark decimalMark;
    private final Map<String, Integer> firstRow = new HashMap<>();
    private final List<Good> good = new ArrayList<>();
    private final List<FieldFault> faults = new ArrayList<>();

    PartRecordFileValidator(
            PartRecordFile file,
            Optional<PartRegistrationContext> assignment,
            Map<String, Code> codes,
            Map<Code, IssuedItem> located,
            UploadedZip archive) {
        this.archive = archive;
        this.codes = codes;
        this.file = file;
        this.columns = String.join(",", file.header());
        this.decimalMark = DecimalMark.of(file.table());
        this.assignment = assignment;
        this.located = located;
    }

    Result check() {
        for (int i = 0; i < file.rows().size(); i++) {
            row(file.table().line(i + 1), file.rows().get(i));
        }
        return new Result(List.copyOf(good), List.copyOf(faults));
    }

    private void row(int number, List<String> row) {
        if (!file.isWhole(row)) {
            faults.add(FieldFault.ofCellCount(number)
                    .withValue(String.join(",", row))
                    .withSuggestion(columns));
            return;
        }
        Optional<IssuedItem> item = item(number, file.code(row));
        if (item.isEmpty() || assignment.isEmpty()) {
            return;
        } else if (item.get().gtin().isContradictedBy(file.gtin(row))) {
            fault(number, "gtin", file.gtin(row), PartRecordFaultCode.OTHER_PART, "");
            return;
        }
        PartRecordCheck.Typed typed = file.typed(row);
        if (archive.wasSent() && !typed.certificate().isEmpty()) {
            switch (archive.find(typed.certificate())) {
                case UploadedZip.Found found ->
                    typed = new PartRecordCheck.Typed(typed.serial(), found.hash(), typed.values());
                case UploadedZip.Missing missing -> {
                    faults.add(new FieldFault(
                            number,
                            "certificate",
                            missing.why(),
                            PartRecordFaultCode.CERTIFICATE_FORM.name(),
                            typed.certificate(),
                            ""));
                    return;
                }
            }
        }
        PartRecordCheck.Result result = new PartRecordCheck(
                        assignment.get().specification().specification(),
                        assignment.get().product(),
                        number,
                        decimalMark)
                .check(item.get().ref() + "/" + item.get().index(), typed);
        faults.addAll(result.faults());
        result.record()
                .ifPresent(record ->
                        good.add(new Good(number, record, !result.faults().isEmpty())));
    }

    private Optional<IssuedItem> item(int number, String typed) {
        Optional<Code> code = Optional.ofNullable(codes.get(typed));
        if (code.isEmpty()) {
            PartRecordFaultCode kind =
                    typed.isEmpty() ? PartRecordFaultCode.CODE_MISSING : PartRecordFaultCode.CODE_MISTYPED;
            return fault(number, "code", typed, kind, "");
        }
        Integer earlier = firstRow.putIfAbsent(code.get().value(), number);
        if (earlier != null) {
            return fault(number, "code", typed, PartRecordFaultCode.CODE_TWICE, String.valueOf(earlier));
        }
        IssuedItem item = located.get(code.get());
        if (item == null || assignment.isEmpty()) {
            return fault(number, "code", typed, PartRecordFaultCode.CODE_UNKNOWN, "");
        }
        boolean samePart = item.brand().equals(assignment.get().manufacturer())
                && item.productId().equals(assignment.get().product());
        if (!samePart) {
            return fault(number, "code", typed, PartRecordFaultCode.OTHER_PART, "");
        }
        return assignment.get().mayUse(item.ref())
                ? Optional.of(item)
                : fault(number, "code", typed, PartRecordFaultCode.CODE_UNKNOWN, "");
    }

    private Optional<IssuedItem> fault(
            int row, String column, String value, PartRecordFaultCode kind, String expected) {
        faults.add(kind.fault(row, column, value, expected));
        return Optional.empty();
    }
}
