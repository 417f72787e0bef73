package com.jitrace.app.channel.evidence;

import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertWording;
import com.jitrace.app.channel.casefacts.AlertCaseItems;
import com.jitrace.app.channel.casefacts.CaseItemGroup;
import com.jitrace.app.channel.casework.AlertCaseActionKind;
import com.jitrace.app.channel.casework.CaseFile;
import com.jitrace.app.channel.casework.CaseTimelineEntry;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ReportWithAttachments;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.pdf.PdfDocument;
import com.jitrace.app.pdf.PdfMetadata;
import com.jitrace.app.pdf.PdfPhoto;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.app.text.Texts;
import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Writes the PDF of a case for a reader who does not know the product: what happened, what people said, the facts, and how much each is worth. */
record EvidencePdf(String brand, CaseFile file, EvidenceFacts facts, Texts text) {
    private static final int LINES_MAX = 200;
    private static final int SHIPMENTS_MAX = 20;
    private static final int CHECK_ROWS_MAX = 60;
    private static final int ENTRIES_MAX = 30;
    private static final int PHOTOS_IN_A_ROW = 3;

    /** More than the limits above can fill. */
    private static final int PAGES_MAX = 200;

    byte[] draw(List<PdfPhoto> photos, boolean withNotes, ItemProofFileWriter.Proofs proofs, Clock clock) {
        long now = clock.millis();
        String kicker =
                text.say("evidence.kicker", brand, String.valueOf(file.alert().id()));
        AlertWording wording = new AlertWording(file.alert(), text);
        try (PdfDocument paper =
                PdfDocument.begin(new PdfMetadata(kicker, text.language().locale(), now, brand), clock, PAGES_MAX)) {
            paper.title(kicker, wording.title());
            summary(paper, wording, now);
            statements(paper, withNotes);
            photos(paper, photos);
            reports(paper);
            items(paper);
            way(paper);
            checks(paper);
            worth(paper);
            proofs(paper, proofs);
            return paper.finish(kicker, (page, pages) -> text.say("paper.page", page, pages));
        }
    }

    private void summary(PdfDocument paper, AlertWording wording, long now) {
        paper.paragraph(wording.sentence());
        wording.reasons().forEach(reason -> paper.point("•", reason));
        if (Set.of(AlertKind.COPY, AlertKind.CHECKS_AFTER_SALE)
                .contains(file.alert().finding().kind())) {
            paper.note(text.say("evidence.points-how"));
        }
        paper.gap();
        fact(paper, "fact.brand", brand);
        fact(paper, "fact.product", wording.goods());
        fact(paper, "case.partner", file.alert().partnerName());
        fact(paper, "case.territory", facts.territory());
        fact(paper, "case.opened", MinuteFormat.of(file.alert().openedAt()));
        fact(paper, "evidence.decision", file.alert().isOpen() ? text.say("evidence.open") : wording.decision());
        fact(paper, "evidence.made", MinuteFormat.of(now));
    }

    private void items(PdfDocument paper) {
        AlertCaseItems items = facts.items();
        String unit = file.alert().productUnit();
        paper.heading(text.sayCounting(unit, "evidence.items", items.count()));
        if (items.lines().isEmpty()) {
            paper.paragraph(text.say("case.no-items"));
            return;
        }
        items.shipments().stream().limit(SHIPMENTS_MAX).forEach(shipped -> paper.point("•", shipped.in(text, unit)));
        List<CaseItemGroup> lines = items.lines().stream().limit(LINES_MAX).toList();
        boolean units = items.hasUnits();
        paper.table(
                units ? List.of(22, 22, 22, 12, 22) : List.of(40, 20, 40),
                units ? columns("items", "case", "pallet", "shipped", "places") : columns("items", "shipped", "places"),
                lines.stream().map(line -> cells(line, units)).toList());
        paper.note(text.say("evidence.items-how"));
        if (items.cut() || lines.size() < items.lines().size()) {
            paper.note(text.sayCounting(
                    unit,
                    "evidence.items-cut",
                    lines.stream().mapToInt(CaseItemGroup::count).sum()));
        }
    }

    private List<String> cells(CaseItemGroup line, boolean units) {
        String items = line.items().in(text)
                + (line.holder().isEmpty() ? "" : " · " + text.say("case.held-by", line.holder()));
        return units
                ? List.of(
                        items,
                        line.caseNumber(),
                        line.palletNumber(),
                        line.shipment().day(),
                        line.placesIn(text))
                : List.of(items, line.shipment().day(), line.placesIn(text));
    }

    private void way(PdfDocument paper) {
        if (!file.way().isEmpty()) {
            paper.heading(text.say("case.way"));
            file.way()
                    .reversed()
                    .forEach(step -> paper.fact(
                            MinuteFormat.of(step.at()), text.say("act." + step.act()) + " · " + step.in(text)));
        }
    }

