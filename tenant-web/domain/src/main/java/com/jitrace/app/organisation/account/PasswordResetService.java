package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.session.UserSessionRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Creates links with which users who lost their password can choose a new one. An administrator creates them for users of their organisation, an
 * operator for the only administrator of an organisation. There are none for operators, because one person could then sign with two accounts. Such a
 * link removes second factors, so only a person with a recent sign-in or second factor can create or confirm one.
 */
@ApplicationScoped
public class PasswordResetService {
    public sealed interface Help permits Link, NoLink {}

    /**
     * A new link.
     *
     * @param login sign-in name of the account
     * @param token of the link; it cannot be shown again
     * @param pending whether it works only after a second operator has confirmed it
     */
    public record Link(String login, String token, boolean pending) implements Help {}

    /** An operator's link that waits for a second operator. */
    public record PendingLink(String organisationId, String organisation, String login, String madeBy) {}

    /**
     * No link was created.
     *
     * @param code key of the text that says why; "team.unknown" also for accounts outside the caller's reach
     */
    public record NoLink(String code) implements Help {}

    private final Databases databases;
    private final SamePersonAccountFinder samePersonAccountFinder;
    private final PasswordLinkService passwordLinkService;
    private final SecurityLog log;
    private final CurrentUser user;
    private final AccountRepository accountRepository;
    private final SecretLinkService secretLinkService;
    private final UserSessionRepository userSessionRepository;
    private final Clock clock;

    @Inject
    PasswordResetService(
            Databases databases,
            SamePersonAccountFinder samePersonAccountFinder,
            PasswordLinkService passwordLinkService,
            SecurityLog log,
            CurrentUser user,
            AccountRepository accountRepository,
            SecretLinkService secretLinkService,
            UserSessionRepository userSessionRepository,
            Clock clock) {
        this.databases = databases;
        this.samePersonAccountFinder = samePersonAccountFinder;
        this.passwordLinkService = passwordLinkService;
        this.log = log;
        this.user = user;
        this.accountRepository = accountRepository;

        this.secretLinkService = secretLinkService;
        this.userSessionRepository = userSessionRepository;
        this.clock = clock;
    }

    /** Creates a link for a user of the caller's organisation. */
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public Help helpColleague(String accountId) {
        if (!leads()) {
            throw new AccessDeniedException(
                    "only an administrator of the organisation helps its people with their passwords");
        }
        SignedInUser admin = user.required();
        return help(
                admin.organisation(),
                () -> accountRepository
                        .find(accountId)
                        .filter(account -> account.organisationId().equals(admin.organisationId())));
    }

    /** Creates a link for the only administrator of an organisation. */
    @Allowed(Role.OPERATOR)
    public Help helpLastAdministrator(OrganisationId organisation) {
        return help(organisation, () -> {
            List<Account> leaders = accountRepository.leaders(Optional.of(organisation));
            return leaders.size() == 1 ? Optional.of(leaders.get(0)) : Optional.empty();
        });
    }

    /** The sign-in names of administrators without a second one in their organisation, by the organisation's id. */
    @Allowed(Role.OPERATOR)
    public Map<String, String> lastAdministrators() {
        Map<String, String> alone = new TreeMap<>();
        databases.inControlTransaction(() -> accountRepository.leaders(Optional.empty())).stream()
                .collect(Collectors.groupingBy(Account::organisationId))
                .forEach((organisation, leaders) -> {
                    if (leaders.size() == 1) {
                        alone.put(organisation, leaders.get(0).login());
                    }
                });
        return alone;
    }

    private Help help(OrganisationId organisation, Supplier<Optional<Account>> whom) {
        RequestOrigin.requireRecentFactor();
        SignedInUser helper = user.required();
        Help help = databases.inControlTransaction(() -> whom.get()
                .<Help>map(account -> refusal(account.id(), account.roles(), account.disabled(), helper)
                        .or(() -> account.federated() ? Optional.of("provider.decides") : Optional.empty())
                        .<Help>map(NoLink::new)
                        .orElseGet(() -> make(account, helper)))
                .orElseGet(() -> new NoLink("team.unknown")));
        if (help instanceof Link link) {
            log.record(organisation, helper, SecurityEvent.Kind.PASSWORD_LINK, link.login());
        }
        return help;
    }

    private Help make(Account account, SignedInUser helper) {
        if (!isSignInRecent()) {
            return new NoLink("password.link-sign-in");
        }
        boolean pending = !account.organisationId().equals(helper.organisationId())
                && samePersonAccountFinder.hasSecondOperator(helper);

        return new Link(account.login(), passwordLinkService.make(account, helper.accountId(), pending), pending);
    }

    /** The links that the signed-in operator can confirm. */
    @Allowed(Role.OPERATOR)
    public List<PendingLink> toConfirm() {
        return databases.inControlTransaction(() -> passwordLinkService.unconfirmed().stream()
                .filter(link -> !samePersonAccountFinder.mayBeOnePerson(user.required(), link.accountId()))
                .map(link -> accountRepository.describe(link))
                .toList());
    }

    /** Lets another operator's link for this organisation work. Returns the key of a text when it is refused. */
    @Allowed(Role.OPERATOR)
    public Optional<String> confirm(String organisationId) {
        RequestOrigin.requireRecentFactor();
        SignedInUser second = user.required();
        return databases.inControlTransaction(() -> {
            Optional<SecretLink> link = passwordLinkService.unconfirmed().stream()
                    .filter(one ->
                            accountRepository.describe(one).organisationId().equals(organisationId))
                    .findFirst();
            if (link.isEmpty()
                    || samePersonAccountFinder.mayBeOnePerson(second, link.get().accountId())) {
                return Optional.of(link.isEmpty() ? "password.link-none" : "password.link-same");
            }
            if (!isSignInRecent()) {
                return Optional.of("password.link-sign-in");
            }
            secretLinkService.confirm(link.get());
            String login = accountRepository.describe(link.get()).login();
            databases.afterCommit(() -> log.record(
                    new OrganisationId(organisationId), second, SecurityEvent.Kind.PASSWORD_LINK_CONFIRMED, login));
            return Optional.empty();
        });
    }

    /** Throws {@link PersonRequiredException} for an API key. */
    private boolean isSignInRecent() {
        RequestOrigin.requirePerson();
        return userSessionRepository.isRecent(RequestOrigin.current().session(), clock.millis());
    }

    private boolean leads() {
        return databases.inControlTransaction(() -> accountRepository
                .find(user.required().accountId())
                .orElseThrow()
                .leads());
    }

    /** The ids of the colleagues for whom the signed-in user could create a link now. */
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public Set<String> helpable() {
        if (!leads()) {
            return Set.of();
        }
        SignedInUser admin = user.required();
        return databases.inControlTransaction(() -> accountRepository.ofOrganisation(admin.organisation())).stream()
                .filter(one -> !one.federated()
                        && refusal(one.id(), one.roles(), one.disabled(), admin).isEmpty())
                .map(Account::id)
                .collect(Collectors.toSet());
    }

    /** Key of a text that says why this user cannot create a link for the account; empty when it is possible. */
    static Optional<String> refusal(String accountId, Set<Role> roles, boolean disabled, SignedInUser helper) {
        if (accountId.equals(helper.accountId())) {
            return Optional.of("password.link-self"); // otherwise an open session would be enough to take it over
        }
        if (roles.contains(Role.OPERATOR)) {
            return Optional.of("password.link-operator");
        }
        return disabled ? Optional.of("password.link-disabled") : Optional.empty();
    }
}
