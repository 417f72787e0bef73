package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.jitrace.app.organisation.tenancy.StartRefusedException;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.chain.gateway.ChainGateway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An installation does not start with the chain of another one, nor with an older copy of its own. */
class ChainIdentityGuardTest {
    private final TestApplication application = TestApplication.running();
    private final ChainIdentityGuard chainIdentityGuard = application.the(ChainIdentityGuard.class);
    private long height;

    private void cursor(String change) {
        TestSessions.inControlTransaction(
                session -> session.createNativeMutationQuery("update projection_cursor set " + change)
                        .executeUpdate());
    }

    private String known() {
        return TestSessions.inControlTransaction(
                session -> session.find(ControlProjectionCursor.class, ControlProjectionCursor.ONLY)
                        .chainId()
                        .orElse(""));
    }

    @BeforeEach
    void remember() {
        height = application.the(CodeBatchIssuerRepository.class).height();
    }

    @AfterEach
    void putBack() {
        cursor("chain_id = null, height = " + height);
    }

    @Test
    void theFirstStartStoresTheChainAndAnotherChainIsRefused() {
        cursor("chain_id = null");
        chainIdentityGuard.check();
        assertThat(known())
                .isEqualTo(application.the(ChainGateway.class).genesis().chainId());
        chainIdentityGuard.check();
        cursor("chain_id = '" + "a".repeat(64) + "'");
        assertThatExceptionOfType(StartRefusedException.class)
                .isThrownBy(chainIdentityGuard::check)
                .withMessageContaining("belong to the chain aaaa");
        assertThat(known()).startsWith("aaaa");
    }

    @Test
    void aChainThatEndsBeforeWhatTheDatabasesHaveSeenIsRefused() {
        long end = application.the(ChainGateway.class).head().height();
        cursor("height = " + (end + 1));
        assertThatExceptionOfType(StartRefusedException.class)
                .isThrownBy(chainIdentityGuard::check)
                .withMessageContaining("have seen block " + (end + 1));
        cursor("height = " + end);
        chainIdentityGuard.check();
    }
}
