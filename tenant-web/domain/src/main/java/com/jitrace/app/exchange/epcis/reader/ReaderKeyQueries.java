package com.jitrace.app.exchange.epcis.reader;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Finds the API keys of an organisation in the control database. */
@Dependent
class ReaderKeyQueries {
    /** A key with its holder. Its successors have the same line and label. */
    record ReaderKey(String keyLine, String label, String accountId, int generation, String displayName) {

        /** Like "ERP (Lea Meier)", within the length of an approval's subject. */
        String name() {
            return "%.55s (%.60s)".formatted(label, displayName);
        }
    }

    private final Session session;

    @Inject
    ReaderKeyQueries(Session session) {
        this.session = session;
    }

    /** @param key the id of a key, or of its line */
    Optional<ReaderKey> find(OrganisationId organisation, String key) {
        return Sql.of(
                        "SELECT k.key_line, k.label, k.account_id, a.generation, a.display_name"
                                + " FROM api_key k JOIN account a ON a.id = k.account_id"
                                + " WHERE (k.id = ? OR k.key_line = ?) AND k.revoked_at = 0 AND a.organisation_id = ?"
                                + " ORDER BY k.successor = '' DESC LIMIT 1",
                        Sql.ascii(key),
                        Sql.ascii(key),
                        organisation.value())
                .list(session, ReaderKey.class)
                .stream()
                .findFirst();
    }
}
