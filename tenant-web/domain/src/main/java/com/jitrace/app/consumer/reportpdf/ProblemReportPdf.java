package com.jitrace.app.consumer.reportpdf;

import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ReportPhoto;
import com.jitrace.app.consumer.report.ReportWithAttachments;
import com.jitrace.app.consumer.report.ReportedVerdict;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.pdf.PdfAttachment;
import com.jitrace.app.pdf.PdfColour;
import com.jitrace.app.pdf.PdfDocument;
import com.jitrace.app.pdf.PdfMetadata;
import com.jitrace.app.pdf.PdfPhoto;
import com.jitrace.app.pdf.PdfStatusIcon;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.app.text.Texts;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the PDF of one report, in the order of a shop assistant's questions: what is this, what did the record say, what does the consumer say, and
 * what should be done.
 */
final class ProblemReportPdf {
    private static final String OPERATOR = "JiTrace";
    private static final Map<String, PdfStatusIcon> MARKS =
            Map.of("FITS", PdfStatusIcon.TICK, "DIFFERS", PdfStatusIcon.CROSS, "NOT_CHECKED", PdfStatusIcon.DASH);
    private static final int SENTENCES = 4;

    private final ReportWithAttachments file;
    private final ProblemReport report;
    private final ReportPdfRequest wanted;
    private final String chainId;
    private final Texts text;
    private final Optional<StoredVerdictTexts> answer;
    private final Optional<VerdictBundle> bundle;

    ProblemReportPdf(ReportWithAttachments file, ReportPdfRequest wanted, String chainId) {
        this.file = file;
        this.report = file.report();
        this.wanted = wanted;
        this.chainId = chainId;
        this.text = Texts.in(wanted.language());
        this.answer = file.answered().map(kept -> StoredVerdictTexts.read(kept.words(), wanted.language()));
        this.bundle = file.answered()
                .map(ReportedVerdict::bundle)
                .filter(bytes -> bytes.length > 0)
                .map(VerdictBundle::read);
    }

    byte[] draw(Clock clock) {
        String title = text.say("paper.file-title", report.reference());
        Locale language = Locale.forLanguageTag(wanted.language().tag());
        PdfMetadata about = new PdfMetadata(title, language, report.reportedAt(), OPERATOR);
        try (PdfDocument paper = PdfDocument.begin(about, clock)) {
            paper.head(
                    text.say("paper.kicker", report.reference()),
                    text.say("paper.title"),
                    text.say("paper.intro"),
                    wanted.places().status());
            checked(paper);
            answered(paper);
            reported(paper);
            became(paper);
            says(paper);
            check(paper);
            return paper.finish(
                    text.say("paper.kicker", report.reference()), (page, pages) -> text.say("paper.page", page, pages));
        }
    }

    private void checked(PdfDocument paper) {
        paper.heading(text.say("paper.checked"));
        fact(paper, "fact.product", said("product"));
        fact(paper, "fact.brand", said("domain").isEmpty() ? said("brand") : said("brand") + " · " + said("domain"));
        fact(paper, "fact.gtin", report.subject().gtin());
        fact(
                paper,
                "fact.code",
                answer.isPresent() ? said("code") : report.subject().serial());
        answer.ifPresent(given -> {
            fact(paper, "paper.place", said("place").isEmpty() ? text.say("paper.place-none") : said("place"));
            fact(paper, "proof.checked", MinuteFormat.of(given.checkedAt()));
            fact(paper, "answer.reference", said("reference"));
        });
        fact(paper, "proof.operator", OPERATOR);
    }

    /** Adds the verdict with the texts of that time, which later changes of texts or records do not affect. */
    private void answered(PdfDocument paper) {
        paper.heading(text.say("paper.answered"));
        if (answer.isEmpty()) {
            paper.paragraph(text.say(
                    "paper.not-kept", text.say("verdict." + report.subject().seen() + ".label")));
            return;
        }
        StoredVerdictTexts given = answer.get();
        paper.answer(
                PdfColour.valueOf(said("colour").toUpperCase(Locale.ROOT)),
                said("label"),
                said("headline"),
                said("advice"));
        given.checks()
                .forEach(check -> paper.point(
                        MARKS.getOrDefault(check.answer(), PdfStatusIcon.DASH),
                        text.say("mark." + check.answer()) + " " + check.words()));
        paper.gap();
        given.notes().forEach(paper::note);
        otherLanguage().ifPresent(read -> {
            StoredVerdictTexts original =
                    StoredVerdictTexts.read(file.answered().orElseThrow().words(), read);
            paper.note(text.say(
                    "paper.read-in", read.ownName(), original.text("headline") + " " + original.text("advice")));
        });
    }

