package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkHandler;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.mail.MailRecipient;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Opens the address that waits for its confirmation, but only for the signed-in person who asked for it. So a mistyped address gives a stranger nothing. */
@Dependent
class MailAddressLinkHandler implements SecretLinkHandler<MailAddressLinkHandler.WantedAddress> {
    record WantedAddress(SecretLink link, MailRecipient to) {}

    private final CurrentUser currentUser;
    private final AccountMailSettingsRepository accountMailSettingsRepository;

    @Inject
    MailAddressLinkHandler(CurrentUser currentUser, AccountMailSettingsRepository accountMailSettingsRepository) {
        this.currentUser = currentUser;
        this.accountMailSettingsRepository = accountMailSettingsRepository;
    }

    @Override
    public SecretLinkPurpose purpose() {
        return SecretLinkPurpose.MAIL_ADDRESS;
    }

    @Override
    public Optional<MailAddressLinkHandler.WantedAddress> open(SecretLink link) {
        return Optional.of(currentUser.required().accountId())
                .filter(link.subject()::equals)
                .flatMap(accountId ->
                        accountMailSettingsRepository.findOrNew(accountId).wantedRecipient())
                .map(to -> new WantedAddress(link, to));
    }
}
