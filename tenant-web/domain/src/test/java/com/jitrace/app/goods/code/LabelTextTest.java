package com.jitrace.app.goods.code;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.testing.ScannedForms;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LabelTextTest {
    private static final String GTIN = "09506000149271";

    private final Random chance = new Random(25);

    private String some(String signs, int length) {
        return chance.ints(length, 0, signs.length())
                .mapToObj(at -> signs.substring(at, at + 1))
                .collect(Collectors.joining());
    }

    @Test
    void anyCodeInAnyFormIsTheSameCodeAlsoAmongPastedLines() throws IOException {
        for (int i = 0; i < 200; i++) {
            Code code = Code.withCheck(List.of("21", "01", "10", "7F").get(i % 4) + some(CrockfordBase32.ALPHABET, 17));
            for (String form : ScannedForms.of(code.value(), GTIN)) {
                assertThat(Selection.Codes.of(form + "\n" + form).typed())
                        .as(form)
                        .map(LabelText::code)
                        .containsExactly(Optional.of(code), Optional.of(code));
            }
        }
    }

    @Test
    void ofTwoLabelsInALineNeitherIsLost() {
        for (String before : List.of("", "(01)" + GTIN + "(21)", "01" + GTIN + "21", "https://id.example/c/")) {
            Code one = Code.withCheck("7F3KQ00000000000001");
            Code other = Code.withCheck("7F3KQ00000000000002");
            assertThat(Selection.Codes.of(before + one + " " + before + other).typed())
                    .map(LabelText::code)
                    .containsExactly(Optional.of(one), Optional.of(other));
        }
    }

    @Test
    void aLabelKeepsItsGtinAndItsTypingErrorForTheVerdict() {
        assertThat(LabelText.of("(01)" + GTIN + " (21)ABC")).isEqualTo(new LabelText(GTIN, "ABC", ""));
    }

    @Test
    void anotherKeyboardIsNoticedButNotCorrected() {
        Code code = Code.withCheck("7F3KY00000000000001");
        for (String seen : List.of(
                code.value().replace('Y', 'Z'), code.value().replace('0', 'à').replace('7', 'è'))) {
            assertThat(LabelText.code(seen)).isEmpty();
            assertThat(LabelText.onOtherKeyboards(seen)).contains(code);
        }
    }

    @Test
    void anyTextGivesPartsOfTheRightForm() {
        for (int i = 0; i < 5_000; i++) {
            LabelText read = LabelText.of(some("00011122()/|]c%: \035\ud800", chance.nextInt(70)));
            assertThat(read.gtin() + "/" + read.sscc()).matches("(\\d{14})?/(\\d{18})?");
        }
    }
}
