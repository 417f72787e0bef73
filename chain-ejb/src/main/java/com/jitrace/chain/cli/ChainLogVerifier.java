package com.jitrace.chain.cli;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jitrace.chain.block.BlockValidation;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.epoch.EpochDocuments;
import com.jitrace.chain.ledger.ActiveValidators;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogFrontier;
import com.jitrace.chain.node.MemoryState;
import com.jitrace.chain.node.StateStore;
import com.jitrace.chain.proof.CheckpointSigners;
import com.jitrace.chain.proof.FileSet;
import com.jitrace.chain.proof.ProofFailedException;
import com.jitrace.chain.proof.TiledLogReader;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.PublicKey;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checker's work on a whole chain: replays it, follows it from a trusted checkpoint, or keeps a mirror of it. */
record ChainLogVerifier(String chainId, PrintStream out) {
    private static final Pattern SIZE_AND_ROOT = Pattern.compile("([1-9][0-9]{0,14}):([A-Za-z0-9+/]{43}=)");

    /** @param evidence as the user gave it, with its signatures if it has any */
    private record Trusted(long size, Hash root, String evidence) {
        static Trusted parse(String argument) throws IOException {
            Matcher typed = SIZE_AND_ROOT.matcher(argument);
            return typed.matches()
                    ? new Trusted(
                            Long.parseLong(typed.group(1)),
                            Hash.of(Base64.getDecoder().decode(typed.group(2))),
                            argument)
                    : read(Path.of(argument));
        }

        static Trusted read(Path file) throws IOException {
            String note = new String(FolderFiles.bytes(file), UTF_8).replace("\r\n", "\n");
            CheckpointText text = CheckpointText.parse(
                            note.lines().limit(3).collect(Collectors.joining("\n", "", "\n")))
                    .orElseThrow(() -> new CheckerArguments.Wrong(
                            file + " is no checkpoint. Save /chain/checkpoint, or give SIZE:ROOT."));
            return new Trusted(text.size(), text.root(), note);
        }
    }

    void check(FileSet files, CheckerArguments arguments) throws IOException {
        Optional<String> mirror = arguments.mirror;
        Optional<String> since = arguments.since;
        arguments.allowOnly(mirror.isPresent() ? "--mirror" : "--since");
        if (mirror.isPresent()) {
            mirror(files, new FolderFiles(Path.of(mirror.get())));
        } else if (since.isPresent()) {
            continues(files, Trusted.parse(since.get()));
        } else if (files instanceof UrlChainSource node
                && node.find("/chain/blocks/1").isPresent()) {
            replayBlocks(node);
        } else {
            replayTiles(files);
        }
    }

    private void replayBlocks(ChainSource node) throws IOException {
        VerificationProgress progress = VerificationProgress.onStandardError();
        try (VerificationWorkFolder workplace = VerificationWorkFolder.inMemory()) {
            ChainVerification verification = new ChainVerification(node, workplace, progress);
            require(verification.chainId().equals(chainId), "genesis: this is chain " + verification.chainId());
            ChainVerification.Result result = verification.run();
            progress.end();
            switch (result) {
                case ChainVerification.Sound sound ->
                    printReplayed(
                            verification
                                    .lastCheckpoint()
                                    .orElseThrow(() -> new ProofFailedException("there is no block")),
                            sound.height());
                case ChainVerification.Corrupt corrupt -> throw new ProofFailedException(corrupt.where());
                case ChainVerification.Fork fork -> throw twoHistories(fork.first(), fork.second());
            }
        }
    }

    /** Tiles have no certificate but the last, which covers all blocks. */
    private void replayTiles(FileSet files) throws IOException {
        TiledLogReader log = new TiledLogReader(files, chainId);
        Genesis genesis = log.signers().genesis();
        Ledger ledger = new Ledger(
                ParsedBatch::signedBy,
                EpochDocuments.of(genesis, log.signers().succession().epochs()));
        MemoryState store = new MemoryState();
        ChainVerification.begin(store, genesis);
        VerificationProgress progress = VerificationProgress.onStandardError();
        PublicKey.expectChecks(log.checkpoint().size());
        progress.begin(0, log.checkpoint().size());
        log.read(0, leaves -> {
            ExecutedBlock block = successor(ledger, store, leaves, log.checkpoint());
            store.commit(block);
            progress.block(
                    block.tip().height(),
                    block.tip().log().size(),
                    block.header().entries());
        });
        progress.end();
        printReplayed(log.checkpoint().summary(), store.tip().orElseThrow().height());
    }

