package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.background.BackgroundExecutor;
import com.jitrace.app.organisation.credential.PasswordHasher;
import com.jitrace.app.organisation.credential.PasswordRule;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.mail.MailContent;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Lets users who lost their password choose a new one by a secret link. */
@ApplicationScoped
public class PasswordLinkService {

    public sealed interface Choice permits Chosen, NotChosen {}

    /** The password was changed, and every session of the account has ended. */
    public record Chosen(String login) implements Choice {}

    /**
     * The password was not changed.
     *
     * @param code key of the text that says what to do
     */
    public record NotChosen(String code) implements Choice {}

    private final Databases databases;
    private final AccountService accountService;
    private final SecurityLog log;
    private final Clock clock;
    private final RandomGenerator random;
    private final AccountOrganisationRepository accountOrganisationRepository;
    private final AccountRepository accountRepository;
    private final ApiKeyRepository apiKeyRepository;
    private final AccountMailSettingsRepository accountMailSettingsRepository;

    @Inject
    private MailQueue mail;

    @Inject
    private BackgroundExecutor background;

    private final SecretLinkService secretLinkService;
    private final PasswordLinkHandler passwordLinkHandler;

    @Inject
    PasswordLinkService(
            Databases databases,
            AccountService accountService,
            SecurityLog log,
            Clock clock,
            RandomGenerator random,
            AccountOrganisationRepository accountOrganisationRepository,
            AccountRepository accountRepository,
            ApiKeyRepository apiKeyRepository,
            AccountMailSettingsRepository accountMailSettingsRepository,
            SecretLinkService secretLinkService,
            PasswordLinkHandler passwordLinkHandler) {
        this.databases = databases;
        this.accountService = accountService;
        this.log = log;
        this.clock = clock;
        this.random = random;
        this.accountOrganisationRepository = accountOrganisationRepository;
        this.accountRepository = accountRepository;
        this.apiKeyRepository = apiKeyRepository;
        this.accountMailSettingsRepository = accountMailSettingsRepository;

        this.secretLinkService = secretLinkService;
        this.passwordLinkHandler = passwordLinkHandler;
    }

    /** Creates a link for this account and returns its token, which cannot be shown again; earlier links become invalid. */
    String make(Account account, String byAccount, boolean pending) {
        return secretLinkService
                .replace(PasswordLinkHandler.newLink(account, byAccount).pending(pending))
                .secret()
                .reveal();
    }

    /** The links that wait for a second operator. */
    List<SecretLink> unconfirmed() {
        return secretLinkService.listPending(SecretLinkPurpose.PASSWORD).stream()
                .filter(link -> PasswordLinkHandler.isCurrent(
                        link, accountRepository.find(link.subject()).orElseThrow()))
                .toList();
    }

    /**
     * Sends a link to the confirmed address of this account, if there is one. Anyone can ask, so it ends no other link, and it works after the answer,
     * whose time must not tell whether the name exists.
     */
    public void sendTo(String login) {
        background.execute(() -> databases.inControlTransaction(() -> {
            accountRepository
                    .findByLogin(login)
                    .filter(account -> !account.disabled())
                    .ifPresent(account -> send(account));
            return true;
        }));
    }

    private void send(Account account) {
        accountMailSettingsRepository
                .findOrNew(account.id())
                .recipient()
                .filter(to -> mail.refusal(to, "password").isEmpty())
                .ifPresent(to -> {
                    String link = secretLinkService
                            .issue(PasswordLinkHandler.newLink(account, account.id()))
                            .address();
                    mail.add(account.organisationId(), MailContent.of(to, "password", link, account.login()));
                });
    }

    /**
     * Creates a link for an operator. Only start-up work calls it, at the request of a person who can write into the data folder. Empty when no
     * enabled operator has this sign-in name.
     */
    public Optional<String> makeForOperator(String login) {
        Optional<Account> operator = databases
                .inControlTransaction(() -> accountRepository.findByLogin(login))
                .filter(account -> account.roles().contains(Role.OPERATOR) && !account.disabled());
        Optional<String> token = operator.map(
                account -> databases.inControlTransaction(() -> make(account, SecurityLog.INSTALLATION, false)));
        operator.ifPresent(account -> log.recordOfInstallation(
                new OrganisationId(account.organisationId()), SecurityEvent.Kind.PASSWORD_LINK, login));
        return token;
    }

    /** The sign-in name for this link, while it is valid. */
    public Optional<String> login(String token) {
        return databases.inControlTransaction(
                () -> open(token).map(open -> open.account().login()));
    }

    /** Sets the password; the link cannot be used again. */
    public Choice choose(String token, String password) {
        Optional<String> login = login(token);
        Optional<String> fault = login.flatMap(name -> PasswordRule.fault(password, name));
        if (login.isEmpty() || fault.isPresent()) {
            return new NotChosen(fault.orElse("password.link-gone"));
        }
        String hash = PasswordHasher.hash(password, random);
        Optional<SignedInUser> who = databases.inControlTransaction(() -> open(token)
                .filter(open -> secretLinkService.use(open.link()))
                .map(open -> {
                    Account account = open.account();
                    String maker = open.link().accountId();
                    if (!maker.equals(account.id())) {
                        handOver(account, maker);
                    }
                    account.newPassword(hash);
                    return accountOrganisationRepository.describe(account);
                }));
        who.ifPresent(person -> {
            accountService.changed(person.accountId());
            accountService.forgiveWrongPasswords(login.get());
            log.record(person, SecurityEvent.Kind.PASSWORD_BY_LINK, "");
        });
        return who.isPresent() ? new Chosen(login.get()) : new NotChosen("password.link-gone");
    }

    /** A helper's link also takes an account back from an intruder, so its other ways to sign in, its API keys and the access that it has given end. */
    private void handOver(Account account, String helper) {
        accountRepository.noteReset(account, helper, clock.millis());
        AccountMailSettings box = accountMailSettingsRepository.findOrNew(account.id());
        box.recipient()
                .ifPresent(to -> mail.add(
                        account.organisationId(),
                        MailContent.of(to, "helped", "/console/account.xhtml", account.login())));
        box.clear();
        accountOrganisationRepository.deleteFactors(account.id());
        apiKeyRepository.revokeAll(account.id(), clock.millis());
        accountService.endGrantsOf(account);
    }

    private Optional<PasswordLinkHandler.OpenAccount> open(String token) {
        return secretLinkService.open(token, passwordLinkHandler);
    }
}
