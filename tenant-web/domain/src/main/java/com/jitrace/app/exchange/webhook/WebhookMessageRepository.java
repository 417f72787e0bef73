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

/** The messages of webhooks and their attempts, in the open database. */
@Dependent
class WebhookMessageRepository {
    static final String TEST = "webhook.test";

    private static final int ATTEMPTS_SHOWN_MAX = 20;

    /**
     * @param attempts that have failed since it was queued
     * @param failure of the last of those, or ""
     */
    record Outgoing(String id, String body, Map<String, String> headers, int attempts, String failure) {}

    private final Session session;

    @Inject
    WebhookMessageRepository(Session session) {
        this.session = session;
    }

    void add(String webhook, List<NewWebhookMessage> messages, long now) {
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
    List<Outgoing> due(String webhook, long now, int rowsMax) {
        return Sql.of(
                        "SELECT id, body, headers, attempts, COALESCE((SELECT failure FROM webhook_attempt a WHERE a.message_number = m.number AND m.attempts > 0 ORDER BY a.id DESC LIMIT 1), '') AS failure"
                                + " FROM webhook_message m WHERE webhook_id = ? AND state = 'PENDING' AND due_at <= ? ORDER BY due_at, number LIMIT ?",
                        webhook,
                        now,
                        rowsMax)
                .list(
                        session,
                        row -> new Outgoing(
                                row.getString("id"),
                                row.getString("body"),
                                headers(row.getString("headers")),
                                row.getInt("attempts"),
                                row.getString("failure")));
    }

    void tried(String id, WebhookAttempt attempt, WebhookLogEntry.State state, long dueAt) {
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

    /** Queues a message again. Like the next three, it leaves tests out and returns the number of queued messages. */
    long requeueOne(String webhook, String message, long now) {
        return requeue(webhook, Sql.of("id = ?", Sql.ascii(message)), now);
    }

    long requeueCreatedBetween(String webhook, long from, long until, long now) {
        return requeue(webhook, Sql.of("created_at BETWEEN ? AND ?", from, until), now);
    }

    long requeueUndelivered(String webhook, long now) {
        return requeue(webhook, Sql.of("state IN ('PENDING', 'FAILED')"), now);
    }

    long requeuePending(String webhook, long now) {
        return requeue(webhook, Sql.of("state = 'PENDING'"), now);
    }

    private long requeue(String webhook, Sql condition, long now) {
        Sql chosen = Sql.of("webhook_id = ? AND type <> ? AND (?)", webhook, TEST, condition);
        long count =
                Sql.of("SELECT COUNT(*) FROM webhook_message WHERE ?", chosen).number(session);
        Sql.of("UPDATE webhook_message SET state = 'PENDING', attempts = 0, due_at = ? WHERE ?", now, chosen)
                .execute(session);
        return count;
    }

    long count(String webhook, WebhookLogEntry.State state) {
        return Sql.of(
                        "SELECT COUNT(*) FROM webhook_message WHERE webhook_id = ? AND state = ? AND type <> ?",
                        webhook,
                        state.name(),
                        TEST)
                .number(session);
    }

    List<WebhookLogEntry> findInOrder(List<String> numbers) {
        return logged(SqlList.inOrder("number", numbers));
    }

    private static Sql inStates(String webhook, List<WebhookLogEntry.State> states) {
        return Sql.of(
                "webhook_id = ? AND state IN (?)",
                Sql.ascii(webhook),
                states.stream().map(Enum::name).toList());
    }

    ListRows<String> numbers(String webhook, List<WebhookLogEntry.State> states, ListQuery query) {
        SqlList list = new SqlList(
                        "number",
                        Sql.of(
                                "webhook_message WHERE ? AND ?",
                                inStates(webhook, states),
                                SqlList.containing(query.text(), "type, id")),
                        "number DESC")
                .sortable("what", "type")
                .sortable("state", "state")
                .sortable("when", "number");
        return list.keys(session, query);
    }

    private List<WebhookLogEntry> logged(Sql conditionAndOrder) {
        return Sql.of(
                        "SELECT number, id, type, state, created_at, due_at FROM webhook_message WHERE ?",
                        conditionAndOrder)
                .list(
                        session,
                        row -> new WebhookLogEntry(
                                row.getString("id"),
                                row.getString("type"),
                                WebhookLogEntry.State.valueOf(row.getString("state")),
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
}
