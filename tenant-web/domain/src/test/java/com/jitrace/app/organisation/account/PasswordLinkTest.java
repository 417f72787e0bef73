package com.jitrace.app.organisation.account;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class PasswordLinkTest {
    private static final long MADE = 1_000_000;
    private static final long ENDS = MADE + PasswordLinkService.VALID.toMillis();
    private final Account anne = account("a", "anne@helan", Role.BRAND_USER);
    private final PasswordLink link = new PasswordLink("hash", anne, "b".repeat(32), MADE, ENDS);

    @Test
    void itOpensItsAccountForADayAndOnce() {
        assertThat(PasswordLinkService.VALID).hasHours(24);
        assertThat(link.opens(anne, MADE)).isTrue();
        assertThat(link.opens(anne, ENDS - 1)).isTrue();
        assertThat(link.opens(anne, ENDS)).isFalse();
        link.use(MADE);
        assertThat(link.opens(anne, MADE)).isFalse();
    }

    @Test
    void itOpensNoOtherAccount() {
        assertThat(link.opens(account("c", "wei@helan", Role.BRAND_USER), MADE)).isFalse();
    }

    @Test
    void itIsOverWhenThePasswordWasChangedOrTheAccountDisabled() {
        anne.newPassword("another hash");
        assertThat(link.opens(anne, MADE)).isFalse();
        PasswordLink second = new PasswordLink("hash", anne, "b".repeat(32), MADE, ENDS);
        anne.disable(MADE);
        assertThat(second.opens(anne, MADE)).isFalse();
        assertThat(new PasswordLink("hash", anne, "b".repeat(32), MADE, ENDS).opens(anne, MADE))
                .as("made while the account is disabled")
                .isFalse();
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
