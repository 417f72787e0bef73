package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLogService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The organisation's security log, with a search and the check of its hashes. */
@Named
@RequestScoped
public class SecurityLogPage {

    private final SecurityLogService securityLogService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    SecurityLogPage(
            SecurityLogService securityLogService, PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.securityLogService = securityLogService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public record Choice(String value, String label) {}

    public List<Choice> kinds() {
        return Stream.of(SecurityEvent.Kind.values())
                .map(kind -> new Choice(kind.name(), consolePageContext.say("security." + kind)))
                .toList();
    }

    public DatabasePagedListSource<SecurityEvent> lines() {
        return query -> securityLogService.page(pageAddress.text("state"), query);
    }

    public @Nullable String check() {
        SecurityLogService.Check check = securityLogService.check();
        return check.whole()
                ? consolePageContext.go("security", "security.whole", check.entries())
                : consolePageContext.refuse(consolePageContext.say("security.broken", check.entries()));
    }
}
