package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.ReadingSecurityLog;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.web.console.layout.Here;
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

    private final ReadingSecurityLog log;
    private final Here here;
    private final Shell shell;

    @Inject
    SecurityPage(ReadingSecurityLog log, Here here, Shell shell) {
        this.log = log;
        this.here = here;
        this.shell = shell;
    }

    public record Choice(String value, String label) {}

    public List<Choice> kinds() {
        return Stream.of(SecurityEvent.Kind.values())
                .map(kind -> new Choice(kind.name(), shell.say("security." + kind)))
                .toList();
    }

    public RowSource<SecurityEvent> lines() {
        return query -> log.page(here.text("state"), query);
    }

    public @Nullable String check() {
        ReadingSecurityLog.Check check = log.check();
        return check.whole()
                ? shell.go("security", "security.whole", check.entries())
                : shell.refuse(shell.say("security.broken", check.entries()));
    }
}
