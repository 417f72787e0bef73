package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the tables {@code security_event} and {@code security_head} in the open database. */
@Dependent
public class SecurityEventRepository {
    static final String ERASURE = "erased = 1, who = '', subject = '', address = ''";

    private final Session session;

    @Inject
    SecurityEventRepository(Session session) {
        this.session = session;
    }

    public long exportsInAnHour(SecurityEvent entry) {
        return Sql.of(
                        "SELECT COUNT(*) FROM security_event WHERE account_id = ? AND kind = 'EXPORT' AND at > ? AND id <= ?",
                        entry.accountId(),
                        entry.at() - Duration.ofHours(1).toMillis(),
                        entry.id())
                .number(session);
    }

    List<Long> idsBefore(long before, String words, String kind, int rows, int rowsMax) {
        Sql wanted = Sql.of("id < ? AND ?", before, matching(words, kind));
        return Sql.of("SELECT id FROM security_event WHERE ? ORDER BY id DESC LIMIT ?", wanted, Math.min(rows, rowsMax))
                .list(session, row -> row.getLong("id"));
    }

    List<SecurityEvent> findNewestFirst(List<Long> ids) {
        return session.createQuery("from SecurityEvent e where e.id in (:ids) order by e.id desc", SecurityEvent.class)
                .setParameterList("ids", ids)
                .list();
    }

    String head() {
        return Sql.of("SELECT hash FROM security_head").texts(session).getFirst();
    }

    List<SecurityEvent> after(long id, int rowsMax) {
        return session.createQuery("from SecurityEvent e where e.id > :id order by e.id", SecurityEvent.class)
                .setParameter("id", id)
                .setMaxResults(rowsMax)
                .list();
    }

    ListRows<String> pageIds(ListQuery query, String kind) {
        SqlList list = new SqlList("id", Sql.of("security_event WHERE ?", matching(query.text(), kind)), "id DESC")
                .sortable("when", "id")
                .sortable("who", "who")
                .sortable("what", "kind")
                .sortable("subject", "subject")
                .sortable("address", "address");
        return list.keys(session, query);
    }

    List<SecurityEvent> findAll(List<String> ids) {
        return session.findMultiple(
                SecurityEvent.class, ids.stream().map(Long::valueOf).toList());
    }

    String lockHead() {
        return Sql.of("SELECT hash FROM security_head WHERE id = 1 FOR UPDATE")
                .texts(session)
                .getFirst();
    }

    void insert(SecurityEvent securityEvent) {
        session.persist(securityEvent);
    }

    void erasePersonalData() {
        Sql.of("UPDATE security_event SET " + ERASURE + " WHERE erased = 0").execute(session);
    }

    void setHead(String hash) {
        Sql.of("UPDATE security_head SET hash = ? WHERE id = 1", hash).execute(session);
    }

    public Optional<SecurityEvent> find(long id) {
        return Optional.ofNullable(session.find(SecurityEvent.class, id));
    }

    private static Sql matching(String words, String kind) {
        return SqlList.containing(words, "who, subject, address").andIf(!kind.isEmpty(), "kind = ?", Sql.ascii(kind));
    }
}
