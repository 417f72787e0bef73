package com.jitrace.chain.cli;

import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.wiring.ChainCopyExtent;
import com.jitrace.chain.wiring.ChainRestorer;
import com.jitrace.chain.wiring.MemberFolderCreator;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/** The entry point of chain.jar. It declares the commands with their arguments and help; each returns its exit code. */
@Command(
        name = "chain.jar",
        description = "Verifies a chain, and runs and manages nodes. Each command has its own --help.",
        scope = ScopeType.INHERIT,
        usageHelpWidth = 100)
public final class Main {
    /** EX_USAGE of sysexits.h. */
    private static final int WRONG_USE = 64;

    private static final int REFUSED = 1;
    private static final int OTHERS_KNOW_MORE = 2;
    private static final int VALIDATORS_MIN = 4;
    private static final int VALIDATORS_MAX = 7;
    private static final String HOME = "The data folder of a node.";
    private static final String STOPPED_HOME = "The data folder of a stopped node.";
    private static final String NAME = "The name of the other node.";
    private static final String VALIDATORS = "The number of validators, 4 to 7.";
    private static final String SHARED_HEIGHT = "A height that both copies share.";
    private static final String NEWER = "The URL or folder of the newer copy.";
    private static final String SETTLEMENT_CODES = "Exit codes: 0 done, 1 refused, 3 not readable.";

    @Option(names = "--help", usageHelp = true, scope = ScopeType.INHERIT, description = "Prints this help.")
    boolean help;

    private final PrintStream out;
    private final PrintStream errors;
    private final CommandLine parser;

    private interface Work {
        void run() throws IOException;
    }

