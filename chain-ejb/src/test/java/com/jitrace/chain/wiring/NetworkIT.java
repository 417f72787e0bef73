package com.jitrace.chain.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.adapter.http.StandaloneHttpServer;
import com.jitrace.chain.adapter.peer.TcpPeers;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.node.peer.PeerMessage;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.validator.Vote;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three validators and a Byzantine one with the fourth key: what a node reports about them over HTTP. Uses real sockets. */
@Tag("deep-chain")
class NetworkIT {
    private static final String ORIGIN = "liar.test/jitrace";

    /** Far above the height of this chain, so the contradicting votes certify nothing. */
    private static final long SIZE = 1_000_000;

    @TempDir
    Path folder;

    private final HttpClient client = HttpClient.newHttpClient();

    private CanonicalJson network(StandaloneHttpServer server) {
        try {
            HttpResponse<byte[]> got = client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/chain/network"))
                            .build(),
                    HttpResponse.BodyHandlers.ofByteArray());
            assertThat(got.statusCode()).isEqualTo(200);
            return CanonicalJson.parse(got.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static List<CanonicalJson> objects(CanonicalJson network, String name) {
        return ((Json.Array) network.get(name).orElseThrow())
                .values().stream().map(v -> (CanonicalJson) v).toList();
    }

    private static boolean heard(CanonicalJson network, int validator) {
        return objects(network, "validators").get(validator).get("heard").equals(Optional.of(new Json.Flag(true)));
    }

    private static PeerMessage.Standing voting(String root, String name, SecretKey key) {
        CheckpointText text = new CheckpointText(ORIGIN, SIZE, Hash.over(root.getBytes(StandardCharsets.UTF_8)));
        Vote vote = new Vote(text, NoteSignatureLine.sign(text.text(), name, key));
        return new PeerMessage.Standing(
                0, Optional.empty(), System.currentTimeMillis(), Optional.of(vote.note()), 0, 0);
    }

    private ChainNode open(Path home) throws IOException {
        return ChainNode.open(new NodeSettings(home, ORIGIN, false));
    }

    @Test
    void whoSignsTwoRootsForOneSizeIsShownWithBothAndTheOthersGoOnUntilOneIsMissing() throws Exception {
        List<Path> homes =
                Stream.of("v1", "v2", "v3", "v4").map(folder::resolve).toList();
        Genesis genesis = OwnPorts.network(homes, ORIGIN, 1);
        VerificationKey liarKey = genesis.validators().get(1);
        SecretKey secret = KeySeedFile.read(homes.get(1).resolve("chain/keys/vote.seed"));
        try (ChainNode one = open(homes.get(0));
                ChainNode three = open(homes.get(2));
                StandaloneHttpServer server = new StandaloneHttpServer(new ChainHttpApi(one.node()), 0);
                TcpPeers liar =
                        new TcpPeers(ChainNodeAddresses.read(homes.get(1).resolve("chain"))
                                .peers(genesis.chainId(), Optional.empty()))) {
            String honest = genesis.validators().get(0).name();
            try (ChainNode four = open(homes.get(3))) {
                assertThat(four.node().genesis().chainId()).isEqualTo(genesis.chainId());
                Four.await("a block of three", () -> network(server).whole("height") > 0);
                liar.send(honest, voting("one root", liarKey.name(), secret));
                Four.await("the liar is heard", () -> heard(network(server), 1));
                assertThat(objects(network(server), "evidence")).isEmpty();
                liar.send(honest, voting("another root", liarKey.name(), secret));
                Four.await(
                        "evidence", () -> !objects(network(server), "evidence").isEmpty());

                CanonicalJson lie = objects(network(server), "evidence").get(0);
                assertThat(lie.text("validator")).isEqualTo(liarKey.name());
                assertThat(lie.whole("size")).isEqualTo(SIZE);
                // the evidence must convince a reader who trusts neither of the nodes
                VerificationKey shown = VerificationKey.parse(lie.text("vkey")).orElseThrow();
                assertThat(shown).isEqualTo(liarKey);
                CheckpointCertificate first =
                        CheckpointCertificate.parse(lie.text("first")).orElseThrow();
                CheckpointCertificate second =
                        CheckpointCertificate.parse(lie.text("second")).orElseThrow();
                ValidatorSet set = new ValidatorSet(List.of(shown));
                assertThat(first.signers(set)).containsExactly(liarKey.name());
                assertThat(second.signers(set)).containsExactly(liarKey.name());
                assertThat(first.checkpoint().size())
                        .isEqualTo(second.checkpoint().size());
                assertThat(first.checkpoint().root())
                        .isNotEqualTo(second.checkpoint().root());

                long height = network(server).whole("height");
                Four.await("the three go on", () -> network(server).whole("height") > height);
                assertThat(heard(network(server), 3)).isTrue();
            }
            Four.await("the stopped one is not heard", () -> !heard(network(server), 3));
            Four.await(
                    "the standstill is told",
                    () -> network(server)
                            .optionalText("standstill")
                            .equals(Optional.of("2 of 4 validators can be reached, 3 are needed")));
            assertThat(heard(network(server), 2)).isTrue();
            assertThat(three.node().head().haltReason()).isEmpty();
        }
        // the evidence must survive a restart
        try (ChainNode again = open(homes.get(0))) {
            assertThat(again.node().equivocations())
                    .singleElement()
                    .satisfies(lie -> assertThat(lie.vkey()).isEqualTo(liarKey));
        }
    }
}
