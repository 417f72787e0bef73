package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.mail.MailContent;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.mail.QueuedMail;
import com.jitrace.app.organisation.mail.QueuedMailRepository;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets each signed-in person choose their address, and what is sent to it how often. */
@ApplicationScoped
public class MailPreferenceService {

    private final Databases databases;
    private final AccountService accountService;
    private final MailQueue mail;
    private final SecurityLog log;
    private final CurrentUser user;
    private final AccountRepository accountRepository;
    private final AccountMailSettingsRepository accountMailSettingsRepository;

    private final QueuedMailRepository queuedMailRepository;
    private final SecretLinkService secretLinkService;
    private final MailAddressLinkHandler mailAddressLinkHandler;

    @Inject
    MailPreferenceService(
            Databases databases,
            AccountService accountService,
            MailQueue mail,
            SecurityLog log,
            CurrentUser user,
            AccountRepository accountRepository,
            AccountMailSettingsRepository accountMailSettingsRepository,
            QueuedMailRepository queuedMailRepository,
            SecretLinkService secretLinkService,
            MailAddressLinkHandler mailAddressLinkHandler) {
        this.databases = databases;
        this.accountService = accountService;
        this.mail = mail;
        this.log = log;
        this.user = user;
        this.accountRepository = accountRepository;
        this.accountMailSettingsRepository = accountMailSettingsRepository;

        this.queuedMailRepository = queuedMailRepository;
        this.secretLinkService = secretLinkService;
        this.mailAddressLinkHandler = mailAddressLinkHandler;
    }

    public AccountMailSettings own() {
        return databases.inControlTransaction(
                () -> accountMailSettingsRepository.findOrNew(user.required().accountId()));
    }

    /** Sends a link to a new address; returns the key of a text when it is refused. It takes the password, because the address can replace it. */
    public Optional<String> ask(MailRecipient to, String password) {
        RequestOrigin.requireRecentFactor();
        SignedInUser who = user.required();

        return accountService
                .refusePassword(who, password)
                .or(() -> databases.inControlTransaction(() -> {
                    Optional<String> refusal = mail.refusal(to, "address");
                    if (refusal.isEmpty()) {
                        SecretLinkService.IssuedLink link = secretLinkService.replace(
                                new NewSecretLink(SecretLinkPurpose.MAIL_ADDRESS, who.accountId())
                                        .into(who.organisation(), who.accountId()));
                        accountMailSettingsRepository
                                .findOrInsert(who.accountId())
                                .want(to, link.expiresAt());
                        mail.add(who.organisationId(), MailContent.of(to, "address", link.address()));
                    }
                    return refusal;
                }));
    }

    /** False if the link has ended, or is not for the signed-in person. */
    public boolean confirm(String token) {
        Optional<MailRecipient> wanted = databases.inControlTransaction(() -> secretLinkService
                .open(token, mailAddressLinkHandler)
                .filter(open -> secretLinkService.use(open.link()))
                .map(MailAddressLinkHandler.WantedAddress::to));
        wanted.ifPresent(to -> replace(box -> box.confirm(to)));
        return wanted.isPresent();
    }

    public void remove() {
        replace(AccountMailSettings::clear);
    }

    /** The address that ends is told, and the links for a new password that it got end too. */
    private void replace(Consumer<AccountMailSettings> change) {
        SignedInUser who = user.required();
        databases.inControlTransaction(() -> {
            AccountMailSettings box = accountMailSettingsRepository.findOrInsert(who.accountId());
            box.recipient()
                    .ifPresent(old -> mail.add(
                            who.organisationId(), MailContent.of(old, "address-ended", "/console/mail.xhtml")));
            secretLinkService.end(SecretLinkPurpose.PASSWORD, who.accountId());
            change.accept(box);
            return true;
        });
        log.record(who, SecurityEvent.Kind.MAIL_ADDRESS, "");
    }

    public void choose(Map<AccountMailSettings.Topic, AccountMailSettings.Pace> paces, Language language) {
        databases.inControlTransaction(() -> {
            accountMailSettingsRepository
                    .findOrInsert(user.required().accountId())
                    .choose(paces, language);
            return true;
        });
    }

    /** Undelivered e-mails: the user's own; for administrators those of the organisation, for leading operators those to applicants too. */
    public List<QueuedMail> undelivered() {
        SignedInUser who = user.required();
        AccountMailSettings own = own();
        return databases.inControlTransaction(() -> {
            boolean leads =
                    accountRepository.find(who.accountId()).orElseThrow().leads();
            return queuedMailRepository
                    .undelivered(
                            who.has(Role.OPERATOR)
                                    ? List.of(who.organisationId(), MailQueue.APPLICANTS)
                                    : List.of(who.organisationId()))
                    .stream()
                    .filter(one -> leads || List.of(own.address(), own.wanted()).contains(one.address()))
                    .toList();
        });
    }
}
