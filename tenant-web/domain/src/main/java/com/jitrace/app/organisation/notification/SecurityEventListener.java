package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityEventRepository;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.grantor.UnconfirmedAccessFinder;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Notifies people of entries in the security log that may mean an intruder: a new administrator, a password link, a sign-in from a new net, many exports, changed factors, an announced end. */
@ApplicationScoped
class SecurityEventListener implements DomainEventListener {
    private static final int HOURLY_EXPORTS = 20;

    private static final Set<SecurityEvent.Kind> OF_FACTORS =
            Set.of(SecurityEvent.Kind.FACTOR_ADDED, SecurityEvent.Kind.FACTOR_REMOVED, SecurityEvent.Kind.RECOVERED);

    private static final Set<SecurityEvent.Kind> ENDING_GRANTS = Set.of(
            SecurityEvent.Kind.DISABLED,
            SecurityEvent.Kind.ROLES,
            SecurityEvent.Kind.APPOINTMENT_ENDED,
            SecurityEvent.Kind.PASSWORD_BY_LINK,
            SecurityEvent.Kind.KEY_REVOKED);

    private final Databases databases;
    private final AccountService accountService;
    private final NotificationCreator notificationCreator;
    private final UnconfirmedAccessFinder unconfirmedAccessFinder;
    private final EventPublisher eventPublisher;
    private final SecurityEventRepository securityEventRepository;
    private final SignInHistoryQueries signInHistoryQueries;

    @Inject
    SecurityEventListener(
            Databases databases,
            AccountService accountService,
            NotificationCreator notificationCreator,
            UnconfirmedAccessFinder unconfirmedAccessFinder,
            EventPublisher eventPublisher,
            SecurityEventRepository securityEventRepository,
            SignInHistoryQueries signInHistoryQueries) {
        this.databases = databases;
        this.accountService = accountService;
        this.notificationCreator = notificationCreator;
        this.unconfirmedAccessFinder = unconfirmedAccessFinder;
        this.eventPublisher = eventPublisher;
        this.securityEventRepository = securityEventRepository;
        this.signInHistoryQueries = signInHistoryQueries;
    }

    @Override
    public String name() {
        return "security-notifications";
    }

    @Override
    public Set<String> types() {
        return Set.of(SecurityLog.EntryWritten.TYPE, AccessStoppedWorkingEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        if (event.type().equals(AccessStoppedWorkingEvent.TYPE)) {
            AccessStoppedWorkingEvent warning = event.as(AccessStoppedWorkingEvent.class);
            notificationCreator.accounts(
                    organisation,
                    accountService.administrators(organisation),
                    event,
                    new NewNotification(warning.kind(), warning.argument(), warning.link()));
            return Result.DONE;
        }
        long id = event.as(SecurityLog.EntryWritten.class).entry();
        databases
                .inTransaction(organisation, () -> securityEventRepository.find(id))
                .ifPresent(entry -> notice(organisation, event, entry));
        return Result.DONE;
    }

    private void notice(OrganisationId organisation, StoredEvent event, SecurityEvent entry) {
        if (entry.kind() == SecurityEvent.Kind.ADMINISTRATOR) {
            notifyAdministrators(organisation, event, entry, "security.administrator", entry.subject());
        } else if (entry.kind() == SecurityEvent.Kind.EXPORT
                && databases.inTransaction(organisation, () -> securityEventRepository.exportsInAnHour(entry))
                        == HOURLY_EXPORTS) {
            notifyAdministrators(organisation, event, entry, "security.exports", entry.who());
        } else if (entry.kind() == SecurityEvent.Kind.PROVIDER_SET) {
            notifyAdministrators(organisation, event, entry, "security.provider", entry.subject());
        } else if (entry.kind() == SecurityEvent.Kind.END_ANNOUNCED) {
            notificationCreator.roles(
                    organisation,
                    Set.of(Role.values()),
                    event,
                    new NewNotification("security.end", entry.subject(), "/console/home.xhtml"));
        } else if (entry.kind() == SecurityEvent.Kind.PASSWORD_LINK) {
            notifyOfLink(organisation, event, entry);
        } else if (ENDING_GRANTS.contains(entry.kind())) {
            warnOfUnconfirmed(organisation);
        } else if (OF_FACTORS.contains(entry.kind())) {
            notificationCreator.accounts(
                    organisation,
                    List.of(entry.accountId()),
                    event,
                    new NewNotification("security.factor", entry.address(), "/console/factors.xhtml"));
        } else if (entry.kind() == SecurityEvent.Kind.SIGN_IN
                && databases.inTransaction(organisation, () -> signInHistoryQueries.isFromNewNet(entry))) {
            notificationCreator.accounts(
                    organisation,
                    List.of(entry.accountId()),
                    event,
                    new NewNotification("security.net", entry.address(), "/console/account.xhtml"));
        }
    }

    private void notifyOfLink(OrganisationId organisation, StoredEvent event, SecurityEvent entry) {
        if (accountService
                .byId(entry.accountId())
                .filter(maker -> maker.organisation().equals(organisation))
                .isPresent()) {
            notifyAdministrators(organisation, event, entry, "security.link", entry.subject());
        } else {
            notificationCreator.roles(
                    organisation,
                    Set.of(Role.values()),
                    event,
                    new NewNotification("security.operator-link", entry.subject(), "/console/home.xhtml"));
        }
    }

    private void warnOfUnconfirmed(OrganisationId organisation) {
        for (UnconfirmedAccessFinder.Lapse lapse : unconfirmedAccessFinder.of(organisation)) {
            databases.inTransaction(organisation, () -> {
                eventPublisher.publish(new AccessStoppedWorkingEvent(
                        lapse.notification(), "", lapse.page(), lapse.grantor().toString()));
                return true;
            });
        }
    }

    private void notifyAdministrators(
            OrganisationId organisation, StoredEvent event, SecurityEvent entry, String kind, String argument) {
        List<String> others = accountService.administrators(organisation).stream()
                .filter(id -> !id.equals(entry.accountId()))
                .toList();
        notificationCreator.accounts(
                organisation, others, event, new NewNotification(kind, argument, "/console/security.xhtml"));
    }
}
