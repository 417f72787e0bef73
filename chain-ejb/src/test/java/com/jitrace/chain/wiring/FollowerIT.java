package com.jitrace.chain.wiring;

import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.key;
import static com.jitrace.chain.ledger.World.party;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ChainStandstill;
import com.jitrace.chain.node.Node;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four validators and an auditor's node, which verifies everything and does not vote. Uses real files, sockets and Raft. */
@Tag("deep-chain")
class FollowerIT {
    private static final String ORIGIN = "follower.test/jitrace";

    @TempDir
    Path folder;

    private final List<ChainNode> validators = new ArrayList<>();

    @AfterEach
    void closeAll() throws IOException {
        for (ChainNode node : validators) {
            node.close();
        }
    }

    private ChainNode open(Path home) throws IOException {
        return ChainNode.open(new NodeSettings(home, ORIGIN, false));
    }

    private static SignedBatch introduction(Node to, String name, SecretKey operator) {
        return new BatchSigner(to.genesis().chainId(), id(name), id(name + " key"), key(name))
                .sign(
                        id("nonce " + name),
                        System.currentTimeMillis() + 300_000,
                        List.of(GovernanceOperatorSet.sign(
                                party(name), to.genesis().chainId(), "op1", operator)));
    }

    private static boolean isFinal(Node at, SignedBatch batch) {
        return at.outcome(batch.batchId()) instanceof BatchOutcome.Final;
    }

    @Test
    void aNodeThatIsNoValidatorFollowsBringsBatchesOnAndCountsNowhere() throws Exception {
        List<Path> homes =
                Stream.of("v1", "v2", "v3", "v4").map(folder::resolve).toList();
        Genesis genesis = OwnPorts.network(homes, ORIGIN, 1);
        SecretKey operator = KeySeedFile.read(homes.get(0).resolve("operators/op1.seed"));
        for (Path home : homes) {
            validators.add(open(home));
        }
        Node first = validators.get(0).node();
        Four.await("a block", () -> first.head().height() > 0);

        // the validators learn its address while they run
        MemberFolderCreator.Joined joined = MemberFolderCreator.join(folder.resolve("auditor"), homes.get(1));
        for (Path home : homes) {
            MemberFolderCreator.tell(home, joined.vkey().name(), joined.order(), joined.peer());
        }
        try (ChainNode opened = open(folder.resolve("auditor"))) {
            Node auditor = opened.node();
            Four.await("the auditor follows", () -> auditor.head().height() > 0);
            ChainNetworkStatus seen = auditor.network();
            assertThat(seen.self()).isEqualTo(joined.vkey().name());
            assertThat(seen.validating()).isFalse();
            assertThat(seen.validators()).hasSize(4).noneMatch(ChainNetworkStatus.Validator::self);
            assertThat(first.network().validating()).isTrue();

            SignedBatch batch = introduction(auditor, "brand", operator);
            Four.await("a quorum is heard", () -> auditor.submit(batch) instanceof BatchSubmissionResult.Accepted);
            Four.await("final at a validator", () -> isFinal(first, batch));
            Four.await("final at the auditor", () -> isFinal(auditor, batch));

            // three of four validators are enough, two are not, even if the auditor is there
            validators.remove(3).close();
            SignedBatch three = introduction(first, "shop", operator);
            Four.await("it is taken", () -> first.submit(three) instanceof BatchSubmissionResult.Accepted);
            Four.await("final with three", () -> isFinal(auditor, three));
            validators.remove(2).close();
            Four.await(
                    "too few",
                    () -> first.network()
                            .standstill()
                            .filter(new ChainStandstill.TooFewHeard(2, 4, 3)::equals)
                            .isPresent());
            long height = auditor.head().height();
            assertThat(first.head().height()).isEqualTo(height);
            assertThat(auditor.head().haltReason()).isEmpty();
            assertThat(auditor.head().size()).isEqualTo(first.head().size());
            assertNeverSigned(auditor, joined.vkey(), height);
            assertThat(auditor.blocks(1, (int) height).stream()
                            .map(CertifiedBlock::leaves)
                            .toList())
                    .usingRecursiveComparison()
                    .isEqualTo(first.blocks(1, (int) height).stream()
                            .map(CertifiedBlock::leaves)
                            .toList());
            assertThat(genesis.validators()).doesNotContain(joined.vkey());
        }
        closeAll();
        validators.clear();
        assertWatermarks(folder.resolve("auditor"), homes.get(0));
    }

    @Test
    void aChainThatBeganWithOneNodeTakesOthersIn() throws Exception {
        Path home = folder.resolve("alone");
        try (ChainNode alone = ChainNode.open(new NodeSettings(home, ORIGIN, true))) {
            SignedBatch before = introduction(alone.node(), "brand", operator(home));
            assertThat(alone.node().submit(before)).isInstanceOf(BatchSubmissionResult.Accepted.class);
            Four.await("final alone", () -> isFinal(alone.node(), before));
            assertThatThrownBy(() -> MemberFolderCreator.join(folder.resolve("second"), home))
                    .hasMessageContaining("has opened the chain");
        }
        MemberFolderCreator.Joined joined = MemberFolderCreator.join(folder.resolve("second"), home);
        MemberFolderCreator.tell(home, joined.vkey().name(), joined.order(), joined.peer());
        try (ChainNode first = open(home);
                ChainNode second = open(folder.resolve("second"))) {
            SignedBatch after = introduction(second.node(), "shop", operator(home));
            Four.await(
                    "the second takes it", () -> second.node().submit(after) instanceof BatchSubmissionResult.Accepted);
            Four.await("final at both", () -> isFinal(first.node(), after) && isFinal(second.node(), after));
            assertThat(second.node().network().validating()).isFalse();
            assertThat(first.node().network().followers())
                    .extracting(ChainNetworkStatus.Follower::name)
                    .containsExactly(joined.vkey().name());
        }
        assertThat(Electorate.verify(home)).contains("exit code 0");
        assertThat(Electorate.verify(folder.resolve("second"))).contains("exit code 0");
    }

    private static SecretKey operator(Path home) throws IOException {
        return KeySeedFile.read(home.resolve("operators/op1.seed"));
    }

    /**
     * The auditor's watermark is 0 because it signed nothing; that is correct. For a validator it is a fault, because its signatures are in the
     * certificates.
     */
    private static void assertWatermarks(Path auditor, Path validator) throws IOException, InterruptedException {
        assertThat(Electorate.verify(auditor)).contains("exit code 0");
        assertThat(Electorate.verify(validator)).contains("exit code 0");
        Files.copy(
                auditor.resolve("chain/watermark"),
                validator.resolve("chain/watermark"),
                StandardCopyOption.REPLACE_EXISTING);
        assertThat(Electorate.verify(validator))
                .contains("which this node has signed")
                .contains("exit code 1");
    }

    private static void assertNeverSigned(Node node, VerificationKey vkey, long height) {
        for (CertifiedBlock block : node.blocks(1, (int) height)) {
            CheckpointCertificate certificate =
                    CheckpointCertificate.parse(block.certificate()).orElseThrow();
            assertThat(certificate.lines()).noneMatch(line -> line.name().equals(vkey.name()));
        }
    }
}
