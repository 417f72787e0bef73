package com.jitrace.app.organisation.account;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.organisation.credential.PasswordHasher;
import com.jitrace.app.organisation.credential.SignInThrottle;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.text.Normalizer;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Opens and disables accounts, and finds the account for a password. */
@ApplicationScoped
public class AccountService {
    public sealed interface SignIn permits Welcome, WrongNameOrPassword, WaitFirst {}

    public record Welcome(SignedInUser who) implements SignIn {}

    /** The name is unknown or the password is wrong; the answer does not tell which, so that an attacker cannot find out names. */
    public record WrongNameOrPassword() implements SignIn {}

    /** Too many wrong attempts; the next one is possible after this many seconds. */
    public record WaitFirst(long seconds) implements SignIn {}

    private static final Duration STANDING_KNOWN_FOR = Duration.ofSeconds(2);
    private static final long STANDINGS_MAX = 10_000;

    private final Databases databases;
    private final Clock clock;
    private final RandomGenerator random;
    private final SecurityLog log;
    private final SignInThrottle signInThrottle;
    private final String hashOfNobody;
    private final AccountOrganisationRepository accountOrganisationRepository;
    private final AccountRepository accountRepository;
    private final ApiKeyRepository apiKeyRepository;
    private final InvitationRepository invitationRepository;
    private final Cache<String, Optional<AccountPermissions>> standings = Caffeine.newBuilder()
            .expireAfterWrite(STANDING_KNOWN_FOR)
            .maximumSize(STANDINGS_MAX)
            .build();
    private final SecretLinkService secretLinkService;

    @Inject
    AccountService(
            Databases databases,
            Clock clock,
            RandomGenerator random,
            SecurityLog log,
            SignInThrottle signInThrottle,
            AccountOrganisationRepository accountOrganisationRepository,
            AccountRepository accountRepository,
            ApiKeyRepository apiKeyRepository,
            InvitationRepository invitationRepository,
            SecretLinkService secretLinkService) {
        this.databases = databases;
        this.clock = clock;
        this.random = random;
        this.log = log;
        this.signInThrottle = signInThrottle;
        this.hashOfNobody = PasswordHasher.hash("nobody has this password", random);
        this.accountOrganisationRepository = accountOrganisationRepository;
        this.accountRepository = accountRepository;
        this.apiKeyRepository = apiKeyRepository;
        this.invitationRepository = invitationRepository;
        this.secretLinkService = secretLinkService;
    }

    /** Opens an organisation's first account, which can invite others; false when the sign-in name is taken. */
    public boolean open(
            OrganisationId organisation, String login, String displayName, String password, Set<Role> roles) {
        return openWithHash(organisation, login, displayName, PasswordHasher.hash(password, random), roles);
    }

    boolean openWithHash(OrganisationId organisation, String login, String displayName, String hash, Set<Role> roles) {
        return databases.inControlTransaction(() -> {
            if (accountRepository.findByLogin(login).isPresent()) {
                return false;
            }
            String id = OrganisationId.random(random).value();
            accountRepository.insert(new Account(id, organisation.value(), login, displayName, hash, roles)
                    .createdAt(clock.millis())
                    .asAdministrator(roles.contains(Role.OPERATOR) || roles.contains(Role.DISTRIBUTOR)));
            return true;
        });
    }

    /**
     * Checks a password. An unknown name takes the same time and gives the same answer as a wrong password. Throws {@link
     * com.jitrace.app.limit.NoFreeSlotException} when too many people sign in at the same time.
     */
    public SignIn signIn(String login, String password) {
        // the try is counted in the slot, so that one which the busy server turns away does not count
        SignIn outcome = PasswordHasher.SLOTS.work(() -> tryPassword(login, password));
        if (outcome instanceof Welcome welcome) {
            log.record(welcome.who(), SecurityEvent.Kind.SIGN_IN, "");
        }
        return outcome;
    }

    /** Those from the subnet of this request. */
    void forgiveWrongPasswords(String login) {
        signInThrottle.forgive(triesName(login), RequestOrigin.current().net());
    }

    /** Computes the hash between two transactions, because it would keep a database connection from others. */
    private SignIn tryPassword(String login, String password) {
        String name = triesName(login);
        String net = RequestOrigin.current().net();
        long wait = signInThrottle.take(name, net);
        if (wait > 0) {
            return new WaitFirst(wait);
        }
        // the database takes more spellings as equal, and each of them would have tries of its own
        Optional<Account> found = databases
                .inControlTransaction(() -> accountRepository.findByLogin(login))
                .filter(account -> !account.passwordHash().isEmpty()
                        && triesName(account.login()).equals(name));
        String hash = found.map(Account::passwordHash).orElse(hashOfNobody);
        Optional<SignedInUser> who =
                PasswordHasher.fits(password, hash) ? found.flatMap(this::unchanged) : Optional.empty();
        if (who.isEmpty()) {
            found.ifPresent(log::recordRefusalLater);
            return new WrongNameOrPassword();
        }
        signInThrottle.forgive(name, net);
        return new Welcome(who.get());
    }

