package com.jitrace.app.supply.quality;

import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.pdf.PdfDocument;
import com.jitrace.app.pdf.PdfMetadata;
import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.supply.trace.AffectedProducts;
import com.jitrace.app.supply.trace.ProductDelivery;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.app.text.Texts;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the eight disciplines of a complaint, each with the manufacturer's words and then its suppliers', and the trace after them. */
record EightDReportPdf(EightDReport report, EightDReportService.Options options, Texts text) {
    private static final int PAGES_MAX = 200;
    private static final int TABLE_ROWS_MAX = 500;

    byte[] draw(Clock clock) {
        String title = text.say("eightd.title");
        try (PdfDocument paper = PdfDocument.begin(
                new PdfMetadata(title, text.language().locale(), clock.millis(), report.organisation()),
                clock,
                PAGES_MAX)) {
            paper.title(report.organisation(), title);
            paper.fact(text.say("eightd.number"), notice().id());
            fact(paper, "quality.customer", report.complaint().assignment().customer());
            paper.fact(text.say("eightd.opened"), minute(notice().writtenAt()));
            fact(paper, "quality.finish-by", report.complaint().assignment().dueText());
            team(paper);
            problem(paper);
            measures(paper);
            closing(paper);
            trace(paper);
            return paper.finish(minute(clock.millis()), (page, pages) -> text.say("paper.page", page, pages));
        }
    }

    private QualityNotice notice() {
        return report.view().notice();
    }

    private void team(PdfDocument paper) {
        paper.heading(text.say("eightd.team"));
        fact(paper, "quality.owner", report.complaint().assignment().ownerName());
        fact(paper, "quality.team", report.complaint().assignment().team());
    }

    private void problem(PdfDocument paper) {
        DefectAndRemedyText fault = notice().finding();
        paper.heading(text.say("eightd.problem"));
        fact(paper, "recalls.goods", goods(notice().about()));
        fact(paper, "quality.what", StandardHoldReasons.translated(fault.words(), text));
        fact(paper, "quality.todo", StandardHoldReasons.translated(fault.remedy(), text));
        fact(paper, "quality.severity", text.say("quality.severity." + fault.severity()));
        report.complaint()
                .additions()
                .forEach(added -> fact(
                        paper, "quality.added", text.say("quality.added-goods", goods(added.about()), added.items())));
        fact(paper, "quality.files", names(report.complaint().ownFiles()));
        if (!report.photos().isEmpty()) {
            paper.gap();
            paper.photos("", report.photos());
        }
    }

    /** The report leaves the company, and a whole code would let its reader copy the label. */
    private String goods(String typed) {
        return ScannedLabelText.code(typed)
                .map(code -> PartSource.shortened(code.value()))
                .orElseGet(() -> ItemNumberRange.forPeople(typed, text));
    }

    private void measures(PdfDocument paper) {
        List<CorrectiveMeasures.Measure> own = report.complaint().measures().all();
        for (int i = 0; i < own.size(); i++) {
            paper.heading(text.say("quality.measure." + own.get(i).name()));
            paragraphs(paper, own.get(i).words());
            if (i == 0) {
                containment(paper);
            }
            for (QualityClaimView claim : report.claims()) {
                String words = claim.reply().measures().all().get(i).words();
                if (!words.isEmpty()) {
                    paper.gap();
                    paper.note(text.say("eightd.of-supplier", claim.partner()));
                    words.lines().filter(line -> !line.isBlank()).forEach(paper::quote);
                }
            }
        }
    }

    private void paragraphs(PdfDocument paper, String words) {
        (words.isEmpty() ? "–" : words).lines().forEach(paper::paragraph);
    }

    private void containment(PdfDocument paper) {
        report.view().steps().stream()
                .filter(step -> step.state() != QualityNotice.State.CLOSED)
                .forEach(step -> step(paper, step));
        if (report.recall() == QualityNoticeRecallState.APPROVED
                || report.recall() == QualityNoticeRecallState.DECLINED) {
            fact(paper, "column.state", text.say("quality.recall." + report.recall()));
        }
    }

