package com.jitrace.chain.cli;

import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.wiring.ChainRestorer;
import com.jitrace.chain.wiring.MemberFolderCreator;
import com.jitrace.chain.wiring.ShellCommands;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;

/** The commands that give a node's folder new keys, and print what the operators must do next. */
record NodeFolderCommands(PrintStream out) {
    private static final int PORT_MAX = 65_535;

    static int port(String word) {
        if (!word.matches("[1-9][0-9]{0,4}") || Integer.parseInt(word) > PORT_MAX) {
            throw new IllegalArgumentException(word + " is no port; a port is 1 to " + PORT_MAX);
        }
        return Integer.parseInt(word);
    }

    void join(Path newHome, Path home) throws IOException {
        MemberFolderCreator.Joined joined = MemberFolderCreator.join(newHome, home);
        out.println("key for the operators: " + joined.vkey().text());
        out.println("for every other node: " + ShellCommands.chainJar("peer") + " <its home> "
                + joined.vkey().name() + " " + joined.order() + " " + joined.peer()
                + joined.certificate().map(c -> " 127.0.0.1 " + c).orElse(""));
    }

    void rotate(Path home) throws IOException {
        VerificationKey next = MemberFolderCreator.nextKey(home);
        out.println("restart the node, then remove " + next.name() + " and add it with the new key");
        out.println("key for the operators: " + next.text());
    }

    void renew(Path folder) throws IOException {
        ChainRestorer.Renewed renewed = ChainRestorer.renew(folder);
        out.println("the chain goes on at height " + renewed.height() + " in epoch " + renewed.epoch()
                + ", with new keys of its validators");
        if (renewed.missing() > 0) {
            Path document = renewed.document();
            Path signed = Path.of(document + ".signed");
            out.println("it waits for " + renewed.missing()
                    + " more of the operators. Each sets SEED_FILE and OPERATOR (such as op1), and signs:");
            out.println("  " + ShellCommands.chainJar("approve", document) + " \"$SEED_FILE\" \"$OPERATOR\" > "
                    + ShellCommands.words(signed) + " && " + ShellCommands.words("mv", signed, document));
            out.println("When enough have signed, install the document:");
            renewed.homes().forEach(home -> out.println("  " + ShellCommands.chainJar("install", document, home)));
        }
    }
}
