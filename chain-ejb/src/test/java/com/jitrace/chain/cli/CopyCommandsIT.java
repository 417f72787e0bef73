package com.jitrace.chain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.gateway.ChainStandstill;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.MemberFolderCreator;
import com.jitrace.chain.wiring.NetworkFolderCreator;
import com.jitrace.chain.wiring.NodeSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A chain is copied while it runs, and the copy goes on without contradicting what the original signed since. */
@Tag("deep-chain")
class CopyCommandsIT {
    @TempDir
    Path folder;

    private String said = "";
    private String refusal = "";

    private int run(Object... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int code = Main.run(
                Arrays.stream(words).map(String::valueOf).toList(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(errors, true, StandardCharsets.UTF_8));
        said = out.toString(StandardCharsets.UTF_8);
        refusal = errors.toString(StandardCharsets.UTF_8);
        return code;
    }

    /** Copies what the command named, and the small files beside it, as a backup does. */
    private Path copied(Path home) throws IOException {
        Path copy = folder.resolve("copy");
        for (String small : List.of("chain/genesis.json", "chain/keys", "operators")) {
            try (Stream<Path> files = Files.walk(home.resolve(small))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Path target = copy.resolve(home.relativize(file));
                    Files.createDirectories(target.resolveSibling(""));
                    Files.copy(file, target);
                }
            }
        }
        for (String line : said.lines().toList()) {
            String[] words = line.split(" ", 2);
            if (words[0].equals("watermark")) {
                Files.writeString(copy.resolve("chain/watermark"), words[1]);
            } else {
                Path target = copy.resolve("chain").resolve(words[1]);
                Files.createDirectories(target.resolveSibling(""));
                byte[] all = Files.readAllBytes(home.resolve("chain").resolve(words[1]));
                Files.write(target, Arrays.copyOf(all, Integer.parseInt(words[0])));
            }
        }
        return copy;
    }

    @Test
    void aCopyOfARunningChainGoesOnWithANewKeyAndContradictsNothing() throws Exception {
        Path home = folder.resolve("home");
        long copiedHeight;
        Path copy;
        try (ChainNode opened = ChainNode.open(NodeSettings.at(home))) {
            SmallChain chain = new SmallChain(opened.node(), home);
            chain.allowed("brand", chain.approved(World.party("brand")));
            copiedHeight = opened.node().head().height();
            chain.allowed("shop", chain.approved(World.party("shop")));
            assertThat(run("extent", home, copiedHeight)).as(refusal).isZero();
            copy = copied(home);
            chain.allowed("other", chain.approved(World.party("other")));
        }
        assertThat(run("since", copiedHeight, copy, home)).as(refusal).isZero();
        assertThat(said.lines()).hasSize(2).allMatch(line -> line.endsWith("\"type\":\"party\"}"));
        assertThat(run("since", copiedHeight + 1, home, copy)).isEqualTo(1);
        assertThat(refusal).contains("ends below block");

        try (ChainNode opened = ChainNode.open(NodeSettings.at(copy))) {
            assertThat(opened.node().head().height()).isEqualTo(copiedHeight);
            assertThat(opened.node().head().haltReason())
                    .as("the copy alone never votes")
                    .hasValueSatisfying(why -> assertThat(why).contains("reported in epoch 0"));
        }
        assertThat(run("renew", copy)).as(refusal).isZero();
        assertThat(said).contains("goes on at height " + (copiedHeight + 1) + " in epoch 1");
        try (ChainNode opened = ChainNode.open(NodeSettings.at(copy))) {
            SmallChain chain = new SmallChain(opened.node(), copy);
            chain.allowed("third", chain.approved(World.party("third")));
            chain.awaitPublished();
            CheckpointCertificate newest = CheckpointCertificate.parse(
                            opened.node().checkpoint().orElseThrow().checkpoint())
                    .orElseThrow();
            assertThat(ValidatorSuccession.parse(opened.node().succession().canonical())
                            .sets(opened.node().genesis()))
                    .as("a reader finds from the first key to the new one")
                    .extracting(newest::certifiedBy)
                    .containsExactly(false, true);
            assertThat(opened.node().head().haltReason()).isEmpty();
        }
        assertThat(run("adopt", copiedHeight, copy, home)).as(refusal).isZero();
        assertThat(said).startsWith("not adopted: this copy has begun a new epoch");
        assertThat(run("since", copiedHeight + 1, copy, home)).isEqualTo(1);
        assertThat(refusal).contains("has another block");
        assertThat(verified(copy)).isEqualTo(VerifyCommand.SOUND);
        assertThat(verified(home)).isEqualTo(VerifyCommand.SOUND);
        assertThat(verified(copy, home)).isNotEqualTo(VerifyCommand.FORK);
        assertThat(verified(home, copy)).isNotEqualTo(VerifyCommand.FORK);
    }

