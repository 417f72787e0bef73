package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.background.Backoff;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The queue of messages, in the caller's transaction on a brand's database. */
@Dependent
class OwnerMessageRepository {
    static final Duration TRIED_FOR = Duration.ofDays(14);

    /** Letters enter the installation's mail queue at this pace, so that a password link does not wait behind a whole recall. */
    static final int LETTERS_A_MINUTE = 1_200;

    private static final int ROUND_ROWS_MAX = 500;
    private static final int LETTERS_AT_ONCE = 200;
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(15), Duration.ofHours(1));

    enum State {
        WAITING,
        PUSHED,
        MAILED,
        FAILED
    }

    record Target(long contact, ItemReference item, String recipient, OwnerContact.Medium medium) {}

    private record Row(long id, OwnerMessageTopic topic, long contact) {}

    private final OwnerContactRepository ownerContactRepository;
    private final Session session;

    @Inject
    OwnerMessageRepository(OwnerContactRepository ownerContactRepository, Session session) {
        this.ownerContactRepository = ownerContactRepository;
        this.session = session;
    }

    /** Leaves out those that have this topic already. */
    void add(OwnerMessageTopic topic, List<Target> audience, long now) {
        Map<String, Integer> letters = new HashMap<>();
        List<List<Object>> rows = new ArrayList<>();
        for (Target target : audience) {
            int place = target.medium() == OwnerContact.Medium.MAIL
                    ? letters.computeIfAbsent(target.recipient(), first -> letters.size())
                    : 0;
            long delay = Duration.ofMinutes(place - place % LETTERS_AT_ONCE).toMillis() / LETTERS_A_MINUTE;
            rows.add(List.of(
                    topic.kind().name(),
                    topic.name(),
                    target.contact(),
                    target.item().batch(),
                    target.item().index(),
                    now,
                    now + delay));
        }
        Sql.insert(
                session,
                "INSERT INTO owner_message (kind, topic, contact_id, ref, item_index, created_at, due_at)",
                rows,
                " ON DUPLICATE KEY UPDATE id = id");
    }

    long firstDueAt() {
        return Sql.of("SELECT COALESCE(MIN(due_at), ?) FROM owner_message WHERE state = 'WAITING'", ScheduledTask.NEVER)
                .number(session);
    }

    /** Takes some due messages away from other web nodes for a while, and ends those that their owner no longer wants. */
    List<DueOwnerMessage> take(long now) {
        Set<Row> rows = new LinkedHashSet<>(due(now, Sql.of("ORDER BY due_at LIMIT ?", ROUND_ROWS_MAX)));
        if (rows.isEmpty()) {
            return List.of();
        }
        List<String> recipients = Sql.of(
                        "SELECT recipient FROM owner_contact WHERE id IN (?)",
                        rows.stream().map(Row::contact).toList())
                .texts(session);
        Map<Long, OwnerContact> contacts = ownerContactRepository.ofRecipients(recipients).stream()
                .collect(Collectors.toMap(OwnerContact::id, contact -> contact));
        rows.addAll(due(now, Sql.of("AND contact_id IN (?)", contacts.keySet())));
        change(rows.stream().map(Row::id).toList(), Sql.of("due_at = ?", WorkKind.OWNER_MESSAGES.leaseEnd(now)));

        Map<List<Object>, DueOwnerMessage> messages = new LinkedHashMap<>();
        List<Long> unwanted = new ArrayList<>();
        for (Row row : rows) {
            OwnerContact contact = contacts.get(row.contact());
            if (contact == null || (row.topic().kind() == OwnerMessageTopic.Kind.NEWS && !contact.news())) {
                unwanted.add(row.id());
            } else {
                DueOwnerMessage message = messages.computeIfAbsent(
                        List.of(row.topic(), contact.recipient()),
                        first -> new DueOwnerMessage(row.topic(), new ArrayList<>(), new ArrayList<>()));
                message.rows().add(row.id());
                message.contacts().add(contact);
            }
        }
        change(unwanted, Sql.of("state = 'FAILED'"));
        return List.copyOf(messages.values());
    }

    private List<Row> due(long now, Sql rest) {
        return Sql.of(
                        "SELECT id, kind, topic, contact_id FROM owner_message WHERE state = 'WAITING' AND due_at <= ? ? FOR UPDATE",
                        now,
                        rest)
                .list(
                        session,
                        row -> new Row(
                                row.getLong("id"),
                                new OwnerMessageTopic(
                                        OwnerMessageTopic.Kind.valueOf(row.getString("kind")), row.getString("topic")),
                                row.getLong("contact_id")));
    }

    void end(List<DueOwnerMessage> messages, State state) {
        change(rowsOf(messages), Sql.of("state = ?", state.name()));
    }

    /** A message pauses for as long as it has waited, so the pauses double. */
    void tryLater(List<DueOwnerMessage> messages, long now) {
        change(
                rowsOf(messages),
                Sql.of(
                        "due_at = ? + LEAST(?, GREATEST(?, ? - created_at)), state = IF(created_at < ?, 'FAILED', state)",
                        now,
                        BACKOFF.longest().toMillis(),
                        BACKOFF.shortest().toMillis(),
                        now,
                        now - TRIED_FOR.toMillis()));
    }

    private static List<Long> rowsOf(List<DueOwnerMessage> messages) {
        return messages.stream().flatMap(message -> message.rows().stream()).toList();
    }

    private void change(List<Long> ids, Sql assignments) {
        if (!ids.isEmpty()) {
            Sql.of("UPDATE owner_message SET ? WHERE id IN (?)", assignments, ids)
                    .execute(session);
        }
    }
}