    /** The language in which the consumer read the verdict, if it is not the PDF's. */
    private Optional<Language> otherLanguage() {
        return file.answered()
                .flatMap(kept -> Language.ofTag(kept.language()))
                .filter(read -> !read.equals(wanted.language()) && PdfMetadata.canPrint(read.script()));
    }

    private void reported(PdfDocument paper) {
        ProblemReportDescription words = report.words();
        paper.heading(text.say("paper.reported"));
        fact(paper, "report.when", MinuteFormat.of(report.reportedAt()));
        fact(paper, "report.about", text.say("report.kind." + words.kind()));
        fact(paper, "paper.shop", words.shop());
        fact(paper, "paper.where", Regions.withCity(words.city(), words.region(), wanted.language()));
        if (!words.details().isEmpty()) {
            fact(paper, "paper.details", text.say("paper.details-how"));
            paper.quote(words.details());
        }
        if (!file.photos().isEmpty()) {
            List<PdfPhoto> photos = new ArrayList<>();
            for (ReportPhoto photo : file.photos()) {
                String name = text.say("report.photo-more", photos.size() + 1);
                photos.add(new PdfPhoto(photo.content(), name + " · SHA-256 " + photo.hash(), name));
            }
            paper.photos(text.say("paper.photos-how"), photos);
        }
    }

    private void became(PdfDocument paper) {
        String who = said("brand").isEmpty() ? OPERATOR : said("brand");
        paper.heading(text.say("paper.became"));
        fact(paper, "report.status", text.say("report.status." + report.status()));
        fact(paper, "paper.changed", MinuteFormat.of(report.changedAt()));
        if (report.answer().isEmpty()) {
            fact(paper, "report.answer", text.say("paper.no-answer", who));
        } else {
            fact(paper, "report.answer", text.say("paper.answer-of", who));
            paper.quote(report.answer());
        }
        paper.gap();
        paper.exact(text.say("paper.status-address"), wanted.places().status());
        paper.note(text.say("paper.today"));
    }

    private void says(PdfDocument paper) {
        paper.heading(text.say("paper.says"));
        for (int i = 1; i <= SENTENCES; i++) {
            paper.point("•", text.say("paper.says." + i));
        }
    }

    private void check(PdfDocument paper) {
        paper.heading(text.say("paper.check"));
        if (bundle.isEmpty()) {
            paper.paragraph(text.say("paper.no-file"));
            return;
        }
        VerdictBundle proof = bundle.get();
        paper.attach(
                new PdfAttachment(VerdictBundle.NAME, "application/json", proof.bytes(), text.say("paper.file-words")));
        if (proof.checkpoint().isEmpty() || said("state").equals("UNKNOWN")) {
            String which = text.has("proof." + said("state")) ? said("state") : "UNAVAILABLE";
            paper.paragraph(text.say("proof." + which));
        }
        paper.point("1", text.say("paper.step.1", VerdictBundle.NAME));
        paper.point("2", text.say("paper.step.2"));
        paper.point("3", text.say("paper.step.3", said("code"), said("state")));
        paper.gap();
        paper.exact(text.say("paper.command"), "node jitrace-verifier.mjs " + VerdictBundle.NAME + " " + chainId);
        paper.exact(text.say("paper.verifier"), wanted.places().verifier());
        paper.exact(
                text.say("paper.hash-of", "jitrace-verifier.mjs"),
                wanted.places().verifierHash());
        paper.exact(text.say("paper.hash-of", VerdictBundle.NAME), proof.sha256());
        paper.exact(text.say("paper.genesis"), chainId);
        proof.checkpoint().ifPresent(point -> {
            paper.exact(text.say("paper.origin"), point.origin());
            paper.exact(text.say("paper.size"), point.size());
            paper.exact(text.say("paper.root"), point.root());
        });
    }

    private String said(String name) {
        return answer.map(given -> given.text(name)).orElse("");
    }

    private void fact(PdfDocument paper, String label, String value) {
        if (!value.isEmpty()) {
            paper.fact(text.say(label), value);
        }
    }
}
