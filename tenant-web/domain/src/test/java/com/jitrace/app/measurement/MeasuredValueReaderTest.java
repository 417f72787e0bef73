package com.jitrace.app.measurement;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.table.DecimalMark;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeasuredValueReaderTest {
    private static String read(MeasuredQuantity quantity, DecimalMark mark, MeasuredText written) {
        return switch (new MeasuredValueReader(quantity, mark).read(written)) {
            case MeasuredReading.Read read -> read.value().written();
            case MeasuredReading.NoValue none -> "none";
            case MeasuredReading.Unreadable error -> {
                Language.CONSOLE.forEach(language -> assertThat(error.why().in(Texts.in(language)))
                        .doesNotStartWith("measured.")
                        .doesNotContain("{"));
                yield error.cause().name();
            }
        };
    }

    private static MeasuredQuantity between(
            String unit, @Nullable BigDecimal least, @Nullable BigDecimal most, int decimals) {
        return new MeasuredQuantity(unit, Optional.ofNullable(least), Optional.ofNullable(most), decimals);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            bar|17 Bar|17
            bar|1.7 MPa|17
            bar|1,7Mpa|17
            bar|17000 mbar|17
            bar|170 psi|11.7211
            bar|10 kgf/cm²|9.80665
            MPa|520 N/mm²|520
            Cel|65℃|65
            °C|66 °C|66
            Cel|212 °F|100
            Cel|32 ℉|0
            ℃|300.15 K|27
            K|-20 °C|253.15
            N.m|25 Nm|25
            Nm|25 N·m|25
            N.m|2500 Ncm|25
            /min|3450 1/min|3450
            /min|3450 RPM|3450
            rpm|3450 min⁻¹|3450
            rpm|57.5 Hz|3450
            mOhm|12.5 mΩ|12.5
            mΩ|0.0125Ω|12.5
            Ah|15000 mAh|15
            mm|1 in|25.4
            mm|１０。５０|10.50
            mm|10MM|10
            g|3 斤|1500
            kg|2 KG|2
            mg/kg|0.00005 %|0.5
            mg/kg|3 ppm|3
            % vol|12,5 % vol|12.5
            % vol|12.5%|12.5
            [HRC]|60 HRC|60
            {ShoreA}|70 Shore A|70
            dB(A)|71 dB(A)|71
            1|17 pcs|17
            个|17 pcs|17
            mg/kg|<0.05|<0.05
            mg/kg|＜ 50 µg/kg|<0.05
            MΩ|>= 2 GΩ|≥2000
            mg/kg|n.d.|ND
            mg/kg|未检出|ND
            mg/kg|n/a|none
            mm|49.700000000000003|49.7
            mm|49.70000076293945|49.7
            mm|17.099999999999998|17.1
            mm|16.333333333333332|16.333333
            mm|1.0025E+1|10.025
            mm|1 234,5|1234.5
            mm|OK|VERDICT_FOR_NUMBER
            mm|ten|NOT_A_NUMBER
            mm|10-12|NOT_A_NUMBER
            mm|10 ±0.1|NOT_A_NUMBER
            mm|1E99|NOT_A_NUMBER
            mm|10²|UNIT_UNKNOWN
            mm|10 kg|UNIT_OF_OTHER_KIND
            bar|170 psig|UNIT_UNKNOWN
            Cel|66 C|UNIT_OF_OTHER_KIND
            {ShoreA}|70 Shore D|UNIT_UNKNOWN
            mg/kg|3 mL/L|UNIT_UNKNOWN
            W|3 dBW|UNIT_UNKNOWN
            1|5 %|UNIT_OF_OTHER_KIND
            mW|5 MW|UNIT_AMBIGUOUS
            V|3650 MV|UNIT_AMBIGUOUS
            mΩ|5 MΩ|UNIT_AMBIGUOUS
            """)
    void aValueIsReadInTheUnitOfItsFieldOrRefusedWithItsCause(String unit, String typed, String expected) {
        assertThat(read(MeasuredQuantity.withoutLimits(unit, 6), DecimalMark.NO_FILE, MeasuredText.of(typed)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            COMMA|3.450||3000|3450
            COMMA|3,450||3000|3.450
            COMMA|3.450|||3450
            COMMA|3.450||5|NUMBER_AMBIGUOUS
            POINT|3.450||3000|3.450
            POINT|3,450|||3450
            POINT|3.450|3350|3550|NUMBER_AMBIGUOUS
            UNKNOWN|3.450||3000|NUMBER_AMBIGUOUS
            UNKNOWN|3.450|3.2|3.6|3.450
            UNKNOWN|3,450|3.2|3.6|3.450
            UNKNOWN|3,450|||NUMBER_AMBIGUOUS
            NO_FILE|3.450|||3.450
            NO_FILE|3,450|||NUMBER_AMBIGUOUS
            NO_FILE|3.450|3350|3550|NUMBER_AMBIGUOUS
            """)
    void aNumberWithTwoMeaningsIsSettledByItsFileAndLimitsOrAskedAbout(
            DecimalMark mark, String typed, @Nullable BigDecimal least, @Nullable BigDecimal most, String expected) {
        assertThat(read(between("rpm", least, most, 6), mark, MeasuredText.of(typed)))
                .isEqualTo(expected);
    }

    @Test
    void aFieldThatIsTooCoarseGetsTheValueUnroundedAndRefusesIt() {
        MeasuredQuantity wholeKilograms = MeasuredQuantity.withoutLimits("kg", 0);
        assertThat(read(wholeKilograms, DecimalMark.POINT, MeasuredText.of("1500 g")))
                .isEqualTo("1.5");
        assertThat(read(wholeKilograms, DecimalMark.POINT, MeasuredText.of("1 lb")))
                .isEqualTo("0.454");
    }

    @Test
    void roundingCarriesNoValueAcrossALimit() {
        MeasuredQuantity pressure = between("bar", BigDecimal.valueOf(16), null, 1);
        assertThat(read(pressure, DecimalMark.POINT, MeasuredText.of("232 psi")))
                .isEqualTo("15.9");
        assertThat(read(pressure, DecimalMark.POINT, MeasuredText.of("15.966666666666667")))
                .isEqualTo("15.9");
        assertThat(read(pressure, DecimalMark.POINT, MeasuredText.of("15.999999999999998")))
                .isEqualTo("16");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p;n;Unit|170;3000;psi|11.7211;3000
            p;Unit;n;Unit|1.7;MPa;50;Hz|17;3000
            Unit;p;Unit;n|MPa;1.7;Hz;50|17;3000
            p;n;p unit|1.7;3000;MPa|17;3000
            p [MPa];n/Hz|1.7;50|17;3000
            p（kPa）;n_Hz|1700;50|17;3000
            p [MPa];n (actual)|17 bar;3000|17;3000
            p [bar];单位;n|170;psi;3000|UNITS_DISAGREE;3000
            p;Unit;n|170;psig;|UNIT_UNKNOWN;none
            p;n;Qty;Unit|17;3000;5;kg|17;3000
            p;n;Unit|17;3000;pcs|17;3000
            p (%);n|17;3000|UNIT_OF_OTHER_KIND;3000
            """)
    void aUnitCountsInTheHeaderAndInAColumnOfItsOwn(String headers, String cells, String expected) {
        List<String> header = List.of(headers.split(";", -1));
        List<MeasuredColumns.Column> columns = List.of(column(header, "p", "bar"), column(header, "n", "rpm"));
        MeasuredColumns measured = new MeasuredColumns(header, columns);
        assertThat(columns.stream()
                        .map(one -> read(
                                MeasuredQuantity.withoutLimits(one.unit(), 6),
                                DecimalMark.POINT,
                                measured.text(List.of(cells.split(";", -1)), one.place()))))
                .containsExactly(expected.split(";", -1));
    }

    private static MeasuredColumns.Column column(List<String> header, String name, String unit) {
        String found = header.stream()
                .filter(one -> MeasuredHeader.names(one, name))
                .findFirst()
                .orElseThrow();
        return new MeasuredColumns.Column(header.indexOf(found), name, unit);
    }

    @ParameterizedTest
    @CsvSource({"ok,OK,OK", "合格,OK,OK", "Pass,合格,合格", "NOK,OK,NOK", "NG,合格,NG", "h7,H7,h7", "未检出,ND,ND"})
    void wordsThatMeanTheExpectedOnesAreTakenForThem(String typed, String expected, String read) {
        assertThat(MeasuredValueReader.asExpected(typed, expected)).isEqualTo(read);
    }
}
