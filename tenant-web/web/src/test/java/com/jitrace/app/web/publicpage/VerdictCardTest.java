package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.page.BrandContent;
import com.jitrace.app.consumer.verification.ExpectedLabelContent;
import com.jitrace.app.consumer.verification.PackPageContent;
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
        "OPEN,     place.not-asked,       blue,  blue,  another,     On record",
        "OPEN,     status.partner-ended,  blue,  amber, report-now,  Dealer no longer authorised",
        "OPEN,     status.held,           blue,  amber, report-now,  Being checked",
        "OPEN,     status.warnings-lost,  blue,  blue,  another,     One check open",
        "SOLD,     status.records-lost,   blue,  blue,  another,     Sold",
        "OPEN,     history.public,        grey,  grey,  another,     Shown in public",
        "MISMATCH, place.other-region,    blue,  blue,  report-shop, Meant for another region",
        "MISMATCH, place.elsewhere,       blue,  blue,  report-shop, Meant for another market",
        "MISMATCH, status.consumed,       blue,  blue,  another,     Part of a product or set",
        "MISMATCH, status.consumed history.repeated,    amber, amber, report-now, Checked by many",
        "MISMATCH, status.lost,           red,   red,   report-now,  Lost or stolen goods",
        "SOLD,     history.often,         blue,  blue,  another,     Checked often",
        "SOLD,     history.under-review,  blue,  blue,  another,     Open question",
        "MISMATCH, status.missing,        amber, amber, report-now,  Missing in delivery",
        "MISMATCH, place.other-region history.repeated, amber, amber, report-now, Checked by many",
        "MISMATCH, status.missing history.copied,       red,   red,   report-now, Copied code",
        "REPEATED, history.second-claims, amber, amber, report-now,  Hidden code used before",
        "REPEATED, history.widespread,    red,   red,   report-now,  Do not rely on this code",
        "SOLD,     status.sold,           blue,  blue,  another,     Sold",
        "SOLD,     history.repeated,      amber, amber, report-now,  Checked by many",
        "SOLD,     history.widespread,    red,   red,   report-now,  Do not rely on this code",
        "RECALLED, status.recalled,       red,   red,   report-now,  Recalled"
    })
    void theGravestReasonDecidesColourSymbolAndButton(
            VerdictState state, String reasons, String colour, String symbol, String button, String label) {
        VerdictWording wording = new VerdictWording(verdict(state, reasons), Texts.in(Language.ENGLISH));
        VerdictCard card = new ItemPage(
                        wording.verdict(),
                        ItemPageParameters.of(
                                new ItemPageAddress(Optional.empty(), "ABC"),
                                "",
                                Texts.in(Language.ENGLISH),
                                name -> null),
                        PackPageContent.NONE,
                        BrandContent.NONE)
                .card();

        assertThat(List.of(card.colour(), card.symbol(), card.button().id(), wording.label()))
                .containsExactly(colour, symbol, button, label);
        assertThat(card.rows().isEmpty())
                .as("a red answer has no row that could reassure")
                .isEqualTo(colour.equals("red"));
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
