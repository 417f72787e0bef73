package com.jitrace.app.channel.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.casework.CaseDecision;
import com.jitrace.app.channel.casework.CaseDecisionService;
import com.jitrace.app.channel.casework.CaseViewService;
import com.jitrace.app.channel.casework.CaseworkService;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestTroubles;
import com.jitrace.app.text.Language;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AlertEvidenceFileServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String MARKUP = "<b>{0}</b> ) Tj 'x'";

    private final AlertEvidenceFileService alertEvidenceFileService = APPLICATION.the(AlertEvidenceFileService.class);
    private final CaseworkService caseworkService = APPLICATION.the(CaseworkService.class);

    @Test
    void thePdfHasTheFactsInEitherLanguageAndOfTheRestOnlyWhatWasChosen() throws IOException {
        TestTroubles troubles = TestTroubles.atShop("Evident");
        TestChannel wine = troubles.channel();
        long id = troubles.copied(0);
        ProblemReport report = troubles.report(0, ProblemReportKind.COPIED, "Seen " + MARKUP);
        ProblemReport unrelated = troubles.report(1, ProblemReportKind.COPIED, "not of this case");
        String photo = wine.asBrand(() -> {
            caseworkService.note(id, "an internal doubt");
            caseworkService.addPhoto(id, TestTroubles.photo(40), "the pale label");
            APPLICATION.the(CaseDecisionService.class).decide(id, CaseDecision.COPIED, "Because " + MARKUP);
            return APPLICATION
                    .the(CaseViewService.class)
                    .find(id)
                    .orElseThrow()
                    .photos()
                    .getFirst()
                    .subject();
        });

        byte[] plain = pdf(wine, id, new EvidencePdfOptions(Language.ENGLISH, false, List.of(), List.of()));
        byte[] full = pdf(
                wine,
                id,
                new EvidencePdfOptions(Language.CHINESE, true, List.of(photo), List.of(report.id(), unrelated.id())));

        assertThat(text(plain))
                .contains(
                        "Evidence in case " + id,
                        wine.shop().name(),
                        "Evident",
                        "one validator keeps alone",
                        "Hamburg, Germany 15",
                        "The code was copied",
                        "Because " + MARKUP)
                .contains(wine.code(0) + " REPEATED")
                .doesNotContain("an internal doubt", "the pale label", report.reference());
        assertThat(text(full))
                .contains("证据材料", "此码已被复制", "an internal doubt", "the pale label", report.reference(), "Seen " + MARKUP)
                .doesNotContain("anna@example.org", "not of this case")
                .as("no key stands for a text")
                .doesNotContainPattern("\\b(case|evidence|alert|fact|paper|column|act|reports?)\\.[a-zA-Z]");
        assertThat(attached(plain)).containsExactly("proof-" + wine.ref().toLowerCase(Locale.ROOT) + "-1.json");
    }

    @Test
    @Tag("mysql")
    void proofsAreLimitedAndTheListOfItemsHasNoCodes() throws IOException {
        TestTroubles troubles = TestTroubles.atShop("Many");
        TestChannel wine = troubles.channel();
        IntStream.range(0, 12).forEach(i -> troubles.report(i, ProblemReportKind.DIFFERS, "pale"));
        long id = troubles.alerts(AlertKind.CONSUMER_REPORT).getFirst().id();

        byte[] pdf = pdf(wine, id, new EvidencePdfOptions(Language.ENGLISH, false, List.of(), List.of()));

        assertThat(attached(pdf)).hasSize(AlertEvidenceFileService.PROOFS_MAX);
        assertThat(text(pdf)).contains("10 of the 12 items").doesNotContain(wine.code(11));
        assertThat(wine.asBrand(() -> alertEvidenceFileService.list(id, Language.ENGLISH))
                        .orElseThrow())
                .hasLineCount(2)
                .contains(wine.ref() + ",1,12,", wine.brand().name())
                .doesNotContain(wine.code(0));
    }

    private byte[] pdf(TestChannel wine, long id, EvidencePdfOptions choice) {
        return wine.asBrand(() -> alertEvidenceFileService.read(id, choice)).orElseThrow();
    }

    private static String text(byte[] pdf) throws IOException {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            return new PDFTextStripper().getText(document).replaceAll("\\s+", " ");
        }
    }

    private static List<String> attached(byte[] pdf) throws IOException {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            return List.copyOf(document.getDocumentCatalog()
                    .getNames()
                    .getEmbeddedFiles()
                    .getNames()
                    .keySet());
        }
    }
}
