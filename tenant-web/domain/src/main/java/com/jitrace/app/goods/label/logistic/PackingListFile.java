package com.jitrace.app.goods.label.logistic;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.pdf.PdfDocument;
import com.jitrace.app.pdf.PdfMetadata;
import com.jitrace.app.table.CsvLineWriter;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.app.text.Texts;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a pallet, a case or the cases of a batch hold. It has no codes of items, because it travels with the goods.
 *
 * @param subject the unit's number, or the batch
 */
public record PackingListFile(
        String sender, String subject, List<LogisticUnit.Content> totals, List<LogisticUnit> cases) {
    private static final int PAGES_MAX = 1_000;

    /** One row for each case, product and lot. */
    public byte[] csv() {
        return Stream.concat(
                        Stream.of(List.of("sscc", "gtin", "product", "lot", "expires", "best_before", "count")),
                        cases.stream()
                                .flatMap(unit -> unit.contents().stream()
                                        .map(one -> List.of(
                                                unit.number(),
                                                one.gtin(),
                                                one.product(),
                                                one.lot().name(),
                                                LotDates.text(one.lot().expires()),
                                                LotDates.text(one.lot().bestBefore()),
                                                String.valueOf(one.count())))))
                .map(CsvLineWriter::of)
                .collect(Collectors.joining("", "\ufeff", ""))
                .getBytes(StandardCharsets.UTF_8);
    }

    public byte[] pdf(Texts texts, Clock clock) {
        String title = texts.say("logistic.list") + " " + subject;
        try (PdfDocument paper = PdfDocument.begin(
                new PdfMetadata(title, texts.language().locale(), clock.millis(), sender), clock, PAGES_MAX)) {
            paper.title(sender + " · " + MinuteFormat.of(clock.millis(), ZoneOffset.UTC), title);
            paper.heading(texts.say("logistic.total"));
            paper.table(
                    List.of(4, 7, 4, 4, 2),
                    List.of(
                            "GTIN",
                            texts.say("fact.product"),
                            texts.say("labels.lot"),
                            texts.say("logistic.day"),
                            texts.say("goods.items")),
                    totals.stream()
                            .map(one -> List.of(
                                    one.gtin(),
                                    one.product(),
                                    one.lot().name(),
                                    LotDates.text(one.lot().day()),
                                    texts.number(one.count())))
                            .toList());
            paper.heading(texts.say("logistic.by-case") + " (" + texts.number(cases.size()) + ")");
            paper.table(
                    List.of(4, 7, 4, 4, 2),
                    List.of(
                            "SSCC",
                            texts.say("fact.product"),
                            texts.say("labels.lot"),
                            texts.say("logistic.numbers"),
                            texts.say("goods.items")),
                    cases.stream()
                            .flatMap(unit -> unit.contents().stream()
                                    .map(one -> List.of(
                                            unit.number(),
                                            one.product(),
                                            one.lot().name(),
                                            unit.contents().size() == 1 ? unit.items() : "",
                                            texts.number(one.count()))))
                            .toList());
            return paper.finish(subject, (page, pages) -> page + " / " + pages);
        }
    }
}
