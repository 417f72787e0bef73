package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.credential.PasswordHasher;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.security.SecureRandom;
import java.util.Set;

/** Accounts of tests share one hash of their password, because a hash takes longer than most tests. */
public final class TestAccounts {
    private static final String HASH = PasswordHasher.hash("a password of a test", new SecureRandom());

    private TestAccounts() {}

    public static void open(
            AccountService accountService, OrganisationId organisation, String login, String name, Role role) {
        accountService.openWithHash(organisation, login, name, HASH, Set.of(role));
    }
}