    private ExecutedBlock successor(
            Ledger ledger, StateStore store, List<byte[]> leaves, CheckpointSigners.Signed last) {
        ChainTip tip = store.tip().orElseThrow();
        long height = tip.height() + 1;
        if (tip.log().size() + leaves.size() == last.size()) {
            require(
                    Stream.of(ledger.voting(store.state(), height), ledger.named(store.state(), height))
                            .map(ActiveValidators::set)
                            .anyMatch(last.certificate()::certifiedBy),
                    "the validators of block " + height + " did not sign the checkpoint");
        }
        return switch (new BlockValidation(ledger, chainId).judge(tip, store.state(), leaves)) {
            case BlockValidation.Valid valid -> valid.block();
            case BlockValidation.Invalid invalid ->
                throw new ProofFailedException("block " + height + ": " + invalid.why());
        };
    }

    private void printReplayed(String checkpoint, long height) {
        out.println(checkpoint);
        out.println("proved: " + height + " blocks from the genesis, with each author's signature and each rule");
    }

    /** A closed chain shows a stranger no entries, but its hash tiles are enough to compare two checkpoints. */
    private void continues(FileSet files, Trusted trusted) throws IOException {
        TiledLogReader log = new TiledLogReader(files, chainId);
        try {
            compare(log, trusted, log.read(trusted.size(), leaves -> {}));
        } catch (NodeAccessDeniedException closed) {
            compare(log, trusted, log.rootAt(trusted.size()));
            out.println("not checked: the entries, because the chain is closed");
        }
    }

    private void follow(FileSet files, Trusted trusted) throws IOException {
        TiledLogReader log = new TiledLogReader(files, chainId);
        compare(log, trusted, log.read(trusted.size(), leaves -> {}));
    }

    private void compare(TiledLogReader log, Trusted trusted, Hash earlierRoot) {
        if (!earlierRoot.equals(trusted.root())) {
            throw twoHistories(
                    trusted.evidence(), log.checkpoint().certificate().note());
        }
        out.println(log.checkpoint().summary());
        out.println("proved: the signed log adds " + (log.checkpoint().size() - trusted.size()) + " leaves to size "
                + trusted.size());
        out.println("not checked: authors' signatures and the rules");
    }

    private ProofFailedException twoHistories(String first, String second) {
        out.println(first);
        out.println(second);
        return new ProofFailedException(
                "two histories. Keep both checkpoints above, and send them to every validator.");
    }

    /** New files wait in a folder of their own until they are proved. The checkpoint moves last, so an interrupted run leaves a valid mirror. */
    private void mirror(FileSet source, FolderFiles mirror) throws IOException {
        Trusted kept = new Trusted(0, MerkleLogFrontier.EMPTY.root(), "");
        if (mirror.has(TiledLogReader.CHECKPOINT)) {
            CheckpointSigners.of(mirror).expecting(chainId);
            kept = Trusted.read(mirror.at(TiledLogReader.CHECKPOINT));
        }
        FolderFiles incoming =
                new FolderFiles(Files.createTempDirectory(Files.createDirectories(mirror.root()), "incoming"));
        List<String> paths = new ArrayList<>();
        try {
            follow(
                    path -> {
                        byte[] bytes = source.read(path);
                        Files.write(incoming.at("/" + paths.size()), bytes);
                        paths.add(path);
                        return Optional.of(bytes);
                    },
                    kept);
            for (int at = paths.size() - 1; at >= 0; at--) {
                Path target = mirror.at(paths.get(at));
                Files.createDirectories(target.getParent());
                Files.move(incoming.at("/" + at), target, StandardCopyOption.ATOMIC_MOVE);
            }
        } finally {
            incoming.delete();
        }
    }
}