    private void step(PdfDocument paper, NoticeHandlingStep step) {
        fact(paper, "quality.step." + step.state(), joined(minute(step.doneAt()), step.byName(), step.words()));
    }

    private void closing(PdfDocument paper) {
        paper.heading(text.say("eightd.closing"));
        for (QualityClaimView claim : report.claims()) {
            QualityClaimView.Reply reply = claim.reply();
            if (reply.words().isEmpty()) {
                paper.fact(
                        claim.partner(),
                        text.say("eightd.no-answer", claim.due().toString()));
            } else {
                paper.fact(
                        claim.partner(),
                        joined(
                                text.say("quality.claim." + reply.state()),
                                reply.words(),
                                names(claim.files().stream()
                                        .filter(file -> !file.claimId().isEmpty())
                                        .toList())));
                paper.exact("", joined(reply.byName(), minute(reply.at()), text.say("quality.via." + reply.via())));
            }
        }
        report.view().steps().stream()
                .filter(step -> step.state() == QualityNotice.State.CLOSED)
                .findFirst()
                .ifPresentOrElse(step -> step(paper, step), () -> paper.paragraph(text.say("eightd.open")));
    }

    private void trace(PdfDocument paper) {
        paper.heading(text.say("eightd.trace"));
        fact(paper, "trace.reach.named", text.number(report.view().goods().count()));
        fact(paper, "trace.reach.items", text.number(report.reach().items()));
        table(
                paper,
                List.of(25, 30, 33, 12),
                List.of("trace.lot", "assembly.part", "part.supplier", "trace.count"),
                report.lots().stream()
                        .map(lot -> List.of(
                                lot.number(),
                                lot.part(),
                                lot.supplier(),
                                text.number(lot.items().count())))
                        .toList());
        table(
                paper,
                List.of(30, 8, 24, 15, 12, 11),
                List.of(
                        "quality.items",
                        "trace.count",
                        "trace.customer",
                        "case.column.order",
                        "receivers.shipped",
                        "column.state"),
                report.products().rows().stream().map(this::product).toList());
        if (report.products().cut()
                || Math.max(report.lots().size(), report.products().rows().size()) > TABLE_ROWS_MAX) {
            paper.note(text.say("trace.products-cut"));
        }
        if (!options.namesCustomers()) {
            paper.note(text.say("eightd.customers-hidden"));
        }
    }

    private List<String> product(AffectedProducts.Row row) {
        ProductDelivery delivery = row.delivery();
        boolean shipped = !delivery.customer().isEmpty();
        boolean shown = !shipped
                || options.namesCustomers()
                || delivery.customer().equals(report.complaint().assignment().customer());
        return List.of(
                ItemNumberRange.forPeople(row.items().name(), text) + " " + row.product(),
                text.number(row.items().count()),
                shown ? delivery.customer() : text.say("eightd.not-named"),
                shown ? delivery.order() : "",
                shipped
                        ? LocalDate.ofInstant(Instant.ofEpochMilli(delivery.shippedAt()), options.zone())
                                .toString()
                        : "",
                row.state(text));
    }

    private void table(PdfDocument paper, List<Integer> shares, List<String> titles, List<List<String>> rows) {
        if (!rows.isEmpty()) {
            paper.gap();
            paper.table(
                    shares,
                    titles.stream().map(text::say).toList(),
                    rows.subList(0, Math.min(rows.size(), TABLE_ROWS_MAX)));
        }
    }

    private void fact(PdfDocument paper, String title, String value) {
        paper.fact(text.say(title), value.isEmpty() ? "–" : value);
    }

    private static String names(List<QualityNoticeFile> files) {
        return files.stream().map(QualityNoticeFile::name).collect(Collectors.joining(", "));
    }

    private static String joined(String... parts) {
        return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(" · "));
    }

    private String minute(long millis) {
        return MinuteFormat.of(millis, options.zone());
    }
}
