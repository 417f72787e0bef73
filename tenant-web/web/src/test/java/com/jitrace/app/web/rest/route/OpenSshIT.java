package com.jitrace.app.web.rest.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** SFTP routes against Debian's OpenSSH server, which has a host key of each type. */
@Tag("deep-connectors")
class OpenSshIT {
    private static final TestBrand BRAND = TestBrand.shared();

    @ParameterizedTest
    @CsvSource({"ed25519, rsa", "rsa, ecdsa", "ecdsa, ed25519", "ed25519, pem"})
    void eachKeyTypeWorksForTheServerAndForTheUser(String hostKey, String userKey) throws IOException {
        Path server = Path.of(JsonPeer.setting("JITRACE_OPENSSH_FOLDER"));
        Path folder = Files.createTempDirectory(server, userKey);
        Files.setOwner(folder, Files.getOwner(server));
        Batch wine = BRAND.released(BRAND.product("To OpenSSH"), 1);
        String fingerprint = Files.readString(server.resolve("host-" + hostKey + ".fingerprint"))
                .strip();
        Body settings = Body.of("sftp-address", JsonPeer.setting("JITRACE_OPENSSH") + folder)
                .and("table", "stock")
                // with the line ends that a browser sends
                .and(
                        "sftp-private-key",
                        Files.readString(server.resolve("user-" + userKey)).replace("\n", "\r\n"));
        try (TestRoute route = TestRoute.of(BRAND.admin, "tables-out", "SFTP", settings)) {
            assertThat(route.run()).containsExactly("routes.host-key");
            assertThat(route.read().toString()).contains(fingerprint);

            route.change(settings.and("sftp-host-key", fingerprint)).expect(200);
            route.runToEnd();
            assertThat(new Trays(folder).only("out", ".csv")).content().contains(wine.ref());
        }
    }
}
