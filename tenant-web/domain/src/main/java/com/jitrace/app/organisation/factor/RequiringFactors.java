package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import org.hibernate.Session;

/** Lets an administrator require a second factor of all people of the organisation. */
@ApplicationScoped
public class RequiringFactors {

    private final Databases databases;
    private final Team team;
    private final SecurityLog log;
    private final CurrentUser user;

    @Inject
    RequiringFactors(Databases databases, Team team, SecurityLog log, CurrentUser user) {
        this.databases = databases;
        this.team = team;
        this.log = log;
        this.user = user;
    }

    public boolean isRequired() {
        return databases.control(session -> isRequired(session, user.required()));
    }

    static boolean isRequired(Session session, SignedIn who) {
        return Sql.of("SELECT requires_factor FROM organisation WHERE id = ?", who.organisationId())
                        .number(session)
                == 1;
    }

    /** The ids of the organisation's accounts that have one; for administrators. */
    public Set<String> protectedAccounts() {
        String own = team.leader().organisationId();
        return databases.control(session -> Set.copyOf(Sql.of(
                        "SELECT DISTINCT a.id FROM account a JOIN factor f ON f.account_id = a.id WHERE a.organisation_id = ?",
                        own)
                .texts(session)));
    }

    /** False when the administrator has none. */
    public boolean require(boolean required) {
        SignedIn admin = team.leader();
        Caller.requireRecentFactor();
        if (!protectedAccounts().contains(admin.accountId())) {
            return false;
        }
        databases.control(session -> {
            Sql.of("UPDATE organisation SET requires_factor = ? WHERE id = ?", required ? 1 : 0, admin.organisationId())
                    .execute(session);
            return true;
        });
        log.record(admin, required ? SecurityEvent.Kind.FACTOR_REQUIRED : SecurityEvent.Kind.FACTOR_OPTIONAL, "");
        return true;
    }
}
