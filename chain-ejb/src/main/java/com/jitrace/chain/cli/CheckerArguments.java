package com.jitrace.chain.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of jitrace-checker.jar, which picocli fills in. */
@Command(
        name = "java -jar jitrace-checker.jar",
        footer = "Exit codes: 0 proved, 1 not proved, 2 wrong arguments, 3 not readable.",
        separator = " ",
        sortOptions = false,
        usageHelpWidth = 100)
final class CheckerArguments {
    @Parameters(
            description =
                    "The address of an item or an installation, a saved proof or answer, a dossier, an export or a mirror.")
    String what = "";

    @Option(
            names = "--chain",
            required = true,
            paramLabel = "<chain>",
            description =
                    "The hash of the chain that you expect, or a site that publishes it. If you repeat the option, all must agree.")
    List<String> chains = new ArrayList<>();

    @Option(
            names = "--from",
            description = "For a saved answer: its installation or a mirror. For an export: where its site is served.")
    Optional<String> from = Optional.empty();

    @Option(names = "--code", description = "For a saved answer or an export's site: the one code to check.")
    Optional<String> code = Optional.empty();

    @Option(
            names = "--since",
            description = "For an installation or a mirror: a checkpoint that you trust, as a file or SIZE:ROOT.")
    Optional<String> since = Optional.empty();

    @Option(names = "--mirror", description = "For an installation: the folder that keeps a copy of its log.")
    Optional<String> mirror = Optional.empty();

    @Option(names = "--help", usageHelp = true, description = "Prints this help.")
    boolean help;

    /** The message says what to type instead. */
    static final class Wrong extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Wrong(String advice) {
            super(advice);
        }
    }

    /** Refuses all other options, because one that was ignored would look like a check that passed. */
    void allowOnly(String... names) {
        new TreeMap<>(Map.of("--from", from, "--code", code, "--since", since, "--mirror", mirror))
                .forEach((name, value) -> {
                    if (value.isPresent() && !List.of(names).contains(name)) {
                        throw new Wrong(name + " does not apply here. See --help.");
                    }
                });
    }
}
