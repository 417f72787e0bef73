package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;

/** Keeps the accounts of people who sign in at their organisation's identity provider as the provider describes them. */
@ApplicationScoped
public class FederatedAccountService {
    /**
     * A person as the provider describes them.
     *
     * @param subject with its issuer; it alone finds the account, because names can be chosen
     * @param roles none when the person is in no group that counts
     */
    public record Person(String subject, String login, String name, Set<Role> roles) {}

    private static final int NAME_CHARACTERS_MAX = 100;
    private static final int SUFFIX_DIGITS = 8;

    private final Databases databases;
    private final AccountService accountService;
    private final SecurityLog log;
    private final Clock clock;
    private final IdGenerator idGenerator;
    private final AccountOrganisationRepository accountOrganisationRepository;
    private final AccountRepository accountRepository;

    @Inject
    FederatedAccountService(
            Databases databases,
            AccountService accountService,
            SecurityLog log,
            Clock clock,
            IdGenerator idGenerator,
            AccountOrganisationRepository accountOrganisationRepository,
            AccountRepository accountRepository) {
        this.databases = databases;
        this.accountService = accountService;
        this.log = log;
        this.clock = clock;
        this.idGenerator = idGenerator;
        this.accountOrganisationRepository = accountOrganisationRepository;
        this.accountRepository = accountRepository;
    }

    /**
     * Opens or updates the account. Empty when the person has no role, is disabled here, or the team is full.
     *
     * @param setBy the administrator who set the provider up at {@code setAt}, and so could have made this person up
     */
    public Optional<SignedInUser> admit(OrganisationId organisation, Person person, String setBy, long setAt) {
        String hash = SecretTokens.sha256(organisation + " " + person.subject());
        return databases.inControlTransaction(() -> {
            accountOrganisationRepository.lockOrganisation(organisation.value());
            Optional<Account> known = accountRepository.findBySubject(hash);
            if (person.roles().isEmpty()
                    || known.map(Account::disabled)
                            .orElseGet(() -> accountRepository
                                            .ofOrganisation(organisation)
                                            .size()
                                    >= TeamService.PEOPLE_MAX)) {
                return Optional.empty();
            }
            // no invited name has a #
            Account account = known.orElseGet(() -> new Account(
                            idGenerator.next(),
                            organisation.value(),
                            cut(person.login()) + "#" + hash.substring(0, SUFFIX_DIGITS),
                            "",
                            "",
                            person.roles())
                    .createdAt(clock.millis()));
            account.federate(hash, cut(person.name()));
            if (known.isEmpty() || !account.roles().equals(person.roles())) {
                account.sponsoredBy(setBy, setAt);
                account.takeRoles(person.roles());
                accountRepository.insert(account);
                if (known.isPresent()) {
                    accountService.endWhatOutlasts(account, false);
                }
                changed(account, known.isEmpty() ? SecurityEvent.Kind.JOINED : SecurityEvent.Kind.ROLES);
            }
            return Optional.of(accountOrganisationRepository.describe(account));
        });
    }

    /** Ends the account's sessions, in the caller's transaction on the control database. */
    public void endSessions(String accountId) {
        Account account = accountRepository.lock(accountId).orElseThrow();
        account.endSessions();
        changed(account, SecurityEvent.Kind.ACCESS_ENDED);
    }

    private void changed(Account account, SecurityEvent.Kind kind) {
        SignedInUser who = accountOrganisationRepository.describe(account);
        databases.afterCommit(() -> {
            accountService.changed(account.id());
            log.record(who, kind, account.login() + " " + Account.written(who.roles()));
            if (kind != SecurityEvent.Kind.ACCESS_ENDED && who.has(Role.BRAND_ADMIN)) {
                log.record(who, SecurityEvent.Kind.ADMINISTRATOR, account.login());
            }
        });
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), NAME_CHARACTERS_MAX)).replaceAll("\\p{Cntrl}", " ");
    }
}
