package com.jitrace.app.consumer.push;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** The installation's sealed key for push messages. */
@Dependent
class PushIdentityRepository {

    private final Session session;

    @Inject
    PushIdentityRepository(Session session) {
        this.session = session;
    }

    void insertIfMissing(String sealedKey) {
        Sql.of(
                        "INSERT INTO push_identity (id, sealed_key) VALUES (?, ?) ON DUPLICATE KEY UPDATE id = id",
                        PushIdentity.ROW,
                        sealedKey)
                .execute(session);
    }

    String lockSealedKey() {
        return Sql.of("SELECT sealed_key FROM push_identity WHERE id = ? FOR UPDATE", PushIdentity.ROW)
                .texts(session)
                .getFirst();
    }
}
