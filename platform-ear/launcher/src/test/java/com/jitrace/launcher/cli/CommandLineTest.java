package com.jitrace.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.process.PortOwnerFinder;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineTest {
    @TempDir
    private Path root;

    private final Map<String, String> environment = new HashMap<>();
    private final List<String> said = new ArrayList<>();
    private Path conf;

    @BeforeEach
    void settle() throws IOException {
        conf = Files.writeString(
                root.resolve("my.conf"), "JITRACE_HOME=data\nJITRACE_BASE_URL=https://trace.example.com\n");
        environment.put("JITRACE_CONF", conf.toString());
        environment.put("JITRACE_PORT", Integer.toString(PortOwnerFinder.choose("127.0.0.1", 0)));
    }

    @Test
    void everyCommandStandsInTheHelp() {
        assertThat(run("--help")).isZero();
        assertThat(said()).contains("  start ", "  stop ", "  status ", "  doctor ");
        String help = said();
        assertThat(run("-h")).isZero();
        assertThat(said()).isEqualTo(help);
        assertThat(run("begin")).isEqualTo(CommandLine.WRONG_USE);
        assertThat(said()).contains("'begin'", "  doctor ");
        assertThat(run()).isEqualTo(CommandLine.WRONG_USE);
        assertThat(run("doctor", "now")).isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("'now'", "Usage: bin/jitrace doctor");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "start",
                "stop",
                "status",
                "doctor",
                "first-brand",
                "backup",
                "recovery-key",
                "restore",
                "mark-restored",
                "replace-key",
                "servers",
                "move",
                "ear",
                "upgrade"
            })
    void aCommandHasItsOwnHelpWhichNeedsNoSettings(String command) throws IOException {
        Files.delete(conf);
        assertThat(run(command, "--help")).isZero();
        assertThat(said()).startsWith("Usage: bin/jitrace " + command);
    }

    @ParameterizedTest
    @CsvSource({
        "1,start --now",
        "1,stop now",
        "1,status now",
        "1,replace-key now",
        "1,servers all",
        "1,backup one two",
        "1,backup --all",
        "1,backup --scheduled one",
        "1,recovery-key",
        "1,recovery-key burn",
        "1,restore",
        "1,restore a --newer b --without-newer",
        "1,mark-restored",
        "1,move Acme",
        "1,move Acme 0",
        "1,upgrade",
        "2,ear",
        "2,ear a.zip",
        "2,first-brand --name a --prefix 1 --admin b --days -1",
        "2,first-brand --name a --prefix 1 --admin b --codes many"
    })
    void wrongUsePrintsTheUsage(int code, String line) {
        assertThat(run(line.split(" "))).isEqualTo(code);
        assertThat(said()).contains("Usage: bin/jitrace " + line.split(" ")[0]);
    }

    @Test
    void aValueMayBeginWithAHyphenOrAnAtSign() throws IOException {
        run("move", "-hot Ltd", "2");
        assertThat(said()).contains("start JiTrace first");
        run("first-brand", "--name", "-hot Ltd", "--prefix", "4012345", "--admin", "@" + conf);
        assertThat(said()).contains("start it first");
    }

    @Test
    void anUpgradeMakesItsBackupInTheNamedPlace() throws IOException {
        Path script =
                Files.createFile(Files.createDirectory(root.resolve("bin")).resolve("jitrace"));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        Files.writeString(root.resolve("VERSION"), "1.0.0");
        assertThat(run("upgrade", root.toString(), root.resolve("a.zip").toString()))
                .isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("a.zip is no folder", "there is no backup");
    }

    @Test
    void leavingOutTheNewerChainMustBeAskedFor() {
        assertThat(run("restore", "a.tar.gz", "--keep-keys")).isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("Add --newer", "or --without-newer");
        assertThat(run("mark-restored", "2026-01-01T00:00:00Z")).isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("or --without-newer");
    }

    @Test
    void theVersionIsThatOfTheArchive() throws IOException {
        assertThat(run("version")).isEqualTo(CommandLine.FAILED);
        Files.writeString(root.resolve("VERSION"), "0.4.0-SNAPSHOT\n");
        Files.delete(conf);
        assertThat(run("--version")).isZero();
        assertThat(said()).contains("JiTrace 0.4.0-SNAPSHOT");
    }

    @Test
    void whatDoesNotRunIsSaidWithItsFolder() {
        assertThat(run("status")).isEqualTo(CommandLine.NOT_RUNNING);
        assertThat(run("stop")).isZero();
        assertThat(said()).contains("JiTrace does not run in " + root.resolve("data"));
    }

    @Test
    void aLauncherThatDoesNotAnswerYetIsStarting() {
        try (DataFolder folder = DataFolder.open(root.resolve("data"), line -> {})) {
            assertThat(run("status")).isEqualTo(CommandLine.FAILED);
            folder.announce("http://127.0.0.1:" + environment.get("JITRACE_PORT"));
            assertThat(run("status")).isEqualTo(CommandLine.FAILED);
            assertThat(said())
                    .startsWith("starting (process " + ProcessHandle.current().pid());
        }
    }

    @Test
    void theFirstStartNeedsANameForTheChain() throws IOException {
        Files.writeString(conf, "JITRACE_HOME=data\n");
        assertThat(run("start")).isEqualTo(CommandLine.FAILED);
        assertThat(said())
                .contains("The chain needs a name", "JITRACE_BASE_URL=https://trace.example.com", conf.toString());
        assertThat(root.resolve("data")).doesNotExist();
        assertThat(run("doctor")).isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("WRONG  chain");
        environment.put("JITRACE_CHAIN_ORIGIN", "trace.example.com/chain");
        assertThat(run("doctor")).as(said()).isZero();
    }

    @Test
    void theDoctorChangesNothing() throws IOException {
        List<String> before = files();
        assertThat(run("doctor")).as(said()).isZero();
        assertThat(said())
                .contains("ok     chain        will be called trace.example.com")
                .doesNotContain("WRONG");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void theDoctorAsksARunningInstallation() throws IOException {
        environment.put(
                "JITRACE_BACKUP_FOLDER",
                Files.createDirectory(root.resolve("backups")).toString());
        try (DataFolder folder = DataFolder.open(root.resolve("data"), line -> {})) {
            folder.announce("http://127.0.0.1:" + environment.get("JITRACE_PORT"));
            assertThat(run("doctor")).as(said()).isZero();
            assertThat(said()).contains("NOTE   service      It starts or stops");

            Files.writeString(folder.tmp().resolve("backup-fault"), "No space left on device");
            assertThat(doctorIsTold(200, "{\"database\":\"ok\",\"chain\":\"ok\"}"))
                    .isZero();
            assertThat(said())
                    .contains("ok     service      ready at", "NOTE   backups      The last one failed: No space");

            assertThat(doctorIsTold(503, "{\"database\":\"does not answer\"}")).isEqualTo(CommandLine.FAILED);
            assertThat(said())
                    .contains(
                            "WRONG  service",
                            "(database: does not answer)",
                            "WRONG  database",
                            "monitoring.md#jitracedatabasedown");

            assertThat(doctorIsTold(200, "{\"chain\":\"ok\",\"standstill\":\"2 of 4 are heard\"}"))
                    .isEqualTo(CommandLine.FAILED);
            assertThat(said()).contains("WRONG  chain        No record becomes final: 2 of 4 are heard");

            assertThat(doctorIsTold(200, "{\"validators\":\"4 of 4 sign\"}")).isZero();
            assertThat(said()).contains("ok     validators   4 of 4 sign");
            assertThat(doctorIsTold(200, "{\"validators\":\"3 of 4 sign\",\"validatorsMissing\":\"v4\"}"))
                    .isEqualTo(CommandLine.FAILED);
            assertThat(said()).contains("WRONG  validators   3 of 4 sign", "monitoring.md#jitracevalidatormissing");
        }
    }

    @Test
    void theDoctorNoticesAFrozenServer() throws IOException {
        try (DataFolder folder = DataFolder.open(root.resolve("data"), line -> {});
                ServerSocket frozen = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"))) {
            folder.announce("http://127.0.0.1:" + frozen.getLocalPort());
            assertThat(run("doctor")).isEqualTo(CommandLine.FAILED);
            assertThat(said()).contains("WRONG  service", "does not answer");
        }
    }

    private int doctorIsTold(int status, String health) throws IOException {
        HttpServer server = HttpServer.create(
                new InetSocketAddress("127.0.0.1", Integer.parseInt(environment.getOrDefault("JITRACE_PORT", ""))), 0);
        server.createContext("/health/ready", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(health.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try {
            return run("doctor");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void theDoctorSaysWhatToDo() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            environment.put("JITRACE_PORT", Integer.toString(taken.getLocalPort()));
            Files.writeString(conf, "JITRACE_DB_PASSWORD=x\nJITRACE_KEK_FILE=key\n");
            Files.setPosixFilePermissions(conf, PosixFilePermissions.fromString("rw-r--r--"));
            Files.write(root.resolve("key"), new byte[32]);
            Files.setPosixFilePermissions(root.resolve("key"), PosixFilePermissions.fromString("rw-r-----"));
            environment.put("JITRACE_HOME", root.resolve("key/data").toString());
            assertThat(run("doctor")).isEqualTo(CommandLine.FAILED);
        }
        assertThat(said())
                .contains("WRONG  settings     It holds a password and others can read it: chmod o= " + conf)
                .contains("WRONG  data folder")
                .contains("WRONG  port         Port " + environment.get("JITRACE_PORT"))
                .contains("WRONG  key          Its group can read the key: chmod 600 " + root.resolve("key"));
    }

    @Test
    void aMissingOrCutAddressDatabaseIsNamedByTheDoctorButDoesNotHinderAStop() throws IOException {
        run("doctor");
        assertThat(said()).contains("NOTE   diversion    No source of places is set");

        Path file = root.resolve("places.mmdb");
        environment.put("JITRACE_ADDRESS_DATABASE", "places.mmdb");
        assertThat(run("doctor")).isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("WRONG  places", file + ", which cannot be read");
        assertThat(run("stop")).isZero();

        Files.write(file, new byte[1_000]);
        assertThat(run("doctor")).isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("no complete MMDB file: download and unpack it again");

        Files.write(file, "\u00ab\u00cd\u00efMaxMind.com".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(run("doctor")).as(said()).isZero();
        assertThat(said()).contains("ok     places       guessed from " + file);
    }

    @Test
    void aLostKeyOfAnExistingChainIsNoticed() throws IOException {
        Files.createDirectories(root.resolve("data/chain"));
        Files.writeString(root.resolve("data/chain/genesis.json"), "{}");
        assertThat(run("doctor")).isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("WRONG  key", "put it back");
    }

    @Test
    void aDatabaseThatCannotBeReachedIsNamedWithoutItsPassword() {
        environment.putAll(Map.of(
                "JITRACE_DB_URL", "jdbc:mysql://127.0.0.1:" + PortOwnerFinder.choose("127.0.0.1", 0) + "/",
                "JITRACE_DB_ADMIN_USER", "admin",
                "JITRACE_DB_ADMIN_PASSWORD", "admin-secret",
                "JITRACE_DB_USER", "app",
                "JITRACE_DB_PASSWORD", "pool-secret"));
        assertThat(run("doctor")).isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("WRONG  database", "JITRACE_DB_URL").doesNotContain("secret");
    }

    @Test
    void theDoctorNotesWhatDoesNotPreventAStart() throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("data/plugins")).resolve("old-pack.jar"), "no jar");
        Files.createDirectories(root.resolve("app/WEB-INF/lib"));
        environment.putAll(Map.of("JITRACE_MAIL_FROM", "trace@example.com", "JITRACE_BACKUP_FOLDER", "not-mounted"));
        try (ServerSocket mail = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            environment.put("JITRACE_MAIL_SERVER", "smtp://127.0.0.1:" + mail.getLocalPort());
            greetOnce(mail, "554 no service");
            assertThat(run("doctor")).as(said()).isZero();
            assertThat(said())
                    .contains(
                            "NOTE   packs        A start will leave out old-pack.jar",
                            "NOTE   mail",
                            "not-mounted is no folder");
            greetOnce(mail, "220 ready");
            assertThat(run("doctor")).isZero();
            assertThat(said()).contains("ok     mail");
        }
    }

    private static void greetOnce(ServerSocket server, String line) {
        Thread.ofVirtual().start(() -> {
            try (Socket client = server.accept()) {
                client.getOutputStream().write(line.getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void theOldKeyIsKeptUntilAStartHasFinishedItsReplacement() throws IOException {
        Path key;
        try (DataFolder folder = DataFolder.open(root.resolve("data"), line -> {})) {
            key = folder.secrets().keyEncryptionKey(0);
            assertThat(run("replace-key")).isEqualTo(CommandLine.FAILED);
        }
        byte[] old = Files.readAllBytes(key);

        assertThat(run("replace-key")).as(said()).isZero();
        assertThat(run("replace-key")).isEqualTo(CommandLine.FAILED);

        assertThat(said()).contains("start JiTrace first");
        assertThat(Files.readAllBytes(key)).hasSize(32).isNotEqualTo(old);
        assertThat(key.resolveSibling("kek.previous")).hasBinaryContent(old);
    }

    @Test
    void theFirstBrandNeedsItsOptionsAndARunningInstallation() {
        assertThat(run("first-brand", "--name", "Tea", "--prefix", "4012345")).isEqualTo(CommandLine.WRONG_USE);
        assertThat(said()).contains("--admin", "Usage: bin/jitrace first-brand");
        assertThat(run("first-brand", "--name", "Tea", "--prefix", "4012345", "--admin", "mei"))
                .isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("start it first");
    }

    @Test
    void aRestoreNamesItsOptions() {
        assertThat(run("restore", "a.tar.gz", "--newer")).isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("Usage: bin/jitrace restore", "--keep-keys");
        assertThat(run("mark-restored", "yesterday", "--without-newer")).isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("like 2026-03-01T02:00:00Z");
    }

    @Test
    void theSampleFilesFitTheCommands() throws IOException {
        Path archive = Path.of("../dist/src/archive");
        assertThat(archive.resolve("etc/jitrace.service"))
                .content()
                .contains("start --service", "RestartPreventExitStatus=" + CommandLine.NEEDS_A_PERSON);
        Files.writeString(conf, "JITRACE_HOME=data\n");
        // as Kubernetes sets it
        environment.put("JITRACE_PORT", "tcp://127.0.0.1:80");
        assertThat(run("start", "--service")).isEqualTo(CommandLine.FAILED);
        assertThat(said()).contains("The chain needs a name");
    }

    private int run(String... arguments) {
        said.clear();
        return new CommandLine(root, name -> environment.getOrDefault(name, ""), said::add).run(List.of(arguments));
    }

    private String said() {
        return String.join("\n", said);
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.map(Path::toString).sorted().toList();
        }
    }
}