    private void checks(PdfDocument paper) {
        if (!facts.checks().isEmpty()) {
            paper.heading(text.say("evidence.checks"));
            paper.table(
                    List.of(20, 60, 20),
                    columns("day", "place", "checks"),
                    facts.checks().stream()
                            .limit(CHECK_ROWS_MAX)
                            .map(day ->
                                    List.of(day.day().toString(), day.place().in(text), text.number(day.checks())))
                            .toList());
            cut(paper, facts.checks().size(), CHECK_ROWS_MAX);
        }
    }

    private void photos(PdfDocument paper, List<PdfPhoto> photos) {
        if (!photos.isEmpty()) {
            paper.heading(text.say("case.photos"));
        }
        for (int first = 0; first < photos.size(); first += PHOTOS_IN_A_ROW) {
            paper.photos(
                    first == 0 ? text.say("evidence.photos-how") : "",
                    photos.subList(first, Math.min(photos.size(), first + PHOTOS_IN_A_ROW)));
        }
    }

    private void reports(PdfDocument paper) {
        if (!facts.reports().isEmpty()) {
            paper.heading(text.say("evidence.reports"));
        }
        for (ReportWithAttachments one : facts.reports()) {
            ProblemReport report = one.report();
            ProblemReportDescription words = report.words();
            paper.fact(
                    MinuteFormat.of(report.reportedAt()),
                    text.say("reports.one", report.reference()) + " · " + text.say("report.kind." + words.kind()));
            fact(paper, "fact.code", report.subject().serial());
            fact(paper, "paper.shop", words.shop());
            fact(paper, "paper.where", Regions.withCity(words.city(), words.region(), text.language()));
            if (!words.details().isEmpty()) {
                paper.quote(words.details());
            }
            if (!one.photos().isEmpty()) {
                paper.photos(
                        text.say("paper.photos-how"),
                        one.photos().stream()
                                .map(photo ->
                                        new PdfPhoto(photo.content(), "", text.say("reports.one", report.reference())))
                                .toList());
            }
            paper.gap();
        }
    }

    private void statements(PdfDocument paper, boolean withNotes) {
        Set<AlertCaseActionKind> printed =
                EnumSet.of(AlertCaseActionKind.ASKED, AlertCaseActionKind.ANSWERED, AlertCaseActionKind.DECIDED);
        List<CaseTimelineEntry> entries = file.entries().stream()
                .filter(entry ->
                        printed.contains(entry.step()) || (withNotes && entry.step() == AlertCaseActionKind.NOTE))
                .toList();
        if (!entries.isEmpty()) {
            paper.heading(text.say("evidence.statements"));
            cut(paper, entries.size(), ENTRIES_MAX);
        }
        for (CaseTimelineEntry entry : entries.subList(Math.max(0, entries.size() - ENTRIES_MAX), entries.size())) {
            paper.fact(MinuteFormat.of(entry.at()), entry.in(text));
            paper.quote(entry.words());
        }
    }

    private void worth(PdfDocument paper) {
        paper.heading(text.say("evidence.worth"));
        Stream.of("proved", "counted", "said").forEach(part -> {
            fact(paper, "evidence." + part, text.say("evidence." + part + "-how", facts.validators()));
            paper.gap();
        });
    }

    private void proofs(PdfDocument paper, ItemProofFileWriter.Proofs proofs) {
        paper.heading(text.say("evidence.proofs"));
        if (proofs.all().size() < facts.items().count()) {
            paper.paragraph(text.say(
                    "evidence.proofs-cut",
                    proofs.all().size(),
                    facts.items().count(),
                    AlertEvidenceFileService.PROOFS_MAX));
        }
        if (proofs.all().isEmpty()) {
            paper.note(text.say("evidence.proofs-none"));
            return;
        }
        proofs.all().forEach(proof -> paper.attach(proof.file()));
        paper.paragraph(text.say("evidence.proofs-how"));
        paper.table(
                List.of(22, 28, 32, 18),
                columns("items", "file", "code", "result"),
                proofs.all().stream()
                        .map(proof ->
                                List.of(proof.item().in(text), proof.file().name(), proof.code(), proof.state()))
                        .toList());
        paper.note(text.say("evidence.result-how"));
        paper.gap();
        paper.exact(text.say("paper.verifier"), proofs.verifier());
        paper.exact(
                text.say("paper.command"),
                "node jitrace-verifier.mjs " + proofs.all().getFirst().file().name() + " " + proofs.chainId());
    }

    private void cut(PdfDocument paper, int rows, int rowsMax) {
        if (rows > rowsMax) {
            paper.note(text.say("evidence.newest-only", rowsMax));
        }
    }

    private List<String> columns(String... names) {
        return Stream.of(names).map(name -> text.say("case.column." + name)).toList();
    }

    private void fact(PdfDocument paper, String label, String value) {
        if (!value.isEmpty()) {
            paper.fact(text.say(label), value);
        }
    }
}
