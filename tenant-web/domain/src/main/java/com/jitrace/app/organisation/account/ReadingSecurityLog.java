package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** Searches, exports and checks the security log of the signed-in person's organisation. */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.AUDITOR, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class ReadingSecurityLog {
    public static final int ROWS_MAX = 500;

    /**
     * The result of computing all hashes again.
     *
     * @param entries how many fit, from the first one with a hash that is not erased
     */
    public record Check(boolean whole, long entries) {}

    private final Databases databases;
    private final SecurityLog log;
    private final CurrentUser user;

    @Inject
    ReadingSecurityLog(Databases databases, SecurityLog log, CurrentUser user) {
        this.databases = databases;
        this.log = log;
        this.user = user;
    }

    /**
     * Entries with a smaller id than {@code before}, newest first.
     *
     * @param words part of a name, subject or address; "" for all
     * @param kind name of a kind; "" for all
     */
    public List<SecurityEvent> find(String words, String kind, long before, int rows) {
        log.writeRefusals();
        return databases.of(user.required().organisation(), session -> {
            Sql wanted = Sql.of("id < ? AND ?", before, matching(words, kind));
            List<Long> ids = Sql.of(
                            "SELECT id FROM security_event WHERE ? ORDER BY id DESC LIMIT ?",
                            wanted,
                            Math.min(rows, ROWS_MAX))
                    .list(session, row -> row.getLong(1));
            return session.createQuery(
                            "from SecurityEvent e where e.id in (:ids) order by e.id desc", SecurityEvent.class)
                    .setParameterList("ids", ids)
                    .list();
        });
    }

    /** The whole log for an export, oldest first; it is read in portions while the caller goes through it. */
    public Iterable<List<SecurityEvent>> all() {
        SignedIn who = user.required();
        log.record(who, SecurityEvent.Kind.EXPORT, "security-log.jsonl");
        return portions(who.organisation());
    }

    public Check check() {
        OrganisationId own = user.required().organisation();
        String head = databases.of(
                own,
                session ->
                        Sql.of("SELECT hash FROM security_head").texts(session).getFirst());
        boolean reached = head.isEmpty();
        String previous = "";
        long entries = 0;
        for (List<SecurityEvent> portion : portions(own)) {
            for (SecurityEvent entry : portion) {
                if (entry.hash().equals(entry.hashAfter(previous))) {
                    previous = entry.hash();
                    reached |= previous.equals(head);
                    entries++;
                } else if (entries == 0 && log.isErased(entry)) {
                    previous = entry.hash();
                    reached |= previous.equals(head);
                } else if (entries > 0 || !entry.hash().isEmpty()) {
                    return new Check(false, entries);
                }
            }
        }
        return new Check(reached, entries);
    }

    private Iterable<List<SecurityEvent>> portions(OrganisationId own) {
        return () -> Stream.iterate(
                        after(own, 0),
                        some -> !some.isEmpty(),
                        some -> after(own, some.getLast().id()))
                .iterator();
    }

    private List<SecurityEvent> after(OrganisationId own, long id) {
        return databases.of(
                own,
                session -> session.createQuery(
                                "from SecurityEvent e where e.id > :id order by e.id", SecurityEvent.class)
                        .setParameter("id", id)
                        .setMaxResults(ROWS_MAX)
                        .list());
    }

    public ListRows<SecurityEvent> page(String kind, ListQuery query) {
        log.writeRefusals();
        OrganisationId own = user.required().organisation();
        SqlList list = new SqlList("id", Sql.of("security_event WHERE ?", matching(query.text(), kind)), "id DESC")
                .sortable("when", "id")
                .sortable("who", "who")
                .sortable("what", "kind")
                .sortable("subject", "subject")
                .sortable("address", "address");
        return databases
                .of(own, session -> list.keys(session, query))
                .load(ids -> databases.of(
                        own,
                        session -> session.findMultiple(
                                SecurityEvent.class,
                                ids.stream().map(Long::valueOf).toList())));
    }

    private static Sql matching(String words, String kind) {
        return SqlList.containing(words, "who, subject, address").andIf(!kind.isEmpty(), "kind = ?", Sql.ascii(kind));
    }
}
