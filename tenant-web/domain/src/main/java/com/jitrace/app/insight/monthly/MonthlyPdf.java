package com.jitrace.app.insight.monthly;

import com.jitrace.app.insight.monthly.MonthlyReport.Line;
import com.jitrace.app.insight.monthly.MonthlyReport.PartnerTrade;
import com.jitrace.app.insight.monthly.MonthlyReport.Scans;
import com.jitrace.app.pdf.About;
import com.jitrace.app.pdf.Paper;
import com.jitrace.app.text.Minute;
import com.jitrace.app.text.Texts;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Draws a monthly report on one page. */
public record MonthlyPdf(MonthlyReport report, Texts text) {
    static final int LINES_MAX = 5;
    private static final List<Integer> COLUMN_SHARES = List.of(40, 21, 21, 18);
    private static final int CASES_IN_A_ROW = 2;

    public byte[] draw(Clock clock) {
        try (Paper paper = Paper.begin(
                new About(report.title(text), text.language().locale(), clock.millis(), report.brand()), clock)) {
            paper.title(report.brand(), report.title(text));
            paper.paragraph(report.summary(text));
            paper.note(report.legend(text));
            table(paper, "markets", List.of("market", "checks", "items", "rate"), report.markets(), this::scans);
            table(paper, "products", List.of("product", "checks", "items", "rate"), report.products(), this::scans);
            table(
                    paper,
                    "partners",
                    List.of("partner", "shipped", "sold", "new-cases"),
                    report.partners(),
                    this::trade);
            cases(paper);
            paper.note(text.say("monthly.method"));
            return paper.finish(
                    Minute.of(clock.millis(), report.zone()), (page, pages) -> text.say("paper.page", page, pages));
        }
    }

    private <T> void table(
            Paper paper,
            String title,
            List<String> columns,
            List<Line<T>> lines,
            Function<Line<T>, List<String>> cells) {
        String heading = text.say("monthly." + title);
        paper.heading(
                lines.size() > LINES_MAX ? text.say("monthly.first-of", heading, LINES_MAX, lines.size()) : heading);
        if (lines.isEmpty()) {
            paper.note(text.say("monthly.nothing"));
        } else {
            paper.tableOfLines(
                    COLUMN_SHARES,
                    header(columns),
                    lines.stream().limit(LINES_MAX).map(cells).toList());
        }
    }

    private List<String> scans(Line<Scans> line) {
        return List.of(
                line.name(),
                both(line, Scans::checks),
                both(line, Scans::items),
                text.say("monthly.both", line.now().rate(text), line.before().rate(text)));
    }

    private List<String> trade(Line<PartnerTrade> line) {
        return List.of(
                line.name(),
                both(line, PartnerTrade::shipped),
                both(line, PartnerTrade::sold),
                both(line, PartnerTrade::cases));
    }

    private void cases(Paper paper) {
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
