package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Finds what organisations require of second factors, and what sessions have shown. */
@Dependent
class SecondFactorPolicyQueries {

    /** @param confirmedAt when a factor or the password was last given, in milliseconds since 1970 */
    record SessionStanding(boolean hasFactor, boolean requiresFactor, long confirmedAt, boolean federated) {}

    private final Session session;

    @Inject
    SecondFactorPolicyQueries(Session session) {
        this.session = session;
    }

    boolean isRequired(SignedInUser who) {
        return Sql.of("SELECT requires_factor FROM organisation WHERE id = ?", who.organisationId())
                        .number(session)
                == 1;
    }

    /** Empty for a session that has ended. */
    Optional<SessionStanding> standingOf(String sessionHash) {
        return Sql.of("""
                SELECT EXISTS (SELECT 1 FROM factor f WHERE f.account_id = a.id) AS has_factor, o.requires_factor, s.confirmed_at,
                  a.subject_hash IS NOT NULL AS federated
                FROM kept_session s JOIN account a ON a.id = s.account_id JOIN organisation o ON o.id = a.organisation_id
                WHERE s.secret_hash = ?""", sessionHash).first(session, SessionStanding.class);
    }
}
