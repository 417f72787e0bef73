package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.jitrace.launcher.RunningPlatform;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Where the packed database cannot run, the demo is made and answered on the {@code mariadbd} of the machine. */
@Tag("deep-installation")
class InstalledDatabaseIT {
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES) // it seeds a demo of its own
    void debiansServerRunsTheMainJob() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/mariadbd")), "install mariadb-server-core");
        Path home = Running.newHome("installed");
        Files.writeString(
                Files.createDirectories(home.resolve("mariadb-11.4.5/bin")).resolve("mariadbd"), "no program");
        // a name of its own keeps the demo from being copied with the packed server's data
        try (RunningPlatform platform =
                Running.start(home, Map.of("JITRACE_DEMO", "true", "JITRACE_OPERATOR_NAME", "Operators"))) {
            Client brand = Client.of(platform.url(), "brand-admin");
            for (String state : List.of("OPEN", "SOLD", "RECALLED")) {
                String address = Client.row(Client.demo(platform.url()).getJsonArray("items"), "state", state)
                        .getString("url");
                String item = URI.create(address)
                        .getPath()
                        .replace("/01/", "/api/v1/items/")
                        .replace("/21/", "/");
                assertThat(brand.get(item).asJsonObject().getString("state")).isEqualTo(state);
            }
            assertThat(Files.readString(home.resolve("log/mariadbd.log"))).contains("/usr/sbin/mariadbd: ready");
        }
    }
}
