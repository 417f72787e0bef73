package com.jitrace.chain.cli;

import com.jitrace.chain.wiring.AdmittedAuditors;
import com.jitrace.chain.wiring.NodeSettings;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.OptionalInt;

/** Lists, admits and dismisses the auditors of a closed chain. */
final class AuditorAdmissionCommand {
    private static final int REFUSED = 1;
    private static final int NOT_READABLE = 3;

    private AuditorAdmissionCommand() {}

    /**
     * @param words those after "auditors", beginning with the node's folder
     * @return the exit code; empty if the words are no such command
     */
    static OptionalInt run(List<String> words, PrintStream out, PrintStream err) {
        Path home = Path.of(words.getFirst());
        if (!Files.isDirectory(NodeSettings.at(home).chainFolder())) {
            err.println(home + " is not the data folder of a node");
            return OptionalInt.of(NOT_READABLE);
        }
        AdmittedAuditors auditors = new AdmittedAuditors(home, Clock.systemUTC());
        try {
            if (words.size() == 1) {
                auditors.all().forEach((name, until) -> out.println(name + " until " + until));
            } else if (words.size() == 4
                    && words.get(1).equals("admit")
                    && words.get(3).matches("\\d{1,9}")) {
                out.println(auditors.admit(words.get(2), Integer.parseInt(words.get(3))));
            } else if (words.size() == 3 && words.get(1).equals("dismiss")) {
                auditors.dismiss(words.get(2));
                out.println("dismissed");
            } else {
                return OptionalInt.empty();
            }
            return OptionalInt.of(0);
        } catch (IllegalArgumentException e) {
            err.println(e.getMessage());
            return OptionalInt.of(REFUSED);
        } catch (IOException | UncheckedIOException e) {
            err.println("run this as the user of the node: " + e);
            return OptionalInt.of(NOT_READABLE);
        }
    }
}
