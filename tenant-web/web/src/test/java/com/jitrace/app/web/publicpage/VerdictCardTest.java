package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.ExpectedLabelContent;
import com.jitrace.app.consumer.verification.PackVerdictReasons;
import com.jitrace.app.consumer.verification.SampleVerdicts;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictCardTest {
    private static final long NOW = 1_790_000_000_000L;

    @ParameterizedTest
    @CsvSource({
        "OPEN,     place.not-asked,       blue,  green, none,   On record",
        "OPEN,     status.partner-ended,  blue,  blue,  none,   Dealer no longer authorised",
        "OPEN,     status.warnings-lost,  blue,  blue,  none,   One check open",
        "SOLD,     status.records-lost,   blue,  blue,  none,   Sold",
        "OPEN,     history.public,        grey,  grey,  none,   Shown in public",
        "MISMATCH, place.other-region,    blue,  blue,  shop,   Meant for another region",
        "MISMATCH, place.elsewhere,       blue,  blue,  shop,   Meant for another market",
        "MISMATCH, status.consumed,       blue,  green, none,   Part of a product or set",
        "MISMATCH, status.consumed history.repeated,    amber, amber, report, Checked by many",
        "MISMATCH, status.lost,           red,   red,   report, Lost or stolen goods",
        "SOLD,     history.often,         blue,  blue,  none,   Checked often",
        "SOLD,     history.under-review,  blue,  blue,  none,   Open question",
        "MISMATCH, status.missing,        amber, amber, report, Missing in delivery",
        "MISMATCH, place.other-region history.repeated, amber, amber, report, Checked by many",
        "MISMATCH, status.missing history.copied,       red,   red,   report, Copied code",
        "REPEATED, history.second-claims, amber, amber, report, Hidden code used before",
        "REPEATED, history.widespread,    red,   red,   report, Do not rely on this code",
        "SOLD,     status.sold,           blue,  green, none,   Sold",
        "SOLD,     history.repeated,      amber, amber, report, Checked by many",
        "SOLD,     history.widespread,    red,   red,   report, Do not rely on this code",
        "RECALLED, status.recalled,       red,   red,   none,   Recalled"
    })
    void theGravestReasonDecidesColourSymbolAndButton(
            VerdictState state, String reasons, String colour, String symbol, String button, String label) {
        VerdictWording wording = new VerdictWording(verdict(state, reasons), Texts.in(Language.ENGLISH));
        VerdictCard card = new VerdictCard(
                wording,
                ItemPageParameters.of(
                        new ItemPageAddress(Optional.empty(), "ABC"), "", Texts.in(Language.ENGLISH), name -> null));

        assertThat(List.of(wording.colour(), card.symbol(), wording.label())).containsExactly(colour, symbol, label);
        assertThat(List.of(card.isWarning(), card.isOtherRegion()))
                .containsExactly(button.equals("report"), button.equals("shop"));
        for (Language language : Language.CONSOLE) {
            VerdictWording words = new VerdictWording(wording.verdict(), Texts.in(language));
            assertThat(words.label() + words.headline() + words.advice()).doesNotContain("verdict.", "{");
        }
    }

    private static Verdict verdict(VerdictState state, String reasons) {
        Verdict sample = SampleVerdicts.of(
                state,
                new SampleVerdicts.Subject("Helan Estate", "", Optional.empty(), Optional.empty(), List.of()),
                NOW);
        return new Verdict(
                state,
                sample.code(),
                sample.item(),
                sample.brand(),
                sample.domain(),
                sample.product(),
                Stream.of(reasons.split(" "))
                        .map(id -> new Verdict.Reason(Verdict.Question.STATUS, Verdict.Answer.DIFFERS, id, ""))
                        .toList(),
                List.of(),
                List.of(),
                sample.sale(),
                sample.recall(),
                sample.comparison(),
                sample.standing(),
                sample.record(),
                ExpectedLabelContent.NONE,
                PackVerdictReasons.NONE);
    }
}
