package com.jitrace.chain.cli;

import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.proof.ProofFailedException;
import com.jitrace.chain.proof.TiledLogReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * {@code verify --public URL [hash of the genesis]}: verifies what a closed chain shows to anybody. It needs the option, so that an auditor's replay
 * fails when its token has ended, and does not pass with fewer checks.
 */
record PublicLogCommand(String address, Optional<String> expectedChain, PrintStream out) {
    int run() {
        try {
            UrlChainSource node = new UrlChainSource(address);
            String chainId = node.genesis().chainId();
            if (!expectedChain.orElse(chainId).equalsIgnoreCase(chainId)) {
                out.println("another chain: " + chainId + ", not " + expectedChain.orElseThrow());
                return VerifyCommand.CORRUPT;
            }
            TiledLogReader log = new TiledLogReader(node, chainId);
            log.checkHashTiles();
            out.println("chain " + chainId);
            out.println("sound: a quorum signed the checkpoint, and the hash tiles lead to it");
            out.println(log.checkpoint().summary());
            out.println("not checked: the entries and the rules; an admitted auditor replays them without --public");
            return VerifyCommand.SOUND;
        } catch (ProofFailedException | MalformedStatementException e) {
            out.println("corrupt: " + e.getMessage());
            return VerifyCommand.CORRUPT;
        } catch (IOException | UncheckedIOException e) {
            out.println("unreadable: " + e.getMessage());
            return VerifyCommand.UNREADABLE;
        }
    }
}
