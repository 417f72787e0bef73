package com.jitrace.app.organisation.grantor;

import com.jitrace.app.organisation.account.AccessDeniedException;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Checks a grantor at each use of an access, so that its end needs no write to a second database. Call it outside transactions. */
@ApplicationScoped
public class AccessGrantorValidityQueries {
    private final Databases databases;
    private final Clock clock;
    private final Session session;

    @Inject
    AccessGrantorValidityQueries(Databases databases, Clock clock, Session session) {
        this.databases = databases;
        this.clock = clock;
        this.session = session;
    }

    /** The user and the key of this request; empty for an account of single sign-on, whose removal at its provider can go unnoticed. */
    public Optional<AccessGrantor> of(SignedInUser who) {
        return databases
                .readOnlyControl(() -> Sql.of(
                                "SELECT generation FROM account WHERE id = ? AND disabled_at = 0 AND subject_hash IS NULL",
                                who.accountId())
                        .list(
                                session,
                                row -> new AccessGrantor(
                                        who.accountId(),
                                        row.getInt("generation"),
                                        RequestOrigin.current().keyLine())))
                .stream()
                .findFirst();
    }

    /** The same for a user who is known to be an administrator. */
    public AccessGrantor required(SignedInUser admin) {
        return of(admin).orElseThrow(() -> new AccessDeniedException("this account cannot give lasting access"));
    }

    /** The user and the key of this request, for a link that expires soon. So an account of single sign-on can make one too. */
    public AccessGrantor ofLink(SignedInUser who) {
        long generation =
                databases.readOnlyControl(() -> Sql.of("SELECT generation FROM account WHERE id = ?", who.accountId())
                        .number(session));
        return new AccessGrantor(
                who.accountId(), (int) generation, RequestOrigin.current().keyLine());
    }

    /** Like {@link #holds}, and false too while the account has none of the roles that make such links. A link without an account lasts its term. */
    public boolean holdsLink(AccessGrantor grantor, Set<Role> roles) {
        return grantor.isUnknown()
                || databases.readOnlyControl(() -> Sql.of(
                                        "? AND a.disabled_at = 0 AND (?)",
                                        counting(grantor),
                                        Sql.joined(
                                                " OR ",
                                                roles.stream()
                                                        .sorted()
                                                        .map(role -> Sql.of(
                                                                "FIND_IN_SET(?, REPLACE(a.roles, ' ', ','))",
                                                                role.name()))
                                                        .toList()))
                                .number(session))
                        > 0;
    }

    /** False for good once the account was disabled, reset or demoted, or the key revoked. */
    public boolean holds(AccessGrantor grantor) {
        return databases.readOnlyControl(() -> counting(grantor).number(session)) > 0;
    }

    /** The same, and false too when the key has expired without a successor. */
    public boolean holdsWithValidKey(AccessGrantor grantor) {
        return grantor.keyLine().isEmpty()
                ? holds(grantor)
                : databases.readOnlyControl(() -> Sql.of(
                                        "? AND EXISTS (SELECT 1 FROM api_key WHERE key_line = ? AND revoked_at = 0 AND expires_at > ?)",
                                        counting(grantor),
                                        grantor.keyLine(),
                                        clock.millis())
                                .number(session))
                        > 0;
    }

    private static Sql counting(AccessGrantor grantor) {
        return Sql.of(
                "SELECT COUNT(*) FROM account a WHERE a.id = ? AND a.generation = ? AND NOT EXISTS"
                        + " (SELECT 1 FROM api_key k WHERE k.key_line = ? AND k.account_id = a.id AND k.successor = '' AND k.revoked_at > 0)",
                grantor.accountId(),
                grantor.generation(),
                grantor.keyLine());
    }
}
