package com.jitrace.app.organisation.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ApiKeySettingsTest {
    @Test
    void aKeyEndsAfterAYearAtTheLatestAndAtOnceWhenRevoked() {
        ApiKey key = new ApiKey(
                "hash",
                "id",
                "account",
                new ApiKeySettings(" till ", Set.of(ApiKeyScope.READ), Duration.ofDays(1)),
                1000);
        assertThat(key.label()).isEqualTo("till");
        assertThat(key.validAt(1000)).isTrue();
        assertThat(key.validAt(1000 + Duration.ofDays(1).toMillis())).isFalse();
        key.revoke(2000);
        assertThat(key.validAt(2001)).isFalse();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ApiKeySettings("x", Set.of(ApiKeyScope.READ), Duration.ofDays(367)));
        assertThatIllegalArgumentException().isThrownBy(() -> new ApiKeySettings("x", Set.of(), Duration.ofDays(1)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new ApiKeySettings(" ", Set.of(ApiKeyScope.ALL), Duration.ofDays(1)));
    }

    @Test
    void whateverAnAccountMayDoHasANumberOfItsOwn() {
        Account account = new Account("id", "a".repeat(32), "anne", "Anne", "hash", Set.of(Role.BRAND_USER));
        int first = account.version();
        account.takeRoles(Set.of(Role.BRAND_ADMIN));
        int second = account.version();
        account.disable(5);
        int third = account.version();
        account.newPassword("other");
        assertThat(Set.of(first, second, third, account.version())).hasSize(4);
        assertThat(account.leads()).isTrue();
        assertThat(account.disabled()).isTrue();
    }
}
