package com.jitrace.launcher.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Why the application does not run is read from its log and its health checks. */
class PayaraProcessTest {
    @Test
    void aRefusedStartIsNoFaultOfAPack() {
        String log = "Caused by: jakarta.ejb.EJBException: x\n"
                + "Caused by: com.jitrace.app.organisation.tenancy.StartRefusedException: The database is newer\n\tat a.b\n";
        assertThat(PayaraProcess.refused(log)).contains("The database is newer");
        assertThat(PayaraProcess.refused("Caused by: java.lang.IllegalStateException: x"))
                .isEmpty();
    }

    @Test
    void aHaltedNodeOrAWrongKeyDoesNotBecomeReadyByWaiting() {
        assertThat(PayaraProcess.neverReady(
                        "{\"data\":{\"database\":\"ok\",\"keys\":\"ok\",\"chain\":\"ok\",\"height\":3}}"))
                .isEmpty();
        assertThat(PayaraProcess.neverReady(
                        "{\"data\":{\"database\":\"does not answer\",\"keys\":\"not known\",\"chain\":\"ok\"}}"))
                .isEmpty();
        assertThat(PayaraProcess.neverReady("{\"keys\":\"ok\",\"chain\":\"this chain ends at height 3\"}"))
                .contains("this chain ends at height 3");
        assertThat(PayaraProcess.neverReady("{\"keys\": \"the key does not open\",\"chain\":\"ok\"}"))
                .contains("the key does not open");
    }

    @Test
    void aBeanThatDoesNotStartIsReportedByItsCause() {
        assertThat(PayaraProcess.firstTrouble("""
                        jakarta.ejb.EJBException: jakarta.ejb.CreateException: Initialization failed for Singleton ChainStarter
                        Caused by: jakarta.ejb.CreateException: Initialization failed for Singleton ChainStarter
                        Caused by: java.io.UncheckedIOException: the chain does not open: network.json is no description
                        """)).endsWith("network.json is no description");
    }
}
