package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** Searches, exports and checks the security log of the signed-in person's organisation. */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.AUDITOR, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class SecurityLogService {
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
    private final SecurityEventRepository securityEventRepository;

    @Inject
    SecurityLogService(
            Databases databases, SecurityLog log, CurrentUser user, SecurityEventRepository securityEventRepository) {
        this.databases = databases;
        this.log = log;
        this.user = user;
        this.securityEventRepository = securityEventRepository;
    }

    /**
     * Entries with a smaller id than {@code before}, newest first.
     *
     * @param words part of a name, subject or address; "" for all
     * @param kind name of a kind; "" for all
     */
    public List<SecurityEvent> find(String words, String kind, long before, int rows) {
        log.writeRefusals();
        return databases.inTransaction(user.required().organisation(), () -> {
            List<Long> ids = securityEventRepository.idsBefore(before, words, kind, rows, ROWS_MAX);
            return securityEventRepository.findNewestFirst(ids);
        });
    }

    /** The whole log for an export, oldest first; it is read in portions while the caller goes through it. */
    public Iterable<List<SecurityEvent>> all() {
        SignedInUser who = user.required();
        log.record(who, SecurityEvent.Kind.EXPORT, "security-log.jsonl");
        return portions(who.organisation());
    }

    public Check check() {
        OrganisationId own = user.required().organisation();
        String head = databases.inTransaction(own, securityEventRepository::head);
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
        return databases.inTransaction(own, () -> securityEventRepository.after(id, ROWS_MAX));
    }

    public ListRows<SecurityEvent> page(String kind, ListQuery query) {
        log.writeRefusals();
        OrganisationId own = user.required().organisation();

        return databases
                .inTransaction(own, () -> securityEventRepository.pageIds(query, kind))
                .load(ids -> databases.inTransaction(own, () -> securityEventRepository.findAll(ids)));
    }
}
