package com.jitrace.app.supply.registration;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.measurement.MeasuredHeader;
import com.jitrace.app.measurement.MeasuredText;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.specification.CharacteristicValuesReading;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationDocument;
import com.jitrace.app.table.DecimalMark;
import com.jitrace.app.table.FieldFault;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks the texts of one record against its specification; has no side effects. */
final class PartRecordCheck {
    /**
     * A record as typed or as in a file.
     *
     * @param heat counts as the lot if there is none
     * @param values texts with their units, by name of the characteristic; blank ones count as missing
     */
    record Typed(String serial, String lot, String heat, String certificate, Map<String, MeasuredText> values) {}

    /**
     * The result.
     *
     * @param record empty when a fault makes it impossible to write the record; deviations alone do not
     */
    record Result(Optional<PartMeasurementRecord> record, List<FieldFault> faults) {}

    private static final Pattern OTHER_BLANKS = Pattern.compile("[\\p{Cc}\\p{Z}&&[^ ]]+");

    private final Specification specification;
    private final String hash;
    private final ProductId product;
    private final int row;
    private final DecimalMark decimalMark;
    private final List<FieldFault> faults = new ArrayList<>();

    PartRecordCheck(PartRegistrationContext assignment, int row) {
        this(assignment.specification().specification(), assignment.product(), row);
    }

    PartRecordCheck(Specification specification, ProductId product, int row) {
        this(specification, product, row, DecimalMark.NO_FILE);
    }

    PartRecordCheck(Specification specification, ProductId product, int row, DecimalMark decimalMark) {
        this.decimalMark = decimalMark;
        this.specification = specification;
        this.hash = specification.hash();
        this.product = product;
        this.row = row;
    }

    Result check(String subject, Typed typed) {
        MeasuredValues measured = measured(typed.values());
        String serial = number(PartSheetColumns.SERIAL, typed.serial());
        String lot = number(PartSheetColumns.LOT, typed.lot());
        String heat = number(PartSheetColumns.HEAT, typed.heat());
        if (!typed.certificate().isEmpty() && !SpecificationDocument.isHash(typed.certificate())) {
            fault("certificate", typed.certificate(), PartRecordFaultCode.CERTIFICATE_FORM);
        }
        boolean writable = faults.isEmpty();
        Set<String> unread = faults.stream().map(FieldFault::field).collect(Collectors.toSet());
        specification.compare(measured).deviations().stream()
                .filter(one -> !unread.contains(one.name()))
                .forEach(
                        one -> faults.add(PartRecordFaultCode.valueOf(one.kind().name())
                                .fault(row, one.name(), one.found(), one.expected())));
        return new Result(
                writable
                        ? Optional.of(new PartMeasurementRecord(
                                subject,
                                product,
                                hash,
                                serial,
                                lot.isEmpty() ? heat : lot,
                                lot.isEmpty() ? "" : heat,
                                typed.certificate(),
                                measured))
                        : Optional.empty(),
                List.copyOf(faults));
    }

    /** People find parts by typing these numbers, and type no line break, tab or no-break space. */
    private String number(String field, String number) {
        if (number.length() > PartMeasurementRecord.SERIAL_CHARACTERS_MAX) {
            fault(field, number, PartRecordFaultCode.SERIAL_LONG);
        }
        return OTHER_BLANKS.matcher(number).replaceAll(" ");
    }

    private MeasuredValues measured(Map<String, MeasuredText> typed) {
        Map<String, MeasuredText> named = new LinkedHashMap<>();
        typed.forEach((name, cell) -> {
            MeasuredHeader header = MeasuredHeader.of(name);
            boolean hasUnit = specification.characteristic(name).isEmpty()
                    && cell.units().isEmpty()
                    && specification.characteristic(header.name()).isPresent()
                    && !typed.containsKey(header.name());
            named.put(hasUnit ? header.name() : name, hasUnit ? MeasuredText.of(cell.text(), header.unit()) : cell);
        });
        CharacteristicValuesReading reading = CharacteristicValuesReading.of(specification, named, decimalMark);
        named.forEach((name, cell) -> {
            if (reading.unknown().contains(name)) {
                fault(name, cell.text(), PartRecordFaultCode.UNKNOWN_CHARACTERISTIC);
            }
        });
        reading.unreadable().forEach(one -> faults.add(PartRecordFaultCode.fault(row, one)));
        return reading.values();
    }

    private void fault(String subject, String value, PartRecordFaultCode kind) {
        faults.add(kind.fault(row, subject, value, ""));
    }
}
