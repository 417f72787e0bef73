package com.jitrace.app.organisation.account;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PasswordLinkTest {
    private final Account anne = account("a", "anne@helan", Role.BRAND_USER);

    @Test
    void itIsOverWhenThePasswordWasChangedOrTheAccountDisabled() {
        SecretLink first = linkOfAnne();
        assertThat(PasswordLinkHandler.isCurrent(first, anne)).isTrue();
        anne.newPassword("another hash");
        assertThat(PasswordLinkHandler.isCurrent(first, anne)).isFalse();
        SecretLink second = linkOfAnne();
        anne.disable(1);
        assertThat(PasswordLinkHandler.isCurrent(second, anne)).isFalse();
        assertThat(PasswordLinkHandler.isCurrent(linkOfAnne(), anne))
                .as("made while the account is disabled")
                .isFalse();
    }

    private SecretLink linkOfAnne() {
        return new SecretLink(
                "hash", SecretLinkPurpose.PASSWORD, anne.id(), String.valueOf(anne.version()), "", 0, "", 1, false);
    }

    @Test
    void nobodyGetsOneForTheOwnAccountAnOperatorOrADisabledOne() {
        SignedInUser admin = account("d", "mei@helan", Role.BRAND_ADMIN).signedIn("Helan Estate");
        assertThat(PasswordResetService.refusal("a".repeat(32), Set.of(Role.BRAND_USER), false, admin))
                .isEmpty();
        assertThat(PasswordResetService.refusal("d".repeat(32), Set.of(Role.BRAND_ADMIN), false, admin))
                .contains("password.link-self");
        assertThat(PasswordResetService.refusal("a".repeat(32), Set.of(Role.OPERATOR), false, admin))
                .contains("password.link-operator");
        assertThat(PasswordResetService.refusal("a".repeat(32), Set.of(Role.BRAND_USER), true, admin))
                .contains("password.link-disabled");
    }

    private static Account account(String digit, String login, Role role) {
        return new Account(digit.repeat(32), "f".repeat(32), login, login, "hash", Set.of(role));
    }
}
