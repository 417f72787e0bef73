package com.jitrace.launcher.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.PortOwnerFinder;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.settings.LauncherSettings.Login;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExternalDatabaseTest {
    @TempDir
    private Path place;

    private final List<String> said = new ArrayList<>();
    private final CountDownLatch missed = new CountDownLatch(1);

    @Test
    void aServerThatNeverComesIsNamed() {
        int port = PortOwnerFinder.choose("127.0.0.1", 0);
        assertThatThrownBy(() -> check(port, Duration.ofMillis(200)))
                .hasMessageContaining("cannot be used by the administrator admin")
                .hasMessageContaining("JITRACE_DB_URL");
        assertThat(said).singleElement().asString().contains("does not answer yet");
    }

    @Test
    void aServerThatIsLateIsAskedOnceItIsThere() throws Exception {
        int port = PortOwnerFinder.choose("127.0.0.1", 0);
        CompletableFuture<Integer> calls = new CompletableFuture<>();
        Thread late = new Thread(() -> calls.complete(answerLate(port)));
        late.start();
        // what answers here is no database, so that the login fails, but only after the server was there
        assertThatThrownBy(() -> check(port, Duration.ofMinutes(2))).hasMessageContaining("administrator");
        assertThat(calls.get()).isEqualTo(2);
        assertThat(said).hasSize(1);
    }

    /**
     * Begins once it was missed.
     *
     * @return the number of calls: one that looks whether the server is there, and one that wants to sign in
     */
    private int answerLate(int port) {
        try {
            missed.await();
            try (ServerSocket server = new ServerSocket(port, 5, InetAddress.getByName("127.0.0.1"))) {
                server.accept().close();
                server.accept().close();
                return 2;
            }
        } catch (IOException | InterruptedException e) {
            return -1;
        }
    }

    private void check(int port, Duration upWithin) {
        try (DataFolder folder = DataFolder.open(place, line -> {})) {
            External choice = new External(
                    External.FIRST,
                    "jdbc:mysql://127.0.0.1:" + port + "/",
                    new Login("admin", "secret"),
                    new Login("pool", "secret"),
                    Optional.empty());
            ExternalDatabase.check(choice, folder, upWithin, line -> {
                        said.add(line);
                        missed.countDown();
                    })
                    .close();
        }
    }
}
