package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.Secrets;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Makes notifications of an event, once for each account however often the event is delivered. Call it outside transactions. */
@ApplicationScoped
public class Notifying {
    private final Databases databases;
    private final Accounts accounts;
    private final Clock clock;

    @Inject
    Notifying(Databases databases, Accounts accounts, Clock clock) {
        this.databases = databases;
        this.accounts = accounts;
        this.clock = clock;
    }

    public void accounts(
            OrganisationId organisation, List<String> accountIds, StoredEvent source, NewNotification news) {
        store(organisation, accountIds, source, account -> new Notification(account, news, clock.millis()));
    }

    /** Notifies the organisation's people with one of these roles. */
    public void roles(OrganisationId organisation, Set<Role> roles, StoredEvent source, NewNotification news) {
        accounts(organisation, accounts.having(organisation, roles), source, news);
    }

    /** Notifies the account's colleagues with one of these roles by mail only, about something that their pages show anyway. */
    public void colleaguesByMail(
            OrganisationId organisation, String accountId, Set<Role> roles, StoredEvent source, NewNotification news) {
        store(
                organisation,
                List.of(accountId),
                source,
                account -> new Notification(account, news, clock.millis()).forColleagues(roles));
    }

    private void store(
            OrganisationId organisation,
            List<String> accountIds,
            StoredEvent event,
            Function<String, Notification> notification) {
        String source = Secrets.sha256(event.type() + " " + event.key());
        databases.of(organisation, session -> {
            List<String> notified = Sql.of("SELECT account_id FROM notice WHERE source = ?", source)
                    .texts(session);
            accountIds.stream()
                    .filter(account -> !notified.contains(account))
                    .forEach(account ->
                            session.persist(notification.apply(account).from(source)));
            return true;
        });
    }
}