    @Test
    void aCopyAdoptsTheLaterBlocksAndGoesOnAfterThem() throws Exception {
        Path home = folder.resolve("home");
        long copiedHeight;
        Path copy;
        try (ChainNode opened = ChainNode.open(NodeSettings.at(home))) {
            SmallChain chain = new SmallChain(opened.node(), home);
            chain.allowed("brand", chain.approved(World.party("brand")));
            copiedHeight = opened.node().head().height();
            assertThat(run("extent", home, copiedHeight)).as(refusal).isZero();
            copy = copied(home);
            chain.allowed("shop", chain.approved(World.party("shop")));
            chain.allowed("other", chain.approved(World.party("other")));
        }

        assertThat(run("adopt", copiedHeight, copy, home)).as(refusal).isZero();
        assertThat(said).startsWith("adopted up to ");
        assertThat(run("renew", copy)).as(refusal).isZero();

        try (ChainNode opened = ChainNode.open(NodeSettings.at(copy))) {
            SmallChain chain = new SmallChain(opened.node(), copy);
            chain.allowed("third", chain.approved(World.party("third")));
        }
        assertThat(verified(copy, home)).isEqualTo(VerifyCommand.SOUND);
        assertThat(run("adopt", copiedHeight, home, copy)).as(refusal).isZero();
        assertThat(said).startsWith("not adopted: the validators have changed");
    }

    private int verified(Path... places) {
        return new VerifyCommand(
                        Arrays.stream(places).map(Path::toString).toList(),
                        Optional.empty(),
                        Optional.empty(),
                        System.out,
                        VerificationProgress.onStandardError())
                .run();
    }

    @Test
    void anOlderChainThanTheDatabaseHasSeenSignsNothing() throws Exception {
        Path home = folder.resolve("home");
        long height;
        try (ChainNode opened = ChainNode.open(NodeSettings.at(home))) {
            SmallChain chain = new SmallChain(opened.node(), home);
            chain.allowed("brand", chain.approved(World.party("brand")));
            height = opened.node().head().height();
        }
        try (ChainNode opened = ChainNode.open(new NodeSettings(home, "x.test/y", false, 1, height + 1))) {
            assertThat(opened.node().head().haltReason())
                    .hasValueSatisfying(why ->
                            assertThat(why).contains("ends at height " + height, "has seen height " + (height + 1)));
            assertThat(opened.node().head().height()).isEqualTo(height);
        }
        try (ChainNode opened = ChainNode.open(new NodeSettings(home, "x.test/y", false, 1, height))) {
            assertThat(opened.node().head().haltReason()).isEmpty();
        }
    }

    @Test
    void allValidatorsOfThisMachineBeginTheNewEpochTogether() throws IOException {
        Path home = folder.resolve("home");
        List<Path> homes = Stream.concat(
                        Stream.of(home), Stream.of("2", "3", "4").map(name -> home.resolve("validators/" + name)))
                .toList();
        NetworkFolderCreator.create(homes, "x.test/y", 2);
        assertThat(run("extent", home, 0)).as(refusal).isZero();
        Files.writeString(home.resolve("chain/watermark"), said.strip().substring("watermark ".length()));
        String ports = Files.readString(home.resolve("chain/network.json"));
        assertThat(run("renew", home)).as(refusal).isZero();
        assertThat(homes)
                .isNotEmpty()
                .allSatisfy(
                        one -> assertThat(one.resolve("chain/epochs/1.json")).exists());
        assertThat(Files.readString(home.resolve("chain/network.json"))).isNotEqualTo(ports);
    }

    @Test
    void aChainWithNodesElsewhereDoesNotGoOnFromACopy() throws IOException {
        Path home = folder.resolve("home");
        NetworkFolderCreator.create(List.of(home, folder.resolve("elsewhere")), "x.test/y", 1);
        assertThat(run("renew", home)).isEqualTo(2);
        assertThat(refusal).contains("v2.x.test/y", "may have newer blocks", " forget " + home);
        assertThat(home.resolve("chain/epochs")).doesNotExist();
    }

    @Test
    void aFollowerJoinsARenewedChainAndCatchesUp() throws Exception {
        Path home = folder.resolve("home");
        try (ChainNode opened = ChainNode.open(NodeSettings.at(home))) {
            SmallChain chain = new SmallChain(opened.node(), home);
            chain.allowed("brand", chain.approved(World.party("brand")));
        }
        String lost = follower(folder.resolve("lost"), home);
        assertThat(run("renew", home)).isEqualTo(2);
        MemberFolderCreator.forget(home, lost);
        assertThat(run("renew", home)).as(refusal).isZero();

        Path second = folder.resolve("second");
        follower(second, home);
        try (ChainNode first = ChainNode.open(NodeSettings.at(home));
                ChainNode following = ChainNode.open(NodeSettings.at(second))) {
            SmallChain chain = new SmallChain(first.node(), home);
            chain.allowed("shop", chain.approved(World.party("shop")));
            assertThat(following.node().awaitBlockAfter(first.node().head().height() - 1, 60_000))
                    .isTrue();
            assertThat(following.node().network().standstill())
                    .isNotEqualTo(Optional.of(new ChainStandstill.NobodyOrders()));
        }
    }

    private static String follower(Path home, Path member) throws IOException {
        MemberFolderCreator.Joined joined = MemberFolderCreator.join(home, member);
        MemberFolderCreator.tell(member, joined.vkey().name(), joined.order(), joined.peer());
        return joined.vkey().name();
    }

    @Test
    void withoutTheOperatorsSeedsTheDocumentWaitsForThem() throws IOException {
        Path home = folder.resolve("home");
        NetworkFolderCreator.create(
                List.of(home, home.resolve("validators/2"), home.resolve("validators/3"), home.resolve("validators/4")),
                "x.test/y",
                3);
        Files.delete(home.resolve("operators/op1.seed"));
        Files.delete(home.resolve("operators/op2.seed"));
        assertThat(run("renew", home)).as(refusal).isZero();
        assertThat(said).contains("waits for 1 more of the operators", "epoch-1.json");
        assertThat(home.resolve("chain/epochs")).doesNotExist();
    }
}
