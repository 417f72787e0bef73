package com.jitrace.app.insight.monthly;

import com.jitrace.app.insight.monthly.MonthlyReport.Diversion;
import com.jitrace.app.insight.monthly.MonthlyReport.Line;
import com.jitrace.app.insight.monthly.MonthlyReport.PartnerTrade;
import com.jitrace.app.insight.monthly.MonthlyReport.PlaceScans;
import com.jitrace.app.insight.monthly.MonthlyReport.Scans;
import com.jitrace.app.insight.numbers.BusinessSummary;
import com.jitrace.app.pdf.PdfBarChart;
import com.jitrace.app.pdf.PdfDocument;
import com.jitrace.app.pdf.PdfKeyFigures;
import com.jitrace.app.pdf.PdfMetadata;
import com.jitrace.app.text.MinuteFormat;
import com.jitrace.app.text.Texts;
import java.text.NumberFormat;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Draws a monthly report on at most three pages: the year, and then the month. */
public record MonthlyPdf(MonthlyReport report, Texts text) {
    static final int LINES_MAX = 5;
    private static final List<Integer> COLUMN_SHARES = List.of(40, 21, 21, 18);
    private static final List<Integer> DIVERSION_COLUMN_SHARES = List.of(40, 21, 39);
    private static final List<Integer> FIVE_COLUMN_SHARES = List.of(28, 18, 18, 18, 18);
    private static final int CASES_IN_A_ROW = 2;

    public byte[] draw(Clock clock) {
        try (PdfDocument paper = PdfDocument.begin(
                new PdfMetadata(report.title(text), text.language().locale(), clock.millis(), report.brand()), clock)) {
            paper.title(report.brand(), report.title(text));
            year(paper);
            paper.heading(text.month(report.month()));
            paper.paragraph(report.summary(text));
            paper.paragraph(report.diversionSummary(text));
            paper.note(report.legend(text));
            table(paper, "markets", List.of("market", "checks", "items", "rate"), report.markets(), this::scans);
            table(paper, "products", List.of("product", "checks", "items", "rate"), report.products(), this::scans);
            table(
                    paper,
                    "partners",
                    List.of("partner", "shipped", "returned", "sold", "new-cases"),
                    report.partners(),
                    this::trade);
            cases(paper);
            paper.note(text.say("monthly.method"));
            channels(paper);
            return paper.finish(
                    MinuteFormat.of(clock.millis(), report.zone()),
                    (page, pages) -> text.say("paper.page", page, pages));
        }
    }

    private void year(PdfDocument paper) {
        BusinessSummary year = report.year();
        paper.note(text.say("summary.period-until", text.month(report.month())));
        paper.keyFigures(year.keyFigures(text).stream()
                .map(figure -> new PdfKeyFigures.Figure(figure.title(), figure.figure(), figure.detail()))
                .toList());
        if (!year.caveat(text).isEmpty()) {
            paper.note(year.caveat(text));
        }
        paper.heading(year.chartTitle(text));
        paper.chart(new PdfBarChart(
                year.monthNames(text),
                year.series(text).stream()
                        .map(series -> new PdfBarChart.Series(series.title(), series.amounts()))
                        .toList(),
                text.language().locale()));
        dealers(paper, "summary.best", year.best());
        dealers(paper, "summary.worst", year.worst());
    }

    private void dealers(PdfDocument paper, String title, List<BusinessSummary.Dealer> dealers) {
        if (dealers.isEmpty()) {
            return;
        }
        NumberFormat number = NumberFormat.getIntegerInstance(text.language().locale());
        paper.heading(text.say(title));
        paper.tableOfLines(
                FIVE_COLUMN_SHARES,
                Stream.of(
                                "monthly.partner",
                                "measure.net-shipped",
                                "stage.sold",
                                "measure.sold-rate",
                                "measure.diverted")
                        .map(text::say)
                        .toList(),
                dealers.stream()
                        .map(dealer -> List.of(
                                dealer.name(),
                                number.format(dealer.measures().netShipped()),
                                number.format(dealer.measures().sold()),
                                dealer.measures().soldRate().written(text),
                                number.format(dealer.measures().diverted())))
                        .toList());
    }

