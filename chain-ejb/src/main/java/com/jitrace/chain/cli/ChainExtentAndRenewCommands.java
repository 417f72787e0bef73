package com.jitrace.chain.cli;

import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.wiring.ChainCopyExtent;
import com.jitrace.chain.wiring.ChainRestorer;
import com.jitrace.chain.wiring.ShellCommands;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/** {@code extent} says which bytes of a running node's files hold its chain up to a height; {@code renew} lets a chain go on from an older copy. */
final class ChainExtentAndRenewCommands {
    private static final int REFUSED = 1;
    private static final int OTHERS_KNOW_MORE = 2;

    private ChainExtentAndRenewCommands() {}

    /**
     * Returns 0 if it is done, 1 if it is refused with the reason in {@code errors}, 2 if other nodes may have newer blocks, and empty if it is not
     * one of these commands.
     */
    static OptionalInt run(List<String> words, PrintStream out, PrintStream errors) {
        String command = words.isEmpty() ? "" : words.get(0);
        try {
            if (command.equals("extent") && words.size() == 3 && words.get(2).matches("[0-9]{1,15}")) {
                ChainCopyExtent.lines(Path.of(words.get(1)), Long.parseLong(words.get(2)))
                        .forEach(out::println);
            } else if (command.equals("renew") && words.size() == 2) {
                tell(ChainRestorer.renew(Path.of(words.get(1))), out);
            } else if ((command.equals("since") || command.equals("adopt"))
                    && words.size() == 4
                    && words.get(1).matches("[0-9]{1,15}")) {
                return OptionalInt.of(new NewerChainEntriesCommand(
                                Long.parseLong(words.get(1)), words.get(2), words.get(3), command.equals("adopt"))
                        .run(out, errors));
            } else {
                return OptionalInt.empty();
            }
            return OptionalInt.of(0);
        } catch (ChainRestorer.OthersKnowMore e) {
            errors.println("refused: " + e.getMessage());
            return OptionalInt.of(OTHERS_KNOW_MORE);
        } catch (NoSuchFileException e) {
            errors.println("refused: there is no " + e.getMessage());
        } catch (IOException | MalformedStatementException | IllegalArgumentException | IllegalStateException e) {
            errors.println("refused: " + e.getMessage());
        }
        return OptionalInt.of(REFUSED);
    }

    private static void tell(ChainRestorer.Renewed renewed, PrintStream out) {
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
