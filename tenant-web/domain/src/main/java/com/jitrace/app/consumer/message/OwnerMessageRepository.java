package com.jitrace.app.consumer.message;

import com.jitrace.app.organisation.background.Backoff;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.mail.MailLane;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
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

    /** The lane of push messages. */
    private static final String NO_LANE = "";

    private static final int ROUND_ROWS_MAX = 500;
    private static final Backoff LETTER_CHECKS = Backoff.doubling(Duration.ofSeconds(10), Duration.ofMinutes(2));
    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(15), Duration.ofHours(1));

    enum State {
        WAITING,
        /** Its letter is in the mail queue. */
        QUEUED,
        PUSHED,
        /** The mail server has accepted its letter. */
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
        List<List<Object>> rows = audience.stream()
                .map(target -> List.<Object>of(
                        topic.kind().name(),
                        topic.name(),
                        target.contact(),
                        target.item().batch(),
                        target.item().index(),
                        target.medium() == OwnerContact.Medium.MAIL
                                ? topic.kind().lane().name()
                                : NO_LANE,
                        now,
                        now))
                .toList();
        Sql.insert(
                session,
                "INSERT INTO owner_message (kind, topic, contact_id, ref, item_index, lane, created_at, due_at)",
                rows,
                " ON DUPLICATE KEY UPDATE id = id");
    }

    long firstDueAt() {
        return Math.min(firstDueAt(State.WAITING), firstDueAt(State.QUEUED));
    }

    boolean isAnyHeldBy(Set<String> nodes) {
        return !nodes.isEmpty()
                && !Sql.of("SELECT lease_holder FROM owner_message WHERE lease_holder IN (?) LIMIT 1", nodes)
                        .texts(session)
                        .isEmpty();
    }

    /** Makes the messages due again that these web nodes were sending. */
    void takeBackFrom(Set<String> silentNodes, long now) {
        if (isAnyHeldBy(silentNodes)) {
            Sql.of(
                            "UPDATE owner_message SET lease_holder = NULL, due_at = ? WHERE lease_holder IN (?)",
                            now,
                            silentNodes)
                    .execute(session);
        }
    }

    private long firstDueAt(State state) {
        return Sql.of(
                        "SELECT COALESCE(MIN(due_at), ?) FROM owner_message WHERE state = ?",
                        ScheduledTask.NEVER,
                        state.name())
                .number(session);
    }

    /**
     * Takes some due messages away from other web nodes for a while, and ends those that their owner no longer wants.
     *
     * @param room in the mail queue; further letters stay here, where an erased address or a lifted recall still stops them
     */
    List<DueOwnerMessage> take(WebNode node, long now, Map<MailLane, Long> room) {
        Set<Row> rows = new LinkedHashSet<>(dueInLane(now, NO_LANE, ROUND_ROWS_MAX));
        room.forEach((lane, letters) -> rows.addAll(dueInLane(now, lane.name(), Math.min(letters, ROUND_ROWS_MAX))));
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
        change(
                rows.stream().map(Row::id).toList(),
                Sql.of("lease_holder = ?, due_at = ?", node.id(), WorkKind.OWNER_MESSAGES.leaseEnd(now)));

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
        change(unwanted, Sql.of("state = 'FAILED', lease_holder = NULL"));
        return List.copyOf(messages.values());
    }

    private List<Row> dueInLane(long now, String lane, long rowsMax) {
        return due(now, Sql.of("AND lane = ? ORDER BY due_at LIMIT ?", lane, rowsMax));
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

    void markQueued(List<DueOwnerMessage> messages, long now) {
        messages.forEach(message -> change(
                message.rows(),
                Sql.of(
                        "state = 'QUEUED', letter_id = ?, due_at = ?",
                        message.id(),
                        now + LETTER_CHECKS.shortest().toMillis())));
    }

    /** The ids of some queued letters after which it is time to ask. */
    List<String> lettersToCheck(long now) {
        return Sql.of(
                        "SELECT letter_id FROM owner_message WHERE state = 'QUEUED' AND due_at <= ? ORDER BY due_at LIMIT ?",
                        now,
                        ROUND_ROWS_MAX)
                .texts(session);
    }

    void noteLetters(List<String> letterIds, State state, long now) {
        Sql.of(
                        "UPDATE owner_message SET state = ?, due_at = ? WHERE state = 'QUEUED' AND letter_id IN (?)",
                        state.name(),
                        afterPause(LETTER_CHECKS, now),
                        letterIds)
                .execute(session);
    }

    void end(List<DueOwnerMessage> messages, State state) {
        change(rowsOf(messages), Sql.of("state = ?", state.name()));
    }

    void tryLater(List<DueOwnerMessage> messages, long now) {
        change(
                rowsOf(messages),
                Sql.of(
                        "lease_holder = NULL, due_at = ?, state = IF(created_at < ?, 'FAILED', state)",
                        afterPause(BACKOFF, now),
                        now - TRIED_FOR.toMillis()));
    }

    /** A message pauses for as long as it has waited, so the pauses double. */
    private static Sql afterPause(Backoff backoff, long now) {
        return Sql.of(
                "? + LEAST(?, GREATEST(?, ? - created_at))",
                now,
                backoff.longest().toMillis(),
                backoff.shortest().toMillis(),
                now);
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
