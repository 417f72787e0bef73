package com.jitrace.chain.cli;

import com.jitrace.chain.entry.MalformedStatementException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code verify}: verifies the first source completely. Of each further source it only compares the checkpoint, which may reveal a fork. */
record VerifyCommand(
        List<String> places,
        Optional<String> expectedChain,
        Optional<Path> resume,
        PrintStream out,
        VerificationProgress progress) {
    static final int SOUND = 0;
    static final int CORRUPT = 1;
    static final int FORK = 2;
    static final int UNREADABLE = 3;

    /** @param sources URLs or folders; the hash of the expected chain may stand among them, after the first */
    static VerifyCommand of(
            List<String> sources, Optional<Path> resume, PrintStream out, VerificationProgress progress) {
        List<String> places = new ArrayList<>(sources);
        Optional<String> expectedChain = places.stream()
                .skip(1)
                .filter(place -> place.matches("[0-9a-fA-F]{64}"))
                .findFirst();
        expectedChain.ifPresent(places::remove);
        return new VerifyCommand(List.copyOf(places), expectedChain, resume, out, progress);
    }

    int run() {
        try (ChainSource source = source(places.get(0));
                VerificationWorkFolder workplace = workplace(source)) {
            ChainVerification verification = new ChainVerification(source, workplace, progress);
            String chainId = verification.chainId();
            if (expectedChain
                    .filter(expected -> !expected.equalsIgnoreCase(chainId))
                    .isPresent()) {
                out.println("another chain: " + chainId + ", not " + expectedChain.get());
                return CORRUPT;
            }
            ChainVerification.Result result = verification.run();
            for (int i = 1; i < places.size() && result instanceof ChainVerification.Sound; i++) {
                try (ChainSource other = source(places.get(i))) {
                    // a wrong address has no checkpoint either, and must not pass as a view without a fork
                    other.genesis();
                    result = other.checkpoint().flatMap(verification::confront).orElse(result);
                }
            }
            progress.end();
            return report(verification, result);
        } catch (MalformedStatementException e) {
            progress.end();
            out.println("corrupt: " + e.detail());
            return CORRUPT;
        } catch (IOException | UncheckedIOException e) {
            progress.end();
            out.println("unreadable: " + e.getMessage());
            return UNREADABLE;
        }
    }

    private VerificationWorkFolder workplace(ChainSource source) throws IOException {
        return resume.isPresent()
                ? VerificationWorkFolder.kept(resume.get(), source.genesis().chainId())
                : VerificationWorkFolder.temporary();
    }

    static ChainSource source(String place) throws IOException {
        return UrlChainSource.isAddress(place) ? new UrlChainSource(place) : new FolderChainSource(Path.of(place));
    }

    private int report(ChainVerification verification, ChainVerification.Result result) {
        out.println("chain " + verification.chainId());
        if (result instanceof ChainVerification.Sound sound) {
            out.println("sound: " + sound.height() + " blocks, " + sound.size() + " leaves"
                    + (sound.state() ? ", and the stored state" : ""));
            verification.lastCheckpoint().ifPresent(out::println);
            return SOUND;
        } else if (result instanceof ChainVerification.Corrupt corrupt) {
            out.println("corrupt: " + corrupt.where());
            return CORRUPT;
        }
        ChainVerification.Fork fork = (ChainVerification.Fork) result;
        out.println("fork evidence: " + fork.validator() + " signed both");
        out.println(fork.first());
        out.println(fork.second());
        return FORK;
    }
}
