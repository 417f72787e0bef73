package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.customer.CustomerAccountService;
import com.jitrace.app.governance.customer.MonthlyUsage;
import com.jitrace.app.governance.customer.UsageFileService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A month's usage: a brand reads its own, and an operator orders the file of all brands. */
@Named
@RequestScoped
public class UsageBean {
    private static final int MONTHS_OFFERED = 25;

    private @Nullable MonthlyUsage own;
    private String month = "";
    private final CustomerAccountService customerAccountService;
    private final UsageFileService usageFileService;
    private final Clock clock;
    private final ConsolePageContext consolePageContext;

    @Inject
    UsageBean(
            CustomerAccountService customerAccountService,
            UsageFileService usageFileService,
            Clock clock,
            ConsolePageContext consolePageContext) {
        this.customerAccountService = customerAccountService;
        this.usageFileService = usageFileService;
        this.clock = clock;
        this.consolePageContext = consolePageContext;
    }

    /** The present one first. */
    public List<String> months() {
        return IntStream.range(0, MONTHS_OFFERED)
                .mapToObj(back -> YearMonth.now(clock).minusMonths(back).toString())
                .toList();
    }

    public MonthlyUsage own() {
        if (own == null || !own.month().equals(chosen().toString())) {
            own = customerAccountService.ownUsage(chosen());
        }
        return own;
    }

    public String megabytes() {
        return consolePageContext.number(Math.ceilDiv(own().storedBytes(), 1L << 20));
    }

    public String order() {
        usageFileService.order(chosen());
        return consolePageContext.go("jobs", "usage.ordered");
    }

    private YearMonth chosen() {
        return MonthlyUsage.readMonth(month).orElseGet(() -> YearMonth.now(clock));
    }

    public String getMonth() {
        return month;
    }

    public void setMonth(@Nullable String month) {
        this.month = month == null ? "" : month.strip();
    }
}
