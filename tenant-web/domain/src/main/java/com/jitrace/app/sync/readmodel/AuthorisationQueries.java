package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Single authorisations by their id, whether they are in force or not. */
@Dependent
public class AuthorisationQueries {
    private final Session session;

    @Inject
    AuthorisationQueries(Session session) {
        this.session = session;
    }

    /** The rows {@code id, revoked_at} of all authorisations; the time is 0 unless one is revoked. */
    public static Sql revocationTimes() {
        return Sql.of("SELECT id, revoked_at FROM rm_authorisation");
    }

    /** The party to which it was given. */
    public Optional<String> holderOf(String id) {
        return Sql.of("SELECT to_party FROM rm_authorisation WHERE id = ?", id).texts(session).stream()
                .findFirst();
    }
}
