package com.jitrace.launcher.database;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A data folder and a database that do not belong together are refused before any chain is made. */
class InstalledDatabaseStateTest {
    private static final String URL = "jdbc:mysql://127.0.0.1:1/";
    /** SHA-256 of the tag of a genesis and "{}". */
    private static final String CHAIN = "2915cbbed69b98395e0ef740230d861722d7450e08c13d38811a38f876663f04";

    @TempDir
    Path home;

    private static InstalledDatabaseState with(int organisations, String chain) {
        return new InstalledDatabaseState(
                List.of("jitracecontrol"), organisations, 7, Optional.of(chain).filter(id -> !id.isEmpty()));
    }

    @Test
    void anEmptyFolderMakesNoSecondChainForOrganisationsThatHaveOne() {
        InstalledDatabaseState.NOTHING.refuseOtherChain(URL, home, Path.of("chain.jar"));
        with(0, "").refuseOtherChain(URL, home, Path.of("chain.jar"));
        assertThatExceptionOfType(StartFailedException.class)
                .isThrownBy(() -> with(3, "").refuseOtherChain(URL, home, Path.of("chain.jar")))
                .withMessageContainingAll("has organisations already (3)", home + " has no chain", "chain.jar join");
        assertThatExceptionOfType(StartFailedException.class)
                .isThrownBy(() -> with(0, CHAIN).refuseOtherChain(URL, home, Path.of("chain.jar")));
    }

    @Test
    void theChainOfAnotherInstallationIsRefused() throws IOException {
        Files.createDirectories(home.resolve("chain"));
        Files.writeString(home.resolve("chain/genesis.json"), "{}");
        with(3, "").refuseOtherChain(URL, home, Path.of("chain.jar"));
        with(3, CHAIN).refuseOtherChain(URL, home, Path.of("chain.jar"));
        assertThatExceptionOfType(StartFailedException.class)
                .isThrownBy(() -> with(3, "a".repeat(64)).refuseOtherChain(URL, home, Path.of("chain.jar")))
                .withMessageContainingAll("belongs to the chain aaaa", "holds the chain " + CHAIN);
    }
}
