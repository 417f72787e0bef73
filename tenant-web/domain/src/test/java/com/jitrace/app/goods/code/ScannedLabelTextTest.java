package com.jitrace.app.goods.code;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.testing.ScannedForms;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ScannedLabelTextTest {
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
                assertThat(GoodsSelection.Codes.of(form + "\n" + form).typed())
                        .as(form)
                        .map(ScannedLabelText::code)
                        .containsExactly(Optional.of(code), Optional.of(code));
            }
        }
    }

    @Test
    void ofTwoLabelsInALineNeitherIsLost() {
        for (String before : List.of("", "(01)" + GTIN + "(21)", "01" + GTIN + "21", "https://id.example/c/")) {
            Code one = Code.withCheck("7F3KQ00000000000001");
            Code other = Code.withCheck("7F3KQ00000000000002");
            assertThat(GoodsSelection.Codes.of(before + one + " " + before + other)
                            .typed())
                    .map(ScannedLabelText::code)
                    .containsExactly(Optional.of(one), Optional.of(other));
        }
    }

    @Test
    void aLabelKeepsItsGtinAndItsTypingErrorForTheVerdict() {
        assertThat(ScannedLabelText.of("(01)" + GTIN + " (21)ABC"))
                .isEqualTo(new ScannedLabelText(GTIN, "ABC", "", "", "", "", ""));
    }

    @Test
    void lotAndExpiryAreKeptInEachForm() {
        String code = Code.withCheck("7F3KQ00000000000001").value();
        for (String form : List.of(
                "(01){G}(17)380700(10)b-18/2(21){C}",
                "(01) {G} (10) b-18/2 (17) 380731 (21) {C}",
                "]d201{G}1738073110b-18/2\03521{C}",
                "01{G}1738073110b-18/221{C}",
                "01{G}10b-18/221{C}17380731",
                "01{G}21{C}10b-18/217380731",
                "https://id.example/01/{G}/10/b-18%2F2/21/{C}?x=1&17=380700#top",
                "[)>\03605\03501{G}\03510b-18/2\03517380731\03521{C}\036\004",
                "[)>\03606\0358P{G}\0351Tb-18/2\035D380700\035S{C}\036\004",
                "[)><RS>06<GS>8P{G}<GS>S{C}<GS>14D20380731<GS>1Tb-18/2<RS><EOT>")) {
            assertThat(ScannedLabelText.of(form.replace("{G}", GTIN).replace("{C}", code)))
                    .as(form)
                    .isEqualTo(new ScannedLabelText(GTIN, code, "", "b-18/2", "", "2038-07-31", ""));
        }
        assertThat(ScannedLabelText.of("(11)260200(15)281300(21)" + code))
                .isEqualTo(new ScannedLabelText("", code, "", "", "2026-02-01", "", "2028-13-00"));
    }

    @Test
    void twoLabelsInOneTextAreNotTakenForTheFirst() {
        String one = Code.withCheck("7F3KQ00000000000001").value();
        String other = Code.withCheck("7F3KQ00000000000002").value();
        for (String form : List.of(
                "https://id.example/01/{G}/10/L1/21/{C}?17=390131", "https://id.example/c/{C}/", "01{G}21{C}10L1")) {
            String label = form.replace("{G}", GTIN);
            for (String gap : List.of("\n", " ", ";", "|", "")) {
                String both = label.replace("{C}", one) + gap + label.replace("{C}", other);
                assertThat(ScannedLabelText.code(both)).as(both).isEmpty();
            }
            assertThat(ScannedLabelText.hasSeveral(label.replace("{C}", one) + ", " + other))
                    .isTrue();
        }
    }

    @Test
    void anotherKeyboardIsNoticedButNotCorrected() {
        Code code = Code.withCheck("7F3KY00000000000001");
        for (String seen : List.of(
                code.value().replace('Y', 'Z'), code.value().replace('0', 'à').replace('7', 'è'))) {
            assertThat(ScannedLabelText.code(seen)).isEmpty();
            assertThat(ScannedLabelText.onOtherKeyboards(seen)).contains(code);
        }
    }

    @Test
    void anyTextGivesPartsOfTheRightForm() {
        for (int i = 0; i < 5_000; i++) {
            ScannedLabelText read = ScannedLabelText.of(some("00011122()/|]c%: \035\ud800", chance.nextInt(70)));
            assertThat(read.gtin() + "/" + read.sscc()).matches("(\\d{14})?/(\\d{18})?");
        }
    }
}
