package com.jitrace.app.organisation.credential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;

class PasswordHasherTest {
    @Test
    void onlyTheSamePasswordFits() {
        String stored = PasswordHasher.hash("correct horse battery", new Random(1));
        assertThat(stored).startsWith("$argon2id$v=19$m=19456,t=2,p=1$");
        assertThat(PasswordHasher.fits("correct horse battery", stored)).isTrue();
        assertThat(PasswordHasher.fits("correct horse batterz", stored)).isFalse();
        assertThat(PasswordHasher.fits("correct horse battery", "plain")).isFalse();
    }

    @Test
    void twoAccountsWithOnePasswordHaveDifferentHashes() {
        assertThat(PasswordHasher.hash("correct horse battery", new Random(1)))
                .isNotEqualTo(PasswordHasher.hash("correct horse battery", new Random(2)));
    }

    @Test
    void aShortPasswordIsRefusedWithItsLength() {
        assertThatThrownBy(() -> PasswordHasher.hash("short", new Random(1))).hasMessageContaining("12 to 200");
    }
}
