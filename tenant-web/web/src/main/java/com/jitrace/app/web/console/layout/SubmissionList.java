package com.jitrace.app.web.console.layout;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxMessage;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists what this organisation sent to the chain, with its state. */
@Named
@RequestScoped
public class SubmissionList {
    private static final int NEWEST = 12;

    private final Outbox outbox;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<Row> rows;

    @Inject
    SubmissionList(Outbox outbox, CurrentUser user, ConsolePageContext consolePageContext) {
        this.outbox = outbox;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    /**
     * One submission.
     *
     * @param state waiting, final or refused
     * @param advice what to do about a refusal or a missing signature
     */
    public record Row(long id, String what, String state, String stateName, String advice, long at) {}

    public List<Row> newest() {
        if (rows == null) {
            rows = outbox.newest(user.required().organisation(), NEWEST).stream()
                    .map(this::row)
                    .toList();
        }
        return rows;
    }

    /** Whether one of the newest was refused, so that its advice must be in sight. */
    public boolean hasRefusal() {
        return newest().stream().anyMatch(row -> row.state().equals("refused"));
    }

    public Row of(long id) {
        return newest().stream()
                .filter(row -> row.id() == id)
                .findFirst()
                .or(() -> outbox.find(user.required().organisation(), id).map(this::row))
                .orElseGet(() -> new Row(id, "", "waiting", consolePageContext.say("state.waiting"), "", 0));
    }

    private Row row(OutboxMessage row) {
        String state = switch (row.state()) {
            case WAITING, HELD, SUBMITTED -> "waiting";
            case FINAL -> "final";
            case REFUSED -> "refused";
        };
        return new Row(
                row.id(),
                consolePageContext.say("subject." + row.subject()),
                state,
                consolePageContext.say("state." + state),
                row.advice(consolePageContext.text()),
                row.createdAt());
    }
}
