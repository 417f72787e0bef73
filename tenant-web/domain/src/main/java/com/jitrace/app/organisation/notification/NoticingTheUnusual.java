package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.hibernate.Session;

/** Notifies people of entries in the security log that may mean an intruder: a new administrator, a sign-in from a new net, many exports, changed factors, an announced end. */
@ApplicationScoped
class NoticingTheUnusual {
    private static final int HOURLY_EXPORTS = 20;
    private static final int SIGN_INS_COMPARED_MAX = 200;
    private static final Set<SecurityEvent.Kind> OF_FACTORS =
            Set.of(SecurityEvent.Kind.FACTOR_ADDED, SecurityEvent.Kind.FACTOR_REMOVED, SecurityEvent.Kind.RECOVERED);

    private final Databases databases;
    private final Accounts accounts;
    private final Notifications notifications;

    @Inject
    NoticingTheUnusual(Databases databases, Accounts accounts, Notifications notifications) {
        this.databases = databases;
        this.accounts = accounts;
        this.notifications = notifications;
    }

    void written(@Observes SecurityLog.Written written) {
        OrganisationId organisation = written.organisation();
        SecurityEvent entry = written.entry();
        if (entry.kind() == SecurityEvent.Kind.ADMINISTRATOR) {
            tellAdministrators(written, "security.administrator", entry.subject());
        } else if (entry.kind() == SecurityEvent.Kind.EXPORT
                && databases.of(organisation, session -> exportsInAnHour(session, entry)) == HOURLY_EXPORTS) {
            tellAdministrators(written, "security.exports", entry.who());
        } else if (entry.kind() == SecurityEvent.Kind.PROVIDER_SET) {
            tellAdministrators(written, "security.provider", entry.subject());
        } else if (entry.kind() == SecurityEvent.Kind.END_ANNOUNCED) {
            tell(
                    organisation,
                    accounts.having(organisation, Set.of(Role.values())),
                    new NewNotification("security.end", entry.subject(), "/console/home.xhtml"));
        } else if (OF_FACTORS.contains(entry.kind())) {
            tell(
                    organisation,
                    List.of(entry.accountId()),
                    new NewNotification("security.factor", entry.address(), "/console/factors.xhtml"));
        } else if (entry.kind() == SecurityEvent.Kind.SIGN_IN
                && databases.of(organisation, session -> isFromNewNet(session, entry))) {
            tell(
                    organisation,
                    List.of(entry.accountId()),
                    new NewNotification("security.net", entry.address(), "/console/account.xhtml"));
        }
    }

    private static long exportsInAnHour(Session session, SecurityEvent entry) {
        return Sql.of(
                        "SELECT COUNT(*) FROM security_event WHERE account_id = ? AND kind = 'EXPORT' AND at > ? AND id <= ?",
                        entry.accountId(),
                        entry.at() - Duration.ofHours(1).toMillis(),
                        entry.id())
                .number(session);
    }

    private static boolean isFromNewNet(Session session, SecurityEvent entry) {
        List<String> known = Sql.of(
                        "SELECT address FROM security_event WHERE account_id = ? AND kind = 'SIGN_IN' AND address <> '' AND id < ? ORDER BY at DESC LIMIT ?",
                        entry.accountId(),
                        entry.id(),
                        SIGN_INS_COMPARED_MAX)
                .list(session, row -> new Caller(row.getString(1)).net());
        return !known.isEmpty() && !known.contains(new Caller(entry.address()).net());
    }

    private void tellAdministrators(SecurityLog.Written written, String kind, String argument) {
        List<String> others = accounts.administrators(written.organisation()).stream()
                .filter(id -> !id.equals(written.entry().accountId()))
                .toList();
        tell(written.organisation(), others, new NewNotification(kind, argument, "/console/security.xhtml"));
    }

    private void tell(OrganisationId organisation, List<String> people, NewNotification news) {
        databases.of(organisation, session -> {
            people.forEach(id -> notifications.tell(session, id, news));
            return true;
        });
    }
}
