package com.jitrace.chain.cli;

import com.jitrace.chain.wiring.AdmittedAuditors;
import com.jitrace.chain.wiring.NodeSettings;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "auditors",
        description = {
            "Lists, admits and dismisses the auditors of a closed chain.",
            "Exit codes: 0 done, 1 refused, 3 not readable."
        })
final class AuditorAdmissionCommand implements Callable<Integer> {
    private static final int REFUSED = 1;
    private static final int NOT_READABLE = 3;
    private static final String NAME = "The auditor's name.";

    private final PrintStream out;
    private final PrintStream errors;

    @Parameters(description = "The data folder of a node.")
    Path home = Path.of("");

    private interface Work {
        void run(AdmittedAuditors auditors) throws IOException;
    }

    AuditorAdmissionCommand(PrintStream out, PrintStream errors) {
        this.out = out;
        this.errors = errors;
    }

    /** Without a subcommand, it lists the auditors. */
    @Override
    public Integer call() {
        return run(auditors -> auditors.all().forEach((name, until) -> out.println(name + " until " + until)));
    }

    @Command(name = "admit", description = "Admits an auditor, and prints the token.")
    int admit(
            @Parameters(description = NAME) String name,
            @Parameters(description = "How long the token is valid.") int days) {
        return run(auditors -> out.println(auditors.admit(name, days)));
    }

    @Command(name = "dismiss", description = "Ends an auditor's access.")
    int dismiss(@Parameters(description = NAME) String name) {
        return run(auditors -> {
            auditors.dismiss(name);
            out.println("dismissed");
        });
    }

    private int run(Work work) {
        if (!Files.isDirectory(NodeSettings.at(home).chainFolder())) {
            errors.println(home + " is not the data folder of a node");
            return NOT_READABLE;
        }
        try {
            work.run(new AdmittedAuditors(home, Clock.systemUTC()));
            return 0;
        } catch (IllegalArgumentException e) {
            errors.println(e.getMessage());
            return REFUSED;
        } catch (IOException | UncheckedIOException e) {
            errors.println("run this as the user of the node: " + e);
            return NOT_READABLE;
        }
    }
}
