package com.jitrace.chain.cli;

import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.wiring.MemberFolderCreator;
import com.jitrace.chain.wiring.ShellCommands;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * {@code join}, {@code peer}, {@code listen}, {@code forget}, {@code rotate}, {@code certificate} and {@code secure}: change folders, addresses and
 * keys of nodes. They never change the validator set; only the operators can.
 */
final class NodeMembershipCommand {
    private static final int REFUSED = 1;
    private static final int PORT_MAX = 65_535;

    private NodeMembershipCommand() {}

    /**
     * Runs the command. Returns 0 if it is done, 1 if it is refused with the reason in {@code errors}, and empty if it is not one of these
     * commands.
     */
    static OptionalInt run(List<String> words, PrintStream out, PrintStream errors) {
        try {
            return ran(words, out) ? OptionalInt.of(0) : OptionalInt.empty();
        } catch (NoSuchFileException e) {
            errors.println("refused: there is no " + e.getMessage());
        } catch (IOException | MalformedStatementException | IllegalArgumentException | IllegalStateException e) {
            errors.println("refused: " + e.getMessage());
        }
        return OptionalInt.of(REFUSED);
    }

    private static int port(String word) {
        if (!word.matches("[1-9][0-9]{0,4}") || Integer.parseInt(word) > PORT_MAX) {
            throw new IllegalArgumentException(word + " is no port; a port is 1 to " + PORT_MAX);
        }
        return Integer.parseInt(word);
    }

    private static boolean ran(List<String> words, PrintStream out) throws IOException {
        String command = words.isEmpty() ? "" : words.get(0);
        if (command.equals("join") && words.size() == 3) {
            MemberFolderCreator.Joined joined = MemberFolderCreator.join(Path.of(words.get(1)), Path.of(words.get(2)));
            out.println("key for the operators: " + joined.vkey().text());
            out.println("for every other node: " + ShellCommands.chainJar("peer") + " <its home> "
                    + joined.vkey().name() + " " + joined.order() + " " + joined.peer()
                    + joined.certificate().map(c -> " 127.0.0.1 " + c).orElse(""));
        } else if (command.equals("peer") && words.size() >= 5 && words.size() <= 7) {
            MemberFolderCreator.tell(
                    Path.of(words.get(1)),
                    words.get(2),
                    words.size() > 5 ? words.get(5) : "127.0.0.1",
                    port(words.get(3)),
                    port(words.get(4)),
                    words.stream().skip(6).findFirst());
        } else if (command.equals("listen") && (words.size() == 2 || words.size() == 3)) {
            MemberFolderCreator.listen(
                    Path.of(words.get(1)), words.stream().skip(2).findFirst());
            out.println("counts from the node's next start on");
        } else if (command.equals("certificate") && words.size() == 2) {
            out.println(MemberFolderCreator.certificate(Path.of(words.get(1))));
        } else if (command.equals("secure") && words.size() >= 4 && words.size() % 2 == 0) {
            Map<String, String> certificates = new TreeMap<>();
            for (int at = 2; at < words.size(); at += 2) {
                certificates.put(words.get(at), words.get(at + 1));
            }
            MemberFolderCreator.secure(Path.of(words.get(1)), certificates);
        } else if (command.equals("forget") && words.size() == 3) {
            MemberFolderCreator.forget(Path.of(words.get(1)), words.get(2));
        } else if (command.equals("rotate") && words.size() == 2) {
            VerificationKey next = MemberFolderCreator.nextKey(Path.of(words.get(1)));
            out.println("restart the node, then remove " + next.name() + " and add it with the new key");
            out.println("key for the operators: " + next.text());
        } else {
            return false;
        }
        return true;
    }
}
