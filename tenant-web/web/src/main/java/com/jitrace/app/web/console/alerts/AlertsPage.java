package com.jitrace.app.web.console.alerts;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFilter;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertQueries;
import com.jitrace.app.channel.alert.AlertWording;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.web.console.insight.FilterOption;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import com.jitrace.app.web.security.WebSettings;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The brand's alerts: the list with its filters, the first ones for the overview, and their number for the menu. */
@Named
@RequestScoped
public class AlertsPage {
    private static final int ON_OVERVIEW_MAX = 5;

    /** @param assignee the name of who works on it, or "" */
    public record AlertLine(Alert alert, AlertWording words, String assignee) {
        /** The style of its strength. */
        public String look() {
            return switch (alert.finding().strength()) {
                case STRONG -> "bad";
                case MEDIUM -> "wait";
                case WEAK -> "";
            };
        }

        public String icon() {
            return switch (alert.finding().kind()) {
                case TAG,
                        PART_TWICE,
                        COPY,
                        CHECKS_AFTER_SALE,
                        REFILL,
                        FAR_REGISTRATION,
                        FAR_CHECK_REGISTRATION,
                        UNRELEASED_REGISTRATION -> "twin";
                case DIVERSION,
                        SALES_ABROAD,
                        SOLD_OUTSIDE_TERRITORY,
                        REFUSED_ATTEMPT,
                        FOREIGN_RETURN,
                        HELD_GOODS_SOLD,
                        STOPPED_GOODS_SOLD,
                        ENDED_PARTNER -> "turn";
                case NOT_ARRIVED,
                        IMPLAUSIBLE_WAY,
                        LATE_SHIPMENT,
                        UNSHIPPED_GOODS_CHECKED,
                        MISSING_GOODS_CHECKED,
                        LOST_GOODS_CHECKED,
                        LOST_GOODS_RECORDED -> "truck";
                case UNRELEASED_GOODS_CHECKED, CANCELLED_GOODS_CHECKED -> "code";
                case CONSUMER_REPORT, PARTNER_REPORT -> "say";
                case TEST_PURCHASE, SHOP_VISIT -> "find";
            };
        }
    }

    private final AlertQueries alertQueries;
    private final AccountService accountService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final Map<String, String> assignees = new HashMap<>();
    private @Nullable List<AlertLine> first;
    private AlertQueries.@Nullable OpenAlerts open;
    private final WebSettings settings;

    @Inject
    AlertsPage(
            AlertQueries alertQueries,
            AccountService accountService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            WebSettings settings) {
        this.settings = settings;
        this.alertQueries = alertQueries;
        this.accountService = accountService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public DatabasePagedListSource<AlertLine> rows() {
        return query -> alertQueries.page(filter(), query).map(this::line);
    }

    AlertFilter filter() {
        return new AlertFilter(
                !isDecided(),
                Stream.of(AlertKind.values())
                        .filter(kind -> kind.name().equals(pageAddress.text("kind")))
                        .findFirst(),
                pageAddress.text("partner"),
                pageAddress.choice("with", AlertFilter.Assignee.ANYONE),
                pageAddress.text("q"),
                isDecided() ? AlertFilter.Order.NEWEST : AlertFilter.Order.STRONGEST);
    }

    /** Whether the installation has no way to guess where a check comes from. */
    public boolean isWithoutPlaces() {
        return settings.regions().isEmpty();
    }

    public boolean isDecided() {
        return pageAddress.text("state").equals("decided");
    }

    /** The strongest open alerts. */
    public List<AlertLine> first() {
        if (first == null) {
            first = alertQueries.strongestOpen(ON_OVERVIEW_MAX).stream()
                    .map(this::line)
                    .toList();
        }
        return first;
    }

    public AlertQueries.OpenAlerts open() {
        if (open == null) {
            open = alertQueries.readOpenCount();
        }
        return open;
    }

    private AlertLine line(Alert alert) {
        String assignee = alert.assignee().isEmpty()
                ? ""
                : assignees.computeIfAbsent(
                        alert.assignee(),
                        id -> accountService
                                .byId(id)
                                .map(SignedInUser::displayName)
                                .orElse(""));
        return new AlertLine(alert, new AlertWording(alert, consolePageContext.text()), assignee);
    }

    public List<FilterOption> states() {
        return List.of(new FilterOption("decided", consolePageContext.say("alerts.decided")));
    }

    public List<FilterOption> kinds() {
        return Stream.of(AlertKind.values())
                .map(kind -> new FilterOption(kind.name(), consolePageContext.say("alert." + kind + ".title")))
                .toList();
    }

    public List<FilterOption> partners() {
        return alertQueries.partners().stream()
                .map(partner -> new FilterOption(partner.party().value(), partner.name()))
                .toList();
    }

    public List<FilterOption> assigneeOptions() {
        return List.of(
                new FilterOption("me", consolePageContext.say("alerts.me")),
                new FilterOption("nobody", consolePageContext.say("alerts.nobody")));
    }
}
