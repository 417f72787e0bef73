package com.jitrace.app.supply.registration;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.measurement.MeasuredText;
import com.jitrace.app.supply.part.PartMeasurementRecord;
import com.jitrace.app.supply.part.SomeParts;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationText;
import com.jitrace.app.table.FieldFault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartRecordCheckTest {
    private static PartRecordCheck.Result check(String serial, String certificate, Map<String, MeasuredText> cells) {
        return new PartRecordCheck(SomeParts.shaft(), SomeParts.PRODUCT, 3)
                .check("ABCDE/17", new PartRecordCheck.Typed(serial, serial, "", certificate, cells));
    }

    private static Map<String, MeasuredText> cells(String length) {
        return Map.of("length", MeasuredText.of(length, "mm"), "hardness", MeasuredText.of("60", "[HRC]"));
    }

    @Test
    void numbersAndNamesAreRecordedAsTheSpecificationWritesThem() {
        for (String typed : List.of("10,025", "+10.025", "10.025 mm", "10,025mm", "1.0025E+1", "１０．０２５")) {
            assertThat(check("", "", cells(typed))).as(typed).isEqualTo(check("", "", cells("10.025")));
        }
        assertThat(check(
                        "",
                        "",
                        Map.of("Length (mm)", MeasuredText.of("10", ""), "HARDNESS", MeasuredText.of("60", "[HRC]"))))
                .isEqualTo(check("", "", cells("10")));
        assertThat(check("", "", cells("1 cm"))).isEqualTo(check("", "", cells("10")));
        assertThat(check("", "", cells("500,125")).record())
                .as("neither meaning is near")
                .isEmpty();
    }

    @Test
    void aUnitInCapitalsIsUnderstoodUnlessItMayBeMilliOrMega() {
        for (MeasuredText length :
                List.of(MeasuredText.of("10", "MM"), MeasuredText.of("10 MM", ""), MeasuredText.of("10MM", "MM"))) {
            assertThat(check("", "", Map.of("length", length, "hardness", MeasuredText.of("60", "[HRC]"))))
                    .isEqualTo(check("", "", cells("10")));
        }
        Specification power = new Specification(
                ((SpecificationText.Read) SpecificationText.read("power;5;-1;1;mW")).characteristics(), List.of());
        assertThat(new PartRecordCheck(power, SomeParts.PRODUCT, 1)
                        .check(
                                "ABCDE/17",
                                new PartRecordCheck.Typed("", "", "", "", Map.of("power", MeasuredText.of("5", "MW"))))
                        .faults())
                .extracting(PartRecordCheckTest::codeOf)
                .containsExactly(PartRecordFaultCode.WRONG_UNIT);
    }

    @Test
    void blanksThatCannotBeTypedAreSpacesInSerialAndLot() {
        for (String typed : List.of("A 7", "A\u00A07", "A\t7", "A\r\n7")) {
            PartMeasurementRecord record = check(typed, "", Map.of()).record().orElseThrow();
            assertThat(List.of(record.serial(), record.lot())).containsOnly("A 7");
        }
    }

    @Test
    void wideCharactersNameTheSameDesignation() {
        Map<String, MeasuredText> cells = new HashMap<>(cells("10"));
        cells.put("material", MeasuredText.of("１．４３０１", ""));
        PartRecordCheck.Result wide = check("", "", cells);
        cells.put("material", MeasuredText.of("1.4301", ""));
        assertThat(wide).isEqualTo(check("", "", cells));
    }

    @Test
    void aRecordAsSpecifiedHasNoFault() {
        PartRecordCheck.Result result = check("S-1", "", cells("10"));
        assertThat(result.faults()).isEmpty();
        assertThat(result.record()).isPresent();
    }

    @Test
    void aDeviationIsToldAndCanStillBeWritten() {
        PartRecordCheck.Result result = check("S-1", "", cells("10.2"));
        assertThat(result.faults())
                .containsExactly(
                        PartRecordFaultCode.OUT_OF_TOLERANCE.fault(3, "length", "10.2 mm", "10.0 -0.05 +0.1 mm"));
        assertThat(result.record()).isPresent();
    }

    @Test
    void whatNoRecordCanHoldCannotBeWritten() {
        assertThat(check("x".repeat(81), "", cells("10")).record()).isEmpty();
        assertThat(check("", "no hash", cells("10")).record()).isEmpty();
        PartRecordCheck.Result unknown = check("", "", Map.of("colour", MeasuredText.of("red", "")));
        assertThat(unknown.record()).isEmpty();
        assertThat(unknown.faults())
                .extracting(PartRecordCheckTest::codeOf)
                .contains(PartRecordFaultCode.UNKNOWN_CHARACTERISTIC);
    }

    @Test
    void aValueThatCannotBeReadIsNotCalledMissingToo() {
        assertThat(check("", "", cells("500,125")).faults())
                .extracting(PartRecordCheckTest::codeOf)
                .containsExactly(PartRecordFaultCode.NUMBER_AMBIGUOUS);
    }

    @Test
    void aBlankCellIsAValueThatIsNotGiven() {
        assertThat(check("", "", cells(" ")).faults())
                .extracting(PartRecordCheckTest::codeOf)
                .containsExactly(PartRecordFaultCode.MISSING);
    }

    @Test
    void aHeatStandsBesideItsLotOrInItsPlace() {
        assertThat(Stream.of("L-7", "")
                        .map(lot -> new PartRecordCheck(SomeParts.shaft(), SomeParts.PRODUCT, 1)
                                .check("ABCDE/17", new PartRecordCheck.Typed("S-1", lot, "H9", "", cells("10")))
                                .record()
                                .orElseThrow())
                        .map(record -> record.lot() + "|" + record.heat()))
                .containsExactly("L-7|H9", "H9|");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0;0;10|<0.5|<0.5|", "0;0;10|< 0,5 %|<0.5|", "0;0;10|＜10|<10|", "0;0;10|<12|<12|DIFFERS",
                        "0;0;10|>5|>5|DIFFERS",
                "8;-1;2|<9|<9|DIFFERS", "99;0;|>99.5|>99.5|", "99;0;|>98|>98|DIFFERS", "0;0;10|n/a||MISSING",
                        "0;0;10|–||MISSING"
            })
    void aBoundFitsWhenAllThatItAllowsDoesAndADashIsNoValue(
            String limits, String typed, @Nullable String recorded, @Nullable PartRecordFaultCode fault) {
        String[] limit = limits.split(";", -1);
        Specification moisture = new Specification(
                List.of(SomeParts.number("moisture", "%", limit[0], limit[1], limit[2], false)), List.of());

        PartRecordCheck.Result result = new PartRecordCheck(moisture, SomeParts.PRODUCT, 1)
                .check(
                        "ABCDE/17",
                        new PartRecordCheck.Typed("", "", "", "", Map.of("moisture", MeasuredText.of(typed, "%"))));

        assertThat(result.record().orElseThrow().measured().value("moisture").map(MeasuredValues.Value::text))
                .isEqualTo(Optional.ofNullable(recorded));
        assertThat(result.faults().stream().map(PartRecordCheckTest::codeOf).findFirst())
                .isEqualTo(Optional.ofNullable(fault));
    }

    private static PartRecordFaultCode codeOf(FieldFault fault) {
        return PartRecordFaultCode.valueOf(fault.code());
    }
}
