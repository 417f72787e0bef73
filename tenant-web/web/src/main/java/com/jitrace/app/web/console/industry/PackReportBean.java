package com.jitrace.app.web.console.industry;

import com.jitrace.app.extension.PackSettingsService;
import com.jitrace.app.insight.industry.IndustryPackReport;
import com.jitrace.app.insight.industry.PackReportService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Orders a report of an industry pack. */
@Named
@RequestScoped
public class PackReportBean {
    private String from = "";
    private String to = "";

    private final PackSettingsService packSettingsService;
    private final PackReportService packReportService;
    private final ConsolePageContext consolePageContext;
    private final Clock clock;

    @Inject
    PackReportBean(
            PackSettingsService packSettingsService,
            PackReportService packReportService,
            ConsolePageContext consolePageContext,
            Clock clock) {
        this.packSettingsService = packSettingsService;
        this.packReportService = packReportService;
        this.consolePageContext = consolePageContext;
        this.clock = clock;
    }

    @PostConstruct
    void begin() {
        LocalDate today = LocalDate.ofInstant(clock.instant(), consolePageContext.zone());
        from = today.minusMonths(1).toString();
        to = today.toString();
    }

    public List<IndustryPackReport> reports(String pack) {
        return IndustryPackReport.all(packSettingsService.own()).stream()
                .filter(report -> report.pack().id().equals(pack))
                .toList();
    }

    public String title() {
        return IndustryPackReport.find(packSettingsService.own(), consolePageContext.parameter("id"))
                .map(report -> report.title(consolePageContext.text().language()))
                .orElseGet(() -> consolePageContext.say("packs.reports"));
    }

    public @Nullable String order() {
        return switch (packReportService.order(
                consolePageContext.parameter("id"),
                from,
                to,
                consolePageContext.text().language())) {
            case PackReportService.Started started -> consolePageContext.go("jobs", "packs.report-started");
            case PackReportService.NotStarted not ->
                consolePageContext.refuseAt(not.fault().field(), not.fault().in(consolePageContext.text()));
        };
    }

    public String getFrom() {
        return from;
    }

    public void setFrom(@Nullable String from) {
        this.from = from == null ? "" : from;
    }

    public String getTo() {
        return to;
    }

    public void setTo(@Nullable String to) {
        this.to = to == null ? "" : to;
    }
}
