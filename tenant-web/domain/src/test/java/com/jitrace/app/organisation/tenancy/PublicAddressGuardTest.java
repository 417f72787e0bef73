package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.jitrace.app.testing.TestApplication;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PublicAddressGuardTest {
    private static final Optional<String> OLD = Optional.of("https://old.example");
    private static final Optional<String> NEW = Optional.of("https://new.example");
    private static final Optional<String> NONE = Optional.empty();

    private final PublicAddressGuard guard = TestApplication.running().the(PublicAddressGuard.class);

    @Test
    void theFirstPublicAddressStaysUntilAMoveNamesIt() {
        guard.check(NONE, NONE);
        guard.check(OLD, NONE);
        guard.check(OLD, NONE);

        assertRefused(NEW, NONE, OLD);
        assertRefused(NONE, NONE, OLD);
        assertRefused(NEW, NEW, OLD);

        guard.check(NEW, OLD);
        guard.check(NEW, OLD);
        assertRefused(Optional.of("https://third.example"), OLD, NEW);
        guard.check(NONE, NEW);
    }

    private void assertRefused(Optional<String> address, Optional<String> movedFrom, Optional<String> stored) {
        assertThatExceptionOfType(StartRefusedException.class)
                .isThrownBy(() -> guard.check(address, movedFrom))
                .withMessageEndingWith("JITRACE_MOVED_FROM=" + stored.orElseThrow());
    }
}
