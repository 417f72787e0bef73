package com.jitrace.app.organisation.notification;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Makes notifications of an event, once for each account however often the event is delivered. Call it outside transactions. */
@ApplicationScoped
public class NotificationCreator {
    private final Databases databases;
    private final AccountService accountService;
    private final Clock clock;
    private final OrganisationDirectory organisationDirectory;
    private final List<NotificationListener> listeners;
    private final NotificationRepository notificationRepository;
    private final GoodsNames goodsNames;

    @Inject
    NotificationCreator(
            Databases databases,
            AccountService accountService,
            Clock clock,
            OrganisationDirectory organisationDirectory,
            @Any Instance<NotificationListener> listeners,
            NotificationRepository notificationRepository,
            GoodsNames goodsNames) {
        this.goodsNames = goodsNames;
        this.listeners = listeners.stream().toList();
        this.databases = databases;
        this.accountService = accountService;
        this.clock = clock;
        this.organisationDirectory = organisationDirectory;
        this.notificationRepository = notificationRepository;
    }

    public void accounts(
            OrganisationId organisation, List<String> accountIds, StoredEvent source, NewNotification news) {
        store(
                organisation,
                accountIds,
                source,
                account -> new Notification(account, news, clock.millis()),
                Optional.empty());
    }

    /** Notifies the organisation's people with one of these roles. */
    public void roles(OrganisationId organisation, Set<Role> roles, StoredEvent source, NewNotification news) {
        group(organisation, accountService.having(organisation, roles), source, news);
    }

    private void group(OrganisationId organisation, List<String> accountIds, StoredEvent source, NewNotification news) {
        store(
                organisation,
                accountIds,
                source,
                account -> new Notification(account, news, clock.millis()),
                Optional.of(news));
    }

    /** The same by mail only, about something that their pages show anyway. */
    public void rolesByMail(OrganisationId organisation, Set<Role> roles, StoredEvent source, NewNotification news) {
        store(
                organisation,
                List.of(""),
                source,
                nobody -> new Notification(nobody, news, clock.millis()).forColleagues(roles),
                Optional.of(news));
    }

    public void send(OrganisationId organisation, StoredEvent event, Notifier.Message message) {
        StoredEvent source = message.hourlyTopic()
                .map(topic -> topic + event.happenedAt() / Duration.ofHours(1).toMillis())
                .map(key -> new StoredEvent(event.number(), event.type(), key, event.happenedAt(), event.data()))
                .orElse(event);
        NewNotification news = message.content().withGoods(subject -> goodsNames.of(organisation, subject));
        switch (message.to()) {
            case NotificationRecipients.Person to -> accounts(organisation, List.of(to.accountId()), source, news);
            case NotificationRecipients.Administrators() ->
                group(organisation, accountService.administrators(organisation), source, news);
            case NotificationRecipients.WithRoles to -> roles(organisation, to.roles(), source, news);
            case NotificationRecipients.ColleaguesOf to ->
                store(
                        organisation,
                        List.of(to.accountId()),
                        source,
                        account -> new Notification(account, news, clock.millis()).forColleagues(to.roles()),
                        Optional.of(news));
            case NotificationRecipients.InOrganisations to ->
                to.organisations().forEach(other -> roles(other, to.roles(), source, news));
            case NotificationRecipients.AtSupplier to -> supplier(organisation, to.party(), source, news);
        }
    }

    private void supplier(OrganisationId manufacturer, PartyId party, StoredEvent source, NewNotification news) {
        String name = organisationDirectory.find(manufacturer).orElseThrow().name();
        NewNotification named = new NewNotification(news.kind(), name + " · " + news.argument(), news.link());
        organisationDirectory
                .partyById(party)
                .filter(supplier -> supplier.tenant().equals(manufacturer))
                .ifPresent(supplier -> suppliersOrAdministrators(supplier.organisation(), source, named));
    }

    /** A brand can supply its own goods without anyone in the role that reads its customers' orders. Its administrators can read claims. */
    private void suppliersOrAdministrators(OrganisationId supplier, StoredEvent source, NewNotification news) {
        List<String> readers = accountService.having(supplier, Set.of(Role.SUPPLIER));
        if (readers.isEmpty()) {
            group(
                    supplier,
                    accountService.administrators(supplier),
                    source,
                    news.link().startsWith("/console/claim.xhtml")
                            ? news
                            : new NewNotification("supply.no-reader", news.argument(), "/console/team.xhtml"));
        } else {
            group(supplier, readers, source, news);
        }
    }

    /** @param forGroup what the listeners get */
    private void store(
            OrganisationId organisation,
            List<String> accountIds,
            StoredEvent event,
            Function<String, Notification> notification,
            Optional<NewNotification> forGroup) {
        String source = SecretTokens.sha256(event.type() + " " + event.key());
        databases.inTransaction(organisation, () -> {
            List<String> notified = notificationRepository.recipientsOf(source);
            List<String> others = accountIds.stream()
                    .filter(account -> !notified.contains(account))
                    .toList();
            others.forEach(account ->
                    notificationRepository.insert(notification.apply(account).from(source)));
            if (accountIds.isEmpty() || !others.isEmpty()) {
                forGroup.ifPresent(news -> NotificationTopic.of(news.kind())
                        .ifPresent(topic -> listeners.forEach(listener -> listener.notified(topic, news, source))));
            }
            return true;
        });
    }
}