    /** Lists without a line are left out. */
    private void channels(PdfDocument paper) {
        MonthlyReport.Channels channels = report.channels();
        if (!channels.diversions().isEmpty()) {
            heading(paper, "diversions", channels.diversions().size());
            paper.tableOfLines(
                    DIVERSION_COLUMN_SHARES,
                    header(List.of("partner", "outside", "destination")),
                    channels.diversions().stream()
                            .limit(LINES_MAX)
                            .map(this::diversion)
                            .toList());
        }
        if (!channels.regions().isEmpty()) {
            places(paper, "regions", "region", channels.regions());
        }
        if (!channels.cities().isEmpty()) {
            places(paper, "cities", "city", channels.cities());
        }
    }

    /** The column of opened items is left out for a brand that has none. */
    private void places(PdfDocument paper, String title, String name, List<Line<PlaceScans>> lines) {
        if (lines.stream().allMatch(line -> line.now().opened() + line.before().opened() == 0)) {
            table(paper, title, List.of(name, "checks", "items", "from-outside"), lines, this::place);
        } else {
            heading(paper, title, lines.size());
            paper.tableOfLines(
                    FIVE_COLUMN_SHARES,
                    header(List.of(name, "checks", "items", "from-outside", "opened")),
                    lines.stream()
                            .limit(LINES_MAX)
                            .map(line -> Stream.concat(place(line).stream(), Stream.of(both(line, PlaceScans::opened)))
                                    .toList())
                            .toList());
        }
    }

    private List<String> diversion(Line<Diversion> line) {
        return List.of(
                line.name(),
                both(line, Diversion::outside),
                line.now().destinations().stream().findFirst().orElse("–"));
    }

    private List<String> place(Line<PlaceScans> line) {
        return List.of(
                line.name(),
                both(line, PlaceScans::checks),
                both(line, PlaceScans::items),
                both(line, PlaceScans::outside));
    }

    private void heading(PdfDocument paper, String title, int lines) {
        String heading = text.say("monthly." + title);
        paper.heading(lines > LINES_MAX ? text.say("monthly.first-of", heading, LINES_MAX, lines) : heading);
    }

    private <T> void table(
            PdfDocument paper,
            String title,
            List<String> columns,
            List<Line<T>> lines,
            Function<Line<T>, List<String>> cells) {
        heading(paper, title, lines.size());
        if (lines.isEmpty()) {
            paper.note(text.say("monthly.nothing"));
        } else {
            paper.tableOfLines(
                    columns.size() == COLUMN_SHARES.size() ? COLUMN_SHARES : FIVE_COLUMN_SHARES,
                    header(columns),
                    lines.stream().limit(LINES_MAX).map(cells).toList());
        }
    }

    private List<String> scans(Line<Scans> line) {
        return List.of(
                line.name(),
                both(line, Scans::checks),
                both(line, Scans::items),
                text.say(
                        "monthly.both",
                        line.now().rate().written(text),
                        line.before().rate().written(text)));
    }

    private List<String> trade(Line<PartnerTrade> line) {
        return List.of(
                line.name(),
                both(line, trade -> trade.measures().shipped()),
                both(line, trade -> trade.measures().returned()),
                both(line, trade -> trade.measures().sold()),
                both(line, PartnerTrade::cases));
    }

    private void cases(PdfDocument paper) {
        List<List<String>> rows = new ArrayList<>();
        for (int first = 0; first < report.cases().size(); first += CASES_IN_A_ROW) {
            rows.add(report.cases().stream()
                    .skip(first)
                    .limit(CASES_IN_A_ROW)
                    .flatMap(line -> Stream.of(line.name(), both(line, Long::longValue)))
                    .toList());
        }
        paper.heading(text.say("monthly.cases"));
        paper.table(List.of(34, 16, 34, 16), header(List.of("outcome", "count", "outcome", "count")), rows);
    }

    private List<String> header(List<String> columns) {
        return columns.stream().map(column -> text.say("monthly." + column)).toList();
    }

    private <T> String both(Line<T> line, ToLongFunction<T> figure) {
        return text.say("monthly.both", figure.applyAsLong(line.now()), figure.applyAsLong(line.before()));
    }
}
