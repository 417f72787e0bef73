package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLogService;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.list.RowSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The organisation's security log, with a search and the check of its hashes. */
@Named
@RequestScoped
public class SecurityPage {

    private final SecurityLogService securityLogService;
    private final PageAddress pageAddress;
    private final Shell shell;

    @Inject
    SecurityPage(SecurityLogService securityLogService, PageAddress pageAddress, Shell shell) {
        this.securityLogService = securityLogService;
        this.pageAddress = pageAddress;
        this.shell = shell;
    }

    public record Choice(String value, String label) {}

    public List<Choice> kinds() {
        return Stream.of(SecurityEvent.Kind.values())
                .map(kind -> new Choice(kind.name(), shell.say("security." + kind)))
                .toList();
    }

    public RowSource<SecurityEvent> lines() {
        return query -> securityLogService.page(pageAddress.text("state"), query);
    }

    public @Nullable String check() {
        SecurityLogService.Check check = securityLogService.check();
        return check.whole()
                ? shell.go("security", "security.whole", check.entries())
                : shell.refuse(shell.say("security.broken", check.entries()));
    }
}
