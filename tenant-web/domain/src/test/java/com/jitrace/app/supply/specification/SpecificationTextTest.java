package com.jitrace.app.supply.specification;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.supply.part.SomeParts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpecificationTextTest {
    @Test
    void whatIsTypedIsReadAndWrittenBackAsItCanBeReadAgain() {
        String typed =
                "length; 10.0; -0.05; +0.1; mm\n\nhardness;58;0;;[HRC];confidential\nmaterial = 1.4301; optional";
        SpecificationText.Read read = (SpecificationText.Read) SpecificationText.read(typed);
        assertThat(read.characteristics()).isEqualTo(SomeParts.shaft().characteristics());
        assertThat(SpecificationText.read(SpecificationText.write(read.characteristics())))
                .isEqualTo(read);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "length",
                "length; ten; ; ; mm",
                "length; 10; 1; -1; mm",
                "length; 10; ; ;",
                "; 10; ; ; mm",
                "= x"
            })
    void aLineThatCannotBeReadIsNamed(String line) {
        assertThat(SpecificationText.read("material = steel\n" + line)).isEqualTo(new SpecificationText.Unread(line));
    }

    @Test
    void aLineMayBeTypedWithAChineseKeyboard() {
        SpecificationText.Read read = (SpecificationText.Read)
                SpecificationText.read("内阻；１２；－2；＋2,5；mΩ\n温度；60；；10；℃\n壁厚；2；-50 µm；；毫米\n外观＝合格");
        assertThat(SpecificationText.write(read.characteristics()))
                .isEqualTo("内阻; 12; -2; 2.5; mΩ\n温度; 60; ; 10; °C\n壁厚; 2; -0.05; ; mm\n外观 = 合格");
        assertThat(read.characteristics().getFirst().unit()).isEqualTo("mOhm");
    }

    @Test
    void unitsAreTakenAsDrawingsWriteThem() {
        SpecificationText.Read read =
                (SpecificationText.Read) SpecificationText.read("a;1;;;Shore A\nb;1;;;µm\nc;1;;;°C\nd;1;;;N/mm²");
        assertThat(read.characteristics())
                .extracting(SpecificationCharacteristic::unit)
                .containsExactly("{ShoreA}", "um", "Cel", "N/mm2");
        assertThat(SpecificationText.write(read.characteristics())).contains("Shore A", "µm", "°C");
    }
}
