package com.jitrace.app.web.console.industry;

import com.jitrace.app.extension.PackSettingsService;
import com.jitrace.app.insight.industry.PackReport;
import com.jitrace.app.insight.industry.PackReportService;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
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
    private final Shell shell;
    private final Clock clock;

    @Inject
    PackReportBean(
            PackSettingsService packSettingsService, PackReportService packReportService, Shell shell, Clock clock) {
        this.packSettingsService = packSettingsService;
        this.packReportService = packReportService;
        this.shell = shell;
        this.clock = clock;
    }

    @PostConstruct
    void begin() {
        LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
        from = today.minusMonths(1).toString();
        to = today.toString();
    }

    public List<PackReport> reports(String pack) {
        return PackReport.all(packSettingsService.own()).stream()
                .filter(report -> report.pack().id().equals(pack))
                .toList();
    }

    public String title() {
        return PackReport.find(packSettingsService.own(), shell.parameter("id"))
                .map(report -> report.title(shell.text().language()))
                .orElseGet(() -> shell.say("packs.reports"));
    }

    public @Nullable String order() {
        return switch (packReportService.order(
                shell.parameter("id"), from, to, shell.text().language())) {
            case PackReportService.Started started -> shell.go("jobs", "packs.report-started");
            case PackReportService.NotStarted not ->
                shell.refuseAt(not.fault().field(), not.fault().in(shell.text()));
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
