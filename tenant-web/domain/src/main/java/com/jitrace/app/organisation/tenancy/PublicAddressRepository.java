package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes the table {@code public_address} in the open control database. */
@Dependent
class PublicAddressRepository {
    private final Session session;

    @Inject
    PublicAddressRepository(Session session) {
        this.session = session;
    }

    /** Returns "" until the installation has a public address. */
    String lock() {
        return Sql.of("SELECT url FROM public_address FOR UPDATE")
                .texts(session)
                .getFirst();
    }

    void store(String url) {
        Sql.of("UPDATE public_address SET url = ?", url).execute(session);
    }
}