    static String triesName(String login) {
        return "password " + Normalizer.normalize(login, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    }

    /** Empty when the account is disabled, or got another password while the hash was computed. */
    private Optional<SignedInUser> unchanged(Account before) {
        return databases.inControlTransaction(() -> Optional.of(
                        accountRepository.find(before.id()).orElseThrow())
                .filter(now -> !now.disabled() && now.passwordHash().equals(before.passwordHash()))
                .map(now -> accountOrganisationRepository.describe(now)));
    }

    /** Asks a signed-in person for the password again; returns the key of a text when it is not accepted. */
    public Optional<String> refusePassword(SignedInUser who, String password) {
        String login = login(who.accountId());
        return switch (PasswordHasher.SLOTS.work(() -> tryPassword(login, password))) {
            case Welcome welcome -> Optional.empty();
            case WaitFirst wait -> Optional.of("password.wait");
            case WrongNameOrPassword wrong -> Optional.of("password.old-wrong");
        };
    }

    /** The permissions of an account, at most two seconds old; empty when the account is disabled. */
    public Optional<AccountPermissions> standing(String accountId) {
        return standings.get(
                accountId,
                id -> databases.inControlTransaction(() -> accountRepository
                        .find(id)
                        .filter(account -> !account.disabled())
                        .map(account -> new AccountPermissions(
                                accountOrganisationRepository.describe(account), account.version()))));
    }

    void disable(Account account) {
        account.disable(clock.millis());
    }

    /** Ends what a changed account may not keep. Nothing of it comes back with a later change. */
    void endWhatOutlasts(Account account, boolean heldOffice) {
        if (account.disabled()) {
            apiKeyRepository.revokeAll(account.id(), clock.millis());
        }
        if (!account.holdsOffice()) {
            endGrantsOf(account);
            if (heldOffice) {
                account.demote(clock.millis());
            }
        }
    }

    /** Ends the access that this account has given: its open links, those of people who came in by its provider, and all that names it as grantor. */
    void endGrantsOf(Account account) {
        account.endGrants();
        List<String> federated = accountRepository.federatedThrough(account.id());
        secretLinkService.endGrantedBy(
                Stream.concat(Stream.of(account.id()), federated.stream()).toList());
        // their sessions end at once, not at the next renewal
        accountOrganisationRepository.deleteProviderGrants(federated);
        federated.forEach(id -> accountRepository.lock(id).orElseThrow().endSessions());
        databases.afterCommit(() -> federated.forEach(this::changed));
    }

    /** Closes an account, and deletes the personal data and the secrets that belong to it. */
    void erase(Account account) {
        invitationRepository.deleteOfLogin(account.organisationId(), account.login());
        account.close(clock.millis());
        accountRepository.deletePersonalRows(account.id());
        // the row of a revoked key keeps its passport grants ended, which otherwise outlive the organisation
        apiKeyRepository.deleteUnrevoked(account.id());
        apiKeyRepository.eraseLabels(account.id());
    }

    /** Drops the cached permissions of a changed account. Other web nodes notice the change within two seconds. */
    void changed(String accountId) {
        standings.invalidate(accountId);
    }

    /** Whether the account signs in at its organisation's identity provider. */
    public boolean isFederated(String accountId) {
        return databases.inControlTransaction(
                () -> accountRepository.find(accountId).orElseThrow().federated());
    }

    /** The sign-in name of an account. */
    public String login(String accountId) {
        return databases.inControlTransaction(
                () -> accountRepository.find(accountId).orElseThrow().login());
    }

    /** The account with this sign-in name, as after signing in; for start-up work in a user's name. */
    public Optional<SignedInUser> byLogin(String login) {
        return databases.inControlTransaction(() ->
                accountRepository.findByLogin(login).map(account -> accountOrganisationRepository.describe(account)));
    }

    /** The account with this id, as after signing in; for work that continues after its user has signed out. */
    public Optional<SignedInUser> byId(String accountId) {
        return databases.inControlTransaction(() ->
                accountRepository.find(accountId).map(account -> accountOrganisationRepository.describe(account)));
    }

    /** The ids of an organisation's enabled accounts with one of these roles, for notifications. */
    public List<String> having(OrganisationId organisation, Set<Role> roles) {
        return enabled(organisation, account -> account.roles().stream().anyMatch(roles::contains));
    }

    public PersonDirectory people(OrganisationId organisation) {
        return new PersonDirectory(
                databases.inControlTransaction(() -> accountRepository.ofOrganisation(organisation)));
    }

    /** The ids of an organisation's enabled administrators. */
    public List<String> administrators(OrganisationId organisation) {
        return enabled(organisation, Account::leads);
    }

    private List<String> enabled(OrganisationId organisation, Predicate<Account> wanted) {
        return databases.inControlTransaction(() -> accountRepository.ofOrganisation(organisation)).stream()
                .filter(account -> !account.disabled() && wanted.test(account))
                .map(Account::id)
                .toList();
    }

    /** Gives the administrators of a partner that has become a brand the brand's roles beside their own; repeatable. */
    public void makeBrandAdministrators(OrganisationId organisation) {
        databases
                .inControlTransaction(() -> {
                    List<Account> leaders = accountRepository.ofOrganisation(organisation).stream()
                            .filter(account ->
                                    account.leads() && !account.roles().contains(Role.BRAND_ADMIN))
                            .toList();
                    leaders.forEach(account -> account.takeRoles(
                            Stream.concat(account.roles().stream(), Stream.of(Role.BRAND_ADMIN, Role.BRAND_USER))
                                    .collect(Collectors.toSet())));
                    return leaders;
                })
                .forEach(account -> changed(account.id()));
    }
}
