package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkHandler;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/** Opens an enabled account whose password and permissions have not changed since the link was made. */
@Dependent
class PasswordLinkHandler implements SecretLinkHandler<PasswordLinkHandler.OpenAccount> {
    /** @param account is locked, so that of two simultaneous uses only one succeeds */
    record OpenAccount(SecretLink link, Account account) {}

    private final AccountRepository accountRepository;

    @Inject
    PasswordLinkHandler(AccountRepository accountRepository) {
        this.accountRepository = accountRepository;
    }

    @Override
    public SecretLinkPurpose purpose() {
        return SecretLinkPurpose.PASSWORD;
    }

    @Override
    public Optional<PasswordLinkHandler.OpenAccount> open(SecretLink link) {
        return accountRepository
                .lock(link.subject())
                .filter(account -> isCurrent(link, account))
                .map(account -> new OpenAccount(link, account));
    }

    static NewSecretLink newLink(Account account, String byAccount) {
        return new NewSecretLink(SecretLinkPurpose.PASSWORD, account.id())
                .into(new OrganisationId(account.organisationId()), byAccount)
                .withDetail(String.valueOf(account.version()));
    }

    static boolean isCurrent(SecretLink link, Account account) {
        return !account.disabled() && link.detail().equals(String.valueOf(account.version()));
    }
}
