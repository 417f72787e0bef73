package com.jitrace.chain.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.adapter.http.StandaloneHttpServer;
import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.proof.FileSet;
import com.jitrace.chain.proof.TiledLogReader;
import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.NodeSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checker replays, mirrors and follows the chain of a real node. */
class ChainLogVerifierTest {
    @TempDir
    Path folder;

    private static String check(int exitCode, String chain, Object... words) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        int exit = Checker.run(
                Stream.concat(Stream.of("--chain", chain), Stream.of(words).map(Object::toString))
                        .toList(),
                new PrintStream(said, true, UTF_8));
        assertThat(exit).as(said.toString(UTF_8)).isEqualTo(exitCode);
        return said.toString(UTF_8);
    }

    @Test
    void aMirrorGrowsWithTheChainAndIsReplayedWithoutIt() throws Exception {
        Path home = folder.resolve("node");
        Path mirror = folder.resolve("mirror");
        Path trusted = folder.resolve("trusted");
        String id;
        try (ChainNode opened = ChainNode.open(NodeSettings.at(home));
                StandaloneHttpServer server = new StandaloneHttpServer(new ChainHttpApi(opened.node()), 0)) {
            SmallChain chain = new SmallChain(opened.node(), home);
            String address = "http://127.0.0.1:" + server.port();
            id = opened.node().genesis().chainId();
            chain.begin();
            chain.parties("early", 130);
            chain.awaitPublished();
            check(0, id, address, "--mirror", mirror);
            Files.copy(mirror.resolve("chain/checkpoint"), trusted);
            chain.parties("late", 130);
            chain.awaitPublished();
            assertThat(check(0, id, address, "--mirror", mirror))
                    .contains("leaves to size " + Files.readAllLines(trusted).get(1));
            assertThat(check(0, id, address)).contains("signed by 1 of 1", "each rule");
            assertThat(check(1, "0".repeat(64), address)).contains("this is chain " + id);
        }
        assertThat(check(0, id, mirror)).contains("each rule");
        Files.delete(mirror.resolve("chain/tile/entries/000"));
        assertThat(check(3, id, mirror)).contains("entries/000 is not there");
        assertThat(check(0, id, mirror, "--since", trusted)).contains("not checked: authors");
        assertThat(check(2, id, home)).contains("chain.jar verify");
        assertThat(check(2, id, mirror, "--code", "X")).contains("--code does not apply");
    }

    @Test
    void hashTilesAloneGiveEachEarlierRootAndAChangedOneIsNoticed() throws Exception {
        Path home = folder.resolve("node");
        try (ChainNode opened = ChainNode.open(NodeSettings.at(home))) {
            SmallChain chain = new SmallChain(opened.node(), home);
            chain.parties("party", 270);
            chain.awaitPublished();
            String id = opened.node().genesis().chainId();
            ChainHttpApi reads = new ChainHttpApi(opened.node());
            Map<String, byte[]> kept = new HashMap<>();
            FileSet files = path -> Optional.of(kept.computeIfAbsent(
                    path, any -> reads.answer("GET", path, "").body()));
            TiledLogReader log = new TiledLogReader(files, id);
            for (long size :
                    List.of(1L, 7L, 255L, 256L, 257L, 512L, log.checkpoint().size())) {
                assertThat(log.rootAt(size)).isEqualTo(log.read(size, leaves -> {}));
            }

            files.read("/chain/tile/0/000")[0] ^= 1;
            assertThatThrownBy(() -> new TiledLogReader(files, id).rootAt(7))
                    .hasMessageContaining("do not lead to the checkpoint");
        }
    }

    @Test
    void aSignedBlockThatBreaksTheRulesFailsTheReplay() throws IOException {
        assertThat(check(1, World.GENESIS.chainId(), logWithAWrongState(1))).contains("block 1: its leaf says");
    }

    @Test
    void anotherHistoryLeavesTheMirrorAsItWas() throws IOException {
        String id = World.GENESIS.chainId();
        Path mirror = logWithAWrongState(1);
        Path other = logWithAWrongState(2);
        String kept = Files.readString(mirror.resolve("chain/checkpoint"));

        assertThat(check(1, id, other, "--mirror", mirror))
                .contains("two histories", kept, Files.readString(other.resolve("chain/checkpoint")));

        check(0, id, mirror, "--since", Files.writeString(folder.resolve("kept"), kept));
        assertThat(check(1, id, mirror, "--since", "2:" + "A".repeat(43) + "=")).contains("ends at size 1");
    }

    private Path logWithAWrongState(long time) throws IOException {
        Genesis genesis = World.GENESIS;
        byte[] leaf = new BlockHeader(
                        0,
                        0,
                        0,
                        1,
                        genesis.chainId(),
                        "v1",
                        genesis.validatorSet().hash().hex(),
                        Hash.ZERO.hex(),
                        time)
                .leaf();
        CheckpointText text = new CheckpointText(genesis.origin(), 1, MerkleLogTree.leafHash(leaf));
        Path chain = folder.resolve(time + "/chain");
        Files.write(
                Files.createDirectories(chain.resolve("tile/0/000.p")).resolve("1"),
                text.root().bytes());
        Files.write(
                Files.createDirectories(chain.resolve("tile/entries/000.p")).resolve("1"),
                BlockBody.encode(List.of(leaf)));
        Files.write(
                chain.resolve("genesis"),
                CanonicalJson.EMPTY
                        .with("genesis", CanonicalJson.parse(genesis.canonical()))
                        .canonical());
        Files.write(chain.resolve("succession"), ValidatorSuccession.NONE.canonical());
        Files.writeString(
                chain.resolve("checkpoint"),
                new CheckpointCertificate(
                                text, List.of(NoteSignatureLine.sign(text.text(), "v1", World.key("validator"))))
                        .note());
        return chain.resolve("..");
    }
}
