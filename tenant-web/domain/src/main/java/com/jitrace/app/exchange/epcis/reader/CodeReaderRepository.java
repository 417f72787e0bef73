package com.jitrace.app.exchange.epcis.reader;

import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.tenancy.RestoredLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code code_reader} in the open database. */
@Dependent
class CodeReaderRepository implements RestoredLinkOwner {
    private final Session session;

    @Inject
    CodeReaderRepository(Session session) {
        this.session = session;
    }

    Optional<AccessGrantor> find(String keyLine) {
        return Sql.of("SELECT account_id, generation, key_line FROM code_reader WHERE key_line = ?", keyLine)
                .list(session, AccessGrantor.class)
                .stream()
                .findFirst();
    }

    void store(AccessGrantor key) {
        Sql.of(
                        "REPLACE INTO code_reader (key_line, account_id, generation) VALUES (?)",
                        List.of(key.keyLine(), key.accountId(), key.generation()))
                .execute(session);
    }

    void delete(String keyLine) {
        Sql.of("DELETE FROM code_reader WHERE key_line = ?", keyLine).execute(session);
    }

    @Override
    public void endAfterRestore(long now) {
        Sql.of("DELETE FROM code_reader").execute(session);
    }
}
