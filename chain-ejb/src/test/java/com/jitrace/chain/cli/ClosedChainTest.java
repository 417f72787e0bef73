package com.jitrace.chain.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.adapter.http.ChainReadAccess;
import com.jitrace.chain.adapter.http.HttpAnswer;
import com.jitrace.chain.adapter.http.StandaloneHttpServer;
import com.jitrace.chain.proof.FileSet;
import com.jitrace.chain.proof.TiledLogReader;
import com.jitrace.chain.wiring.AdmittedAuditors;
import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.NodeSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A chain is closed by default: it shows hashes to anybody, and its content to admitted auditors. */
class ClosedChainTest {
    private static final List<String> CLOSED = List.of(
            "blocks",
            "blocks/1",
            "entries/0",
            "tile/entries/000.p/1",
            "state/item/7F3KQ/0",
            "state/batch.7F3KQ",
            "state/auth.a");

    @TempDir
    static Path home;

    private static ChainNode opened;
    private static ChainHttpApi reads;

    @BeforeAll
    static void aNodeWithOneBlock() throws Exception {
        opened = ChainNode.open(NodeSettings.at(home));
        assertThat(opened.node().awaitBlockAfter(0, 60_000)).isTrue();
        reads = new ChainHttpApi(
                opened.node(), NodeSettings.readAccess(new Properties(), Map.of("JITRACE_HOME", home.toString())));
    }

    @AfterAll
    static void stop() throws IOException {
        opened.close();
    }

    private static ChainReadAccess access(String closed) {
        return NodeSettings.readAccess(
                new Properties(), Map.of("JITRACE_HOME", home.toString(), "JITRACE_CHAIN_CLOSED", closed));
    }

    private static HttpAnswer ask(String path, String token) {
        return reads.answer(
                "GET", "/chain/" + path, "from=1", name -> name.equals(ChainReadAccess.TOKEN_HEADER) ? token : "");
    }

    private static String auditors(int exitCode, String... words) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        assertThat(Main.run(
                        Stream.concat(Stream.of("auditors", home.toString()), Stream.of(words))
                                .toList(),
                        out,
                        out))
                .isEqualTo(exitCode);
        return said.toString(StandardCharsets.UTF_8).strip();
    }

    @Test
    void aStrangerGetsHashesAndNoContent() {
        for (String path : List.of(
                "genesis", "validators", "checkpoint", "succession", "proof/0", "tile/0/000.p/1", "state/validators")) {
            assertThat(ask(path, "").status()).as(path).isEqualTo(200);
        }
        for (String path : CLOSED) {
            assertThat(ask(path, "").status()).as(path).isEqualTo(403);
        }
        assertThat(access("false").admits("")).isTrue();
        assertThatThrownBy(() -> access("yes")).hasMessageContaining("true or false");
    }

    @Test
    void anAuditorReadsUntilDismissedOrTheTimeIsOver() {
        String token = auditors(0, "admit", "customs", "1");
        for (String path : CLOSED) {
            assertThat(ask(path, token))
                    .as(path)
                    .extracting(HttpAnswer::status, HttpAnswer::cacheControl)
                    .containsExactly(200, "no-store");
        }
        assertThat(ask("blocks/1", token + "0").status()).isEqualTo(403);
        assertThat(new AdmittedAuditors(home, Clock.offset(Clock.systemUTC(), Duration.ofDays(1))).admits(token))
                .isFalse();
        assertThat(auditors(0)).contains("customs until ");
        auditors(0, "dismiss", "customs");
        assertThat(ask("blocks/1", token).status()).isEqualTo(403);
        assertThat(auditors(1, "dismiss", "../chain/genesis.json")).contains("small letters");
    }

    @Test
    void aStrangerVerifiesTheHashesButNeverPassesAReplay() throws IOException {
        try (StandaloneHttpServer server = new StandaloneHttpServer(reads, 0)) {
            String address = "http://127.0.0.1:" + server.port();
            ByteArrayOutputStream said = new ByteArrayOutputStream();
            PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);

            assertThat(Main.run(List.of("verify", "--public", address), out, out))
                    .isZero();
            assertThat(said.toString(StandardCharsets.UTF_8)).contains("signed by 1 of 1", "not checked: the entries");
            assertThat(Main.run(List.of("verify", "--public", address, "0".repeat(64)), out, out))
                    .isEqualTo(VerifyCommand.CORRUPT);
            assertThat(Main.run(List.of("verify", address), out, out)).isEqualTo(VerifyCommand.UNREADABLE);
        }
    }

    @Test
    void aChangedHashTileIsFoundWithoutEntries() throws IOException {
        FileSet lying = path -> {
            byte[] bytes = reads.answer("GET", path, "").body().clone();
            if (path.startsWith("/chain/tile/0/")) {
                bytes[0] ^= 1;
            }
            return Optional.of(bytes);
        };
        TiledLogReader log = new TiledLogReader(lying, opened.node().genesis().chainId());

        assertThatThrownBy(log::checkHashTiles).hasMessageContaining("do not lead to the checkpoint");
    }

    @Test
    void aTokenGoesOnlyToItsOwnNode() throws IOException {
        String token = auditors(0, "admit", "insurer", "30");
        try (StandaloneHttpServer server = new StandaloneHttpServer(reads, 0)) {
            String address = "http://127.0.0.1:" + server.port();
            Duration patience = Duration.ofMinutes(1);
            assertThat(new UrlChainSource(address, patience, address + "/=" + token).blocks(1))
                    .isNotEmpty();
            assertThatThrownBy(() -> new UrlChainSource(address, patience, address + "/other=" + token).blocks(1))
                    .hasMessageContaining("JITRACE_CHAIN_TOKENS=" + address);
        }
    }
}
