package com.jitrace.app.extension;

import com.jitrace.app.measurement.MeasuredQuantity;
import com.jitrace.app.measurement.MeasuredReading;
import com.jitrace.app.measurement.MeasuredText;
import com.jitrace.app.measurement.MeasuredValueReader;
import com.jitrace.app.table.DecimalMark;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.Unit;
import com.jitrace.spi.ValueType;
import com.jitrace.spi.packfile.FieldDefinition;
import com.jitrace.spi.packfile.Operand;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Predicate;

/** Hands the numbers of packs' fields to the reader of measured values, with their units and limits. */
final class PackNumberReader {
    private PackNumberReader() {}

    /** @param measured the field's definition, if it is a number of a brand's own step */
    static MeasuredReading read(
            ProductAttribute attribute,
            Optional<FieldDefinition> measured,
            MeasuredText written,
            DecimalMark decimalMark) {
        Predicate<BigDecimal> possible = number ->
                attribute.check(number.stripTrailingZeros().toPlainString()).isEmpty();
        int decimals = 0;
        if (attribute.type() instanceof ValueType.Decimal type) {
            decimals = type.decimals();
            if (measured.isPresent()) {
                // a bench that shows one decimal more than the field has does not mean thousands
                possible = number -> number.compareTo(type.min()) >= 0 && number.compareTo(type.max()) <= 0;
            }
        }
        MeasuredQuantity quantity = new MeasuredQuantity(
                attribute.unit().map(Unit::symbol).orElse(""),
                measured.flatMap(field -> fixed(field.min())),
                measured.flatMap(field -> fixed(field.max())),
                decimals,
                possible);
        return new MeasuredValueReader(quantity, decimalMark).read(written);
    }

    /** A limit that is a number of the product is not known while a value is read. */
    private static Optional<BigDecimal> fixed(Operand limit) {
        return limit instanceof Operand.Constants constants
                ? constants.values().stream().findFirst().map(BigDecimal::new)
                : Optional.empty();
    }
}
