package com.jitrace.chain.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.adapter.http.StandaloneHttpServer;
import com.jitrace.chain.node.StateStore;
import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.NodeSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A verification that continues where an earlier one ended, and sources that contradict the earlier result. */
@Tag("deep-chain")
class VerifyAgainIT {
    @TempDir
    Path folder;

    private Path home;
    private Path kept;
    private String said = "";

    @BeforeEach
    void aVerifiedChain() throws Exception {
        home = folder.resolve("home");
        kept = folder.resolve("kept");
        grow(home, true, "first ", 40);
        assertThat(verify(home)).as(said).isEqualTo(VerifyCommand.SOUND);
    }

    private static void grow(Path home, boolean begin, String prefix, int parties) throws Exception {
        try (ChainNode opened = ChainNode.open(NodeSettings.at(home))) {
            SmallChain chain = new SmallChain(opened.node(), home);
            if (begin) {
                chain.begin();
            }
            chain.parties(prefix, parties);
        }
    }

    private int verify(Path place) {
        return verify(place.toString());
    }

    private int verify(String place) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        int code = Main.run(
                List.of("verify", "--resume", kept.toString(), place),
                new PrintStream(printed, true, StandardCharsets.UTF_8),
                System.err);
        said = printed.toString(StandardCharsets.UTF_8);
        return code;
    }

    @Test
    void aSecondRunReadsOnlyWhatIsNew() throws Exception {
        grow(home, false, "second ", 40);
        List<Long> asked = new ArrayList<>();
        try (FolderChainSource grown = new FolderChainSource(home);
                VerificationWorkFolder workplace =
                        VerificationWorkFolder.kept(kept, grown.genesis().chainId())) {
            long before = workplace.state().tip().orElseThrow().height();
            ChainVerification.Result result =
                    new ChainVerification(new Counting(grown, asked), workplace, VerificationProgress.silent()).run();
            assertThat(result).isInstanceOf(ChainVerification.Sound.class);
            assertThat(((ChainVerification.Sound) result).state()).isTrue();
            assertThat(asked).isNotEmpty().allMatch(height -> height >= before);
        }
    }

    @Test
    void aUrlIsVerifiedAgainFromWhereItsFolderWas() throws Exception {
        try (ChainNode opened = ChainNode.open(NodeSettings.at(home));
                StandaloneHttpServer server = new StandaloneHttpServer(new ChainHttpApi(opened.node()), 0)) {
            new SmallChain(opened.node(), home).awaitPublished();
            assertThat(verify("http://127.0.0.1:" + server.port())).as(said).isEqualTo(VerifyCommand.SOUND);
        }
    }

    @Test
    void aFolderThatWasPutBackIsCorrupt() throws Exception {
        Path old = folder.resolve("old");
        SmallChain.copy(home, old);
        grow(home, false, "second ", 10);
        assertThat(verify(home)).as(said).isEqualTo(VerifyCommand.SOUND);
        assertThat(verify(old)).isEqualTo(VerifyCommand.CORRUPT);
        assertThat(said).contains("ends below height");
    }

    /** Two copies of one validator continued differently, and both signed. */
    @Test
    void aChainThatPartsFromTheVerifiedOneIsForkEvidence() throws Exception {
        Path other = folder.resolve("other");
        SmallChain.copy(home, other);
        // one batch each: several may fall into fewer blocks in the other copy, which is then merely too short
        grow(home, false, "second ", 1);
        grow(other, false, "another ", 1);
        assertThat(verify(home)).as(said).isEqualTo(VerifyCommand.SOUND);
        assertThat(verify(other)).as(said).isEqualTo(VerifyCommand.FORK);
        assertThat(said).contains("signed both");
    }

    @Test
    void anotherChainIsNotResumed() throws Exception {
        Path stranger = folder.resolve("stranger");
        grow(stranger, true, "first ", 3);
        assertThat(verify(stranger)).isEqualTo(VerifyCommand.UNREADABLE);
        assertThat(said).contains("holds what was verified of chain");
    }

    @Test
    void aRunningNodesFolderIsRefusedWithAdvice() throws Exception {
        try (ChainNode opened = ChainNode.open(NodeSettings.at(home))) {
            assertThat(opened.node().head().haltReason()).isEmpty();
            assertThat(verify(home)).isEqualTo(VerifyCommand.UNREADABLE);
            assertThat(said).contains("stop it, or verify its URL");
        }
    }

    /** Records which blocks are requested. */
    private record Counting(FolderChainSource inner, List<Long> asked) implements ChainSource {
        @Override
        public com.jitrace.chain.checkpoint.Genesis genesis() {
            return inner.genesis();
        }

        @Override
        public java.util.Optional<String> damage() throws IOException {
            return inner.damage();
        }

        @Override
        public List<Claim> blocks(long fromHeight) throws IOException {
            asked.add(fromHeight);
            return inner.blocks(fromHeight);
        }

        @Override
        public java.util.Optional<String> checkpoint() throws IOException {
            return inner.checkpoint();
        }

        @Override
        public java.util.Optional<Long> stateHeight() {
            return inner.stateHeight();
        }

        @Override
        public List<String> wrongState(StateStore replayed, VerificationProgress progress) {
            return inner.wrongState(replayed, progress);
        }

        @Override
        public java.util.Optional<String> wrongBeside(
                com.jitrace.chain.block.ChainTip tip, StateStore replayed, VerificationProgress progress)
                throws IOException {
            return inner.wrongBeside(tip, replayed, progress);
        }
    }
}