    private Main(PrintStream out, PrintStream errors) {
        this.out = out;
        this.errors = errors;
        this.parser = new CommandLine(this)
                .addSubcommand(new AuditorAdmissionCommand(out, errors))
                .setExpandAtFiles(false)
                // names, keys and paths may begin with a hyphen
                .setUnmatchedOptionsArePositionalParams(true)
                .registerConverter(long.class, Main::wholeNumber)
                .registerConverter(int.class, word -> Math.toIntExact(wholeNumber(word)))
                .setOut(new PrintWriter(out, true, out.charset()))
                .setErr(new PrintWriter(errors, true, errors.charset()))
                .setParameterExceptionHandler((wrong, arguments) -> {
                    errors.println(wrong.getMessage());
                    wrong.getCommandLine().usage(errors);
                    return WRONG_USE;
                });
        command("verify").setUnmatchedOptionsArePositionalParams(false);
    }

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), System.out, System.err));
    }

    /** Returns the exit code. */
    static int run(List<String> arguments, PrintStream out, PrintStream errors) {
        return new Main(out, errors).parser.execute(arguments.toArray(String[]::new));
    }

    @Command(
            name = "verify",
            description = {
                "Verifies a chain from its genesis, or the dossier of an item, or an export.",
                "Exit codes: 0 sound, 1 corrupt, 2 fork evidence, 3 not readable."
            })
    int verify(
            @Option(
                            names = "--resume",
                            paramLabel = "<folder>",
                            description = "Keeps there what was verified; a later run continues from it.")
                    Optional<Path> resume,
            @Option(names = "--public", description = "Verifies only what a closed chain shows to anybody.")
                    boolean onlyPublic,
            @Parameters(
                            arity = "1..*",
                            paramLabel = "<source>",
                            description =
                                    "A URL, a folder or a ZIP file. The hash of the genesis may follow, and more views of the chain, which are searched for a fork.")
                    List<String> sources) {
        if (onlyPublic) {
            if (resume.isPresent() || sources.size() > 2 || !UrlChainSource.isAddress(sources.getFirst())) {
                throw wrongUse("verify", "--public takes only a URL and the hash of the genesis");
            }
            return new PublicLogCommand(
                            sources.getFirst(), sources.stream().skip(1).findFirst(), out)
                    .run();
        }
        Optional<DossierCommand> dossier = DossierCommand.of(sources, out);
        return dossier.isPresent() && resume.isEmpty()
                ? dossier.get().run()
                : VerifyCommand.of(sources, resume, out, VerificationProgress.onStandardError())
                        .run();
    }

    @Command(
            name = "node",
            description = {
                "Runs a node with the data in JITRACE_HOME, by default work/.",
                "Exit code 78: its folder needs a person, so a restart does not help."
            })
    int node(
            @Parameters(
                            paramLabel = "<port>",
                            arity = "0..1",
                            defaultValue = "0",
                            description = "The port on 127.0.0.1; by default a free one.")
                    int port)
            throws IOException, InterruptedException {
        return new NodeRunCommands(out, errors).node(port);
    }

    @Command(name = "network", description = "Creates the folders of validators on this machine, for a trial.")
    void network(
            @Parameters(description = "Gets a data folder for each validator.") Path folder,
            @Parameters(description = VALIDATORS) int validators)
            throws IOException {
        checkValidators("network", validators);
        new NodeRunCommands(out, errors).network(folder, validators);
    }

    @Command(name = "beside", description = "Creates a network in JITRACE_HOME, with the other nodes in validators/.")
    void beside(@Parameters(description = VALIDATORS) int validators) throws IOException {
        checkValidators("beside", validators);
        new NodeRunCommands(out, errors).beside(validators);
    }

    @Command(name = "join", description = "Creates the folder of one more node of a network.")
    int join(
            @Parameters(description = "The data folder of the new node.") Path newHome,
            @Parameters(description = HOME) Path home) {
        return refusable(() -> new NodeFolderCommands(out).join(newHome, home));
    }

    @Command(name = "peer", description = "Tells a node, which may be running, where another one is.")
    int peer(
            @Parameters(description = HOME) Path home,
            @Parameters(description = NAME) String name,
            @Parameters(description = "Its port for ordering.") String orderPort,
            @Parameters(description = "Its port for votes and blocks.") String peerPort,
            @Parameters(arity = "0..1", defaultValue = "127.0.0.1", description = "Its host; by default 127.0.0.1.")
                    String host,
            @Parameters(arity = "0..1", description = "What the command certificate prints there.")
                    Optional<String> certificate) {
        return refusable(() -> MemberFolderCreator.tell(
                home, name, host, NodeFolderCommands.port(orderPort), NodeFolderCommands.port(peerPort), certificate));
    }

    @Command(name = "listen", description = "Sets where a node listens, if the others reach it at another address.")
    int listen(
            @Parameters(description = HOME) Path home,
            @Parameters(arity = "0..1", description = "Leave it out to remove the setting.") Optional<String> address) {
        return refusable(() -> {
            MemberFolderCreator.listen(home, address);
            out.println("counts from the node's next start on");
        });
    }

    @Command(name = "certificate", description = "Creates and prints the TLS certificate that a node shows the others.")
    int certificate(@Parameters(description = HOME) Path home) {
        return refusable(() -> out.println(MemberFolderCreator.certificate(home)));
    }

    @Command(name = "secure", description = "Stores the certificates of all nodes of a network.")
    int secure(
            @Parameters(index = "0", description = STOPPED_HOME) Path home,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "<name> <certificate>",
                            description = "One pair for each node.")
                    List<String> pairs) {
        if (pairs.size() % 2 != 0) {
            throw wrongUse("secure", "Give a certificate after each name");
        }
        Map<String, String> certificates = new TreeMap<>();
        for (int at = 0; at < pairs.size(); at += 2) {
            certificates.put(pairs.get(at), pairs.get(at + 1));
        }
        return refusable(() -> MemberFolderCreator.secure(home, certificates));
    }

    @Command(name = "forget", description = "Lets a node forget another one that will not come back.")
    int forget(@Parameters(description = HOME) Path home, @Parameters(description = NAME) String name) {
        return refusable(() -> MemberFolderCreator.forget(home, name));
    }

    @Command(name = "rotate", description = "Creates the next vote key of a node.")
    int rotate(@Parameters(description = HOME) Path home) {
        return refusable(() -> new NodeFolderCommands(out).rotate(home));
    }

    @Command(
            name = "approve",
            description = {"Signs as an operator, without the server.", SETTLEMENT_CODES})
    int approve(
            @Parameters(description = "Statements from the console, or a document from settle.") Path file,
            @Parameters(description = "The file with the operator's key.") Path seedFile,
            @Parameters(arity = "0..1", description = "The operator's name, such as op1; only for a document.")
                    Optional<String> operator) {
        return operator.isPresent()
                ? new StuckBlockSettlementCommands(out, errors).approve(file, seedFile, operator.get())
                : OperatorSigningCommand.run(file, seedFile, out, errors);
    }

    @Command(
            name = "report",
            description = {"Prints what a validator knows of a stuck height, and ends its epoch.", SETTLEMENT_CODES})
    int report(@Parameters(description = STOPPED_HOME) Path home) {
        return new StuckBlockSettlementCommands(out, errors).report(home);
    }

    @Command(
            name = "settle",
            description = {"Drafts the document of the next epoch from the validators' reports.", SETTLEMENT_CODES})
    int settle(
            @Parameters(index = "0", description = STOPPED_HOME) Path home,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "<report>",
                            description = "A file from report, or the vkey of a new validator.")
                    List<String> reports) {
        return new StuckBlockSettlementCommands(out, errors).settle(home, reports);
    }

    @Command(
            name = "install",
            description = {"Installs the approved document of the next epoch.", SETTLEMENT_CODES})
    int install(
            @Parameters(description = "The last output of approve.") Path document,
            @Parameters(description = STOPPED_HOME) Path home) {
        return new StuckBlockSettlementCommands(out, errors).install(document, home);
    }

    @Command(
            name = "renew",
            description = {
                "Lets a chain continue from an older copy, with new keys.",
                "Exit codes: 0 done, 1 refused, 2 other nodes may have newer blocks."
            })
    int renew(@Parameters(description = STOPPED_HOME) Path home) {
        return refusable(() -> new NodeFolderCommands(out).renew(home));
    }

    @Command(name = "extent", description = "Prints which bytes hold the chain up to a height, for a backup.")
    int extent(
            @Parameters(description = HOME) Path home,
            @Parameters(description = "The last block to copy.") long height) {
        return refusable(() -> ChainCopyExtent.lines(home, height).forEach(out::println));
    }

    @Command(name = "since", description = "Prints the entries that a newer copy has after a height.")
    int since(
            @Parameters(description = SHARED_HEIGHT) long height,
            @Parameters(description = "The URL or folder of the older copy.") String older,
            @Parameters(description = NEWER) String newer) {
        return refusable(() -> new NewerChainEntriesCommand(height, older, newer, false).run(out));
    }

    @Command(name = "adopt", description = "Prints what since prints, and appends the newer copy's blocks.")
    int adopt(
            @Parameters(description = SHARED_HEIGHT) long height,
            @Parameters(description = STOPPED_HOME) String home,
            @Parameters(description = NEWER) String newer) {
        return refusable(() -> new NewerChainEntriesCommand(height, home, newer, true).run(out));
    }

    /** Prints the reason of a refusal in the form that the launcher reads. */
    private int refusable(Work work) {
        try {
            work.run();
            return 0;
        } catch (ChainRestorer.OthersKnowMore e) {
            errors.println("refused: " + e.getMessage());
            return OTHERS_KNOW_MORE;
        } catch (NoSuchFileException e) {
            errors.println("refused: there is no " + e.getMessage());
        } catch (IOException
                | UncheckedIOException
                | MalformedStatementException
                | IllegalArgumentException
                | IllegalStateException e) {
            errors.println("refused: " + Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
        return REFUSED;
    }

    private void checkValidators(String command, int validators) {
        if (validators < VALIDATORS_MIN || validators > VALIDATORS_MAX) {
            throw wrongUse(command, "A network has " + VALIDATORS_MIN + " to " + VALIDATORS_MAX + " validators");
        }
    }

    private static long wholeNumber(String word) {
        if (!word.matches("[0-9]{1,15}")) {
            throw new TypeConversionException("'" + word + "' is not a whole number");
        }
        return Long.parseLong(word);
    }

    private ParameterException wrongUse(String command, String advice) {
        return new ParameterException(command(command), advice);
    }

    private CommandLine command(String name) {
        return Objects.requireNonNull(parser.getSubcommands().get(name), name);
    }
}
