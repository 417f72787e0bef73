package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The messages of one webhook and their attempts, in the caller's transaction. */
record WebhookMessageRepository(Session session, String webhook) {
    static final String TEST = "webhook.test";

    private static final int ATTEMPTS_SHOWN_MAX = 20;

    /** @param attempts that have failed since it was queued */
    record Outgoing(String id, String body, Map<String, String> headers, int attempts) {}

    void add(List<NewMessage> messages, long now) {
        Sql.insert(
                session,
                "INSERT INTO webhook_message (id, webhook_id, type, headers, body, due_at, created_at)",
                messages.stream()
                        .map(one -> List.of(
                                one.id(webhook), webhook, one.type(), written(one.headers()), one.body(), now, now))
                        .toList(),
                " ON DUPLICATE KEY UPDATE id = id");
    }

    private static String written(Map<String, String> headers) {
        return headers.entrySet().stream()
                .map(header -> header.getKey() + ":" + header.getValue())
                .collect(Collectors.joining("\n"));
    }

    private static Map<String, String> headers(String written) {
        return written.lines()
                .map(line -> line.split(":", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    /** The next ones to send. */
    List<Outgoing> due(long now, int rowsMax) {
        return Sql.of(
                        "SELECT id, body, headers, attempts FROM webhook_message WHERE webhook_id = ? AND state = 'PENDING' AND due_at <= ? ORDER BY due_at, number LIMIT ?",
                        webhook,
                        now,
                        rowsMax)
                .list(
                        session,
                        row -> new Outgoing(
                                row.getString("id"),
                                row.getString("body"),
                                headers(row.getString("headers")),
                                row.getInt("attempts")));
    }

    void tried(String id, WebhookAttempt attempt, LoggedMessage.State state, long dueAt) {
        Sql.of(
                        "UPDATE webhook_message SET state = ?, due_at = ?, attempts = attempts + 1 WHERE id = ?",
                        state.name(),
                        dueAt,
                        id)
                .execute(session);
        Sql.of(
                        "INSERT INTO webhook_attempt (message_number, tried_at, millis, status, failure, answer) SELECT number, ? FROM webhook_message WHERE id = ?",
                        List.of(attempt.at(), attempt.millis(), attempt.status(), attempt.failure(), attempt.answer()),
                        id)
                .execute(session);
    }

    /** Queues the messages that meet the condition again, and returns their number. */
    long requeue(Sql condition, long now) {
        Sql chosen = Sql.of("webhook_id = ? AND type <> ? AND (?)", webhook, TEST, condition);
        long count =
                Sql.of("SELECT COUNT(*) FROM webhook_message WHERE ?", chosen).number(session);
        Sql.of("UPDATE webhook_message SET state = 'PENDING', attempts = 0, due_at = ? WHERE ?", now, chosen)
                .execute(session);
        return count;
    }

    long count(LoggedMessage.State state) {
        return Sql.of(
                        "SELECT COUNT(*) FROM webhook_message WHERE webhook_id = ? AND state = ? AND type <> ?",
                        webhook,
                        state.name(),
                        TEST)
                .number(session);
    }

    /** Newest first. */
    List<LoggedMessage> log(List<LoggedMessage.State> states, int offset, int rowsMax) {
        return logged(Sql.of("? ORDER BY number DESC LIMIT ? OFFSET ?", inStates(states), rowsMax, offset));
    }

    private Sql inStates(List<LoggedMessage.State> states) {
        return Sql.of(
                "webhook_id = ? AND state IN (?)",
                webhook,
                states.stream().map(Enum::name).toList());
    }

    ListRows<String> numbers(List<LoggedMessage.State> states, ListQuery query) {
        SqlList list = new SqlList(
                        "number",
                        Sql.of(
                                "webhook_message WHERE ? AND ?",
                                inStates(states),
                                SqlList.containing(query.text(), "type, id")),
                        "number DESC")
                .sortable("what", "type")
                .sortable("state", "state")
                .sortable("when", "number");
        return list.keys(session, query);
    }

    List<LoggedMessage> logged(Sql conditionAndOrder) {
        return Sql.of(
                        "SELECT number, id, type, state, created_at, due_at FROM webhook_message WHERE ?",
                        conditionAndOrder)
                .list(
                        session,
                        row -> new LoggedMessage(
                                row.getString("id"),
                                row.getString("type"),
                                LoggedMessage.State.valueOf(row.getString("state")),
                                row.getLong("created_at"),
                                row.getLong("due_at"),
                                attempts(row.getLong("number"))));
    }

    private List<WebhookAttempt> attempts(long message) {
        return Sql.of(
                        "SELECT tried_at, millis, status, failure, answer FROM webhook_attempt WHERE message_number = ? ORDER BY id DESC LIMIT ?",
                        message,
                        ATTEMPTS_SHOWN_MAX)
                .list(
                        session,
                        row -> new WebhookAttempt(
                                row.getLong("tried_at"),
                                row.getLong("millis"),
                                row.getInt("status"),
                                row.getString("failure"),
                                row.getString("answer")));
    }

    /** Holds what each {@link WebhookMessageRepository} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final Session session;

        @Inject
        Factory(Session session) {
            this.session = session;
        }

        WebhookMessageRepository create(String webhook) {
            return new WebhookMessageRepository(session, webhook);
        }
    }
}
