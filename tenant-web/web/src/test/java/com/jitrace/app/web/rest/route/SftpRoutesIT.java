package com.jitrace.app.web.rest.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.file.virtualfs.VirtualFileSystemFactory;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.server.ServerBuilder;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.sftp.SftpModuleProperties;
import org.apache.sshd.sftp.server.SftpSubsystemFactory;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Routes against an SFTP server of the test's own, which speaks version 3 as OpenSSH does. */
class SftpRoutesIT {
    private static final TestBrand BRAND = TestBrand.shared();

    private final SshServer server = SshServer.setUpDefaultServer();
    private final List<String> passwords = new CopyOnWriteArrayList<>();
    private final KeyPair hostKey;
    private final KeyPair otherHostKey;
    private final KeyPair userKey;

    SftpRoutesIT() throws GeneralSecurityException {
        hostKey = KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, 256);
        otherHostKey = KeyUtils.generateKeyPair(KeyPairProvider.ECDSA_SHA2_NISTP256, 256);
        userKey = KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, 256);
    }

    private Body serve(Path home) throws IOException {
        server.setHost("127.0.0.1");
        // the default, sntrup761, takes a second for each connection
        server.setKeyExchangeFactories(List.of(ServerBuilder.DH2KEX.apply(BuiltinDHFactories.curve25519)));
        server.setKeyPairProvider(KeyPairProvider.wrap(otherHostKey, hostKey));
        server.setPasswordAuthenticator(
                (user, password, session) -> passwords.add(password) && password.equals("right"));
        server.setPublickeyAuthenticator((user, key, session) -> KeyUtils.compareKeys(key, userKey.getPublic()));
        server.setFileSystemFactory(new VirtualFileSystemFactory(home));
        server.setSubsystemFactories(List.of(new SftpSubsystemFactory()));
        SftpModuleProperties.SFTP_VERSION.set(server, 3);
        server.start();
        return Body.of("sftp-address", "sftp://erp@127.0.0.1:" + server.getPort() + "/~/");
    }

    @AfterEach
    void stop() throws IOException {
        server.stop(true);
    }

    @Test
    void onlyTheServerWithThePinnedKeyGetsThePasswordAndItsWorkbookIsRecorded(@TempDir Path home) throws IOException {
        Batch wine = BRAND.released(BRAND.product("By SFTP"), 1);
        Trays folder = new Trays(home);
        try (OutputStream file = Files.newOutputStream(folder.drop("day.xlsx"));
                Workbook workbook = new Workbook(file, "Till", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Sales");
            sheet.value(0, 0, "code");
            sheet.value(0, 1, "region");
            sheet.value(1, 0, wine.code(0));
            sheet.value(1, 1, "Hamburg");
        }
        Body settings = serve(home).and("act", "sell");
        String fingerprint = KeyUtils.getFingerPrint(hostKey.getPublic());
        try (TestRoute route = TestRoute.of(
                BRAND.admin,
                "tables-in",
                "SFTP",
                settings.and("sftp-password", "wrong")
                        .and("sftp-host-key", KeyUtils.getFingerPrint(userKey.getPublic())))) {
            assertThat(route.run()).containsExactly("routes.host-key");
            assertThat(route.read().toString()).contains(fingerprint);
            assertThat(passwords).isEmpty();

            route.change(settings.and("sftp-host-key", fingerprint)).expect(200);
            assertThat(route.run()).containsExactly("routes.sign-in-refused");
            assertThat(passwords).contains("wrong");

            route.change(settings.and("sftp-host-key", fingerprint).and("sftp-password", "right"))
                    .expect(200);
            route.runToEnd();
            assertThat(folder.only("done", ".receipt.json")).content().contains("RECORDED");
            assertThat(wine.state(0)).isEqualTo("SOLD");
        }
    }

    @Test
    void aRouteWithAPrivateKeyDeliversItsFile(@TempDir Path home) throws IOException, GeneralSecurityException {
        Batch wine = BRAND.released(BRAND.product("To SFTP"), 1);
        ByteArrayOutputStream key = new ByteArrayOutputStream();
        OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(userKey, "", null, key);
        Body settings =
                serve(home).and("table", "stock").and("sftp-host-key", KeyUtils.getFingerPrint(hostKey.getPublic()));
        try (TestRoute route =
                TestRoute.of(BRAND.admin, "tables-out", "SFTP", settings.and("sftp-private-key", "no key"))) {
            assertThat(route.run()).containsExactly("routes.private-key");
            route.change(settings.and("sftp-private-key", key.toString(StandardCharsets.UTF_8)))
                    .expect(200);
            route.runToEnd();
            assertThat(new Trays(home).only("out", ".csv")).content().contains(wine.ref());

            server.stop(true);
            assertThat(route.run()).containsExactly("routes.files-failed");
        }
    }
}
