package com.jitrace.launcher.cli;

import com.jitrace.launcher.Launcher;
import com.jitrace.launcher.backup.BackupCommands;
import com.jitrace.launcher.backup.RecoveryKeyAction;
import com.jitrace.launcher.backup.RestoreOptions;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.home.RunningLauncher;
import com.jitrace.launcher.home.SecretFiles;
import com.jitrace.launcher.placement.DatabasePlacementCommands;
import com.jitrace.launcher.server.ReadinessProbe;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The main class behind {@code bin/jitrace} of the archive. It declares the commands with their arguments and help, and runs one of them. */
@Command(
        name = "bin/jitrace",
        description = "Runs and manages JiTrace. Each command has its own --help.",
        exitCodeOnInvalidInput = CommandLine.WRONG_USE,
        footer = {
            "",
            "Settings: JITRACE_CONF, else /etc/jitrace.conf, else ${sys:jitrace.root:-.}/etc/jitrace.conf",
            "Manual:   ${sys:jitrace.root:-.}/docs/operate/install.md"
        })
public final class CommandLine {
    static final int DONE = 0;
    static final int FAILED = 1;
    static final int WRONG_USE = 2;
    /** The Linux Standard Base defines this code for {@code status}. */
    static final int NOT_RUNNING = 3;

    /** EX_CONFIG of sysexits.h; only {@code start --service} exits with it. */
    static final int NEEDS_A_PERSON = 78;

    /** This is longer than the server, the validators and the database may take together to stop. */
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(150);

    private static final int SERVER_MAX = 99;
    private static final String BACKUP_PLACE =
            "A folder for the backup, or a file that ends with .tar.gz.gpg; by default the backup folder.";
    private static final String WITHOUT_KEYS =
            "Leaves out the key-encryption key, which you must then store separately.";

    @Option(names = "--help", usageHelp = true, scope = ScopeType.INHERIT, description = "Prints this help.")
    boolean help;

    private final Path root;
    private final UnaryOperator<String> given;
    private final Consumer<String> say;
    private final picocli.CommandLine parser;

    CommandLine(Path root, UnaryOperator<String> given, Consumer<String> say) {
        this.root = root;
        this.given = given;
        this.say = say;
        this.parser = new picocli.CommandLine(this)
                .setExpandAtFiles(false)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setSeparator(" ")
                .setUsageHelpWidth(100)
                .setParameterExceptionHandler((wrong, arguments) -> explain(wrong))
                .setExecutionExceptionHandler((failure, command, parsed) -> report(failure, command));
        // names and paths may begin with a hyphen
        List.of("move", "ear", "upgrade").forEach(name -> command(name).setUnmatchedOptionsArePositionalParams(true));
        command("first-brand").setOverwrittenOptionsAllowed(true);
    }

    @SuppressWarnings("SystemOut") // a program for the terminal
    public static void main(String[] arguments) {
        Path root = Path.of(System.getProperty("jitrace.root", "."))
                .toAbsolutePath()
                .normalize();
        System.exit(
                new CommandLine(root, LauncherSettings.ofThisProcess(), System.out::println).run(List.of(arguments)));
    }

    /** Returns the exit code. */
    int run(List<String> arguments) {
        StringWriter usage = new StringWriter();
        int code = parser.setOut(new PrintWriter(usage)).execute(arguments.toArray(String[]::new));
        usage.toString().lines().forEach(say);
        return code;
    }

    private int explain(ParameterException wrong) {
        say.accept(wrong.getMessage());
        wrong.getCommandLine().getUsageMessage().lines().forEach(say);
        return wrong.getCommandLine().getCommandSpec().exitCodeOnInvalidInput();
    }

    /** Prints a refusal as one line. Any other exception is a bug, and keeps its stack trace. */
    private int report(Exception failure, picocli.CommandLine command) throws Exception {
        if (!(failure instanceof StartFailedException)) {
            throw failure;
        }
        say.accept("jitrace " + command.getCommandName() + ": " + failure.getMessage());
        return FAILED;
    }

    @Command(name = "help", aliases = "-h", description = "Prints this help.")
    void help() {
        parser.usage(parser.getOut());
    }

    /** Reads no settings, so that any user can ask. */
    @Command(name = "version", aliases = "--version", description = "Prints the version of this archive.")
    void version() {
        say.accept("JiTrace " + UpgradeCommand.version(root));
    }

    @Command(
            name = "start",
            exitCodeOnInvalidInput = FAILED,
            description = "Runs JiTrace until Ctrl-C or until it is stopped.")
    int start(
            @Option(names = "--service", description = "Exits with code 78 if starting again would not help.")
                    boolean service) {
        UnpackedInstallation installation = ownedInstallation();
        installation.refuseNamelessChain();
        return Launcher.run(installation::settings, service ? NEEDS_A_PERSON : FAILED);
    }

    @Command(
            name = "stop",
            exitCodeOnInvalidInput = FAILED,
            description = "Stops JiTrace, and waits until everything has ended.")
    int stop() {
        Path home = installation().settings().home();
        Optional<RunningLauncher> running = RunningLauncher.of(home);
        if (running.isEmpty()) {
            say.accept("JiTrace does not run in " + home);
            return DONE;
        }
        long pid = running.get().process().pid();
        if (!running.get().stop(STOPS_WITHIN)) {
            throw new StartFailedException("process " + pid + " still runs after " + STOPS_WITHIN.toSeconds()
                    + " s. Run this as the user who started it; what it waits for stands in "
                    + home.resolve("log"));
        }
        say.accept("stopped (process " + pid + ")");
        return DONE;
    }

    @Command(
            name = "status",
            exitCodeOnInvalidInput = FAILED,
            description = {"Says whether JiTrace runs and is ready.", "Exit codes: 0 ready, 1 not ready, 3 not running."
            })
    int status() {
        Path home = installation().settings().home();
        Optional<RunningLauncher> running = RunningLauncher.of(home);
        if (running.isEmpty()) {
            say.accept("JiTrace does not run in " + home);
            return NOT_RUNNING;
        }
        String process = "process " + running.get().process().pid() + ", " + home;
        Optional<String> address = running.get().address();
        Optional<ReadinessProbe.Answer> health = address.flatMap(url -> new ReadinessProbe(url).health());
        if (address.isEmpty() || health.isEmpty()) {
            say.accept("starting (" + process + ")");
            return FAILED;
        }
        boolean ready = health.get().status() == 200;
        say.accept((ready ? "ready at " : "not ready at ") + address.get() + " (" + process + ")");
        if (!ready) {
            say.accept(health.get().body());
        }
        return ready ? DONE : FAILED;
    }

    @Command(
            name = "doctor",
            exitCodeOnInvalidInput = FAILED,
            description = "Checks this machine, the settings and the running service.")
    int doctor() {
        return new DoctorCommand(installation()).examine(say) ? DONE : FAILED;
    }

    @Command(
            name = "first-brand",
            exitCodeOnInvalidInput = WRONG_USE,
            description = "Admits your own brand with a licence, and prints its sign-in link.")
    void firstBrand(
            @Option(names = "--name", required = true, description = "The brand's name.") String name,
            @Option(names = "--prefix", required = true, description = "Its GS1 company prefixes, separated by commas.")
                    String prefixes,
            @Option(names = "--admin", required = true, description = "The sign-in name of its administrator.")
                    String admin,
            @Option(
                            names = "--codes",
                            defaultValue = "100000000",
                            description = "The licence's number of codes; by default ${DEFAULT-VALUE}.")
                    long codes,
            @Option(
                            names = "--days",
                            defaultValue = "3650",
                            description = "The licence's term; by default ${DEFAULT-VALUE}.")
                    long days) {
        if (codes < 0 || days < 0) {
            throw new ParameterException(command("first-brand"), "--codes and --days must not be negative");
        }
        LauncherSettings settings = ownedInstallation().settings();
        if (settings.application().demo()) {
            throw new StartFailedException(
                    "The demo has its brands already. Start JiTrace in another data folder, without JITRACE_DEMO");
        }
        new FirstBrandCommand(name, prefixes, admin, codes, days).run(settings.home(), say);
    }

    @Command(
            name = "backup",
            exitCodeOnInvalidInput = FAILED,
            description = "Writes data and keys to an encrypted file, also while JiTrace runs.")
    int backup(
            @Parameters(arity = "0..1", description = BACKUP_PLACE) Optional<Path> place,
            @Option(names = "--without-keys", description = WITHOUT_KEYS) boolean withoutKeys,
            @Option(
                            names = "--scheduled",
                            description = "Keeps running and makes the scheduled backups, beside a full server.")
                    boolean scheduled) {
        if (scheduled && (place.isPresent() || withoutKeys)) {
            throw new ParameterException(command("backup"), "--scheduled takes no other argument");
        }
        LauncherSettings settings = ownedInstallation().settings();
        return scheduled
                ? BackupCommands.schedule(settings, say)
                : BackupCommands.backup(settings, place, !withoutKeys, say);
    }

    @Command(
            name = "recovery-key",
            exitCodeOnInvalidInput = FAILED,
            description = "Shows, confirms or replaces the key that opens backups.")
    int recoveryKey(
            @Parameters(
                            paramLabel = "show|confirm|new|use",
                            description =
                                    "show prints the key; confirm removes it from this machine; new makes another; use takes over that of another node. confirm and use read the key from the standard input.")
                    RecoveryKeyAction action) {
        return BackupCommands.recoveryKey(ownedInstallation().settings(), action, System.in, say);
    }

    @Command(
            name = "restore",
            exitCodeOnInvalidInput = FAILED,
            description = "Puts a backup into an empty data folder.")
    int restore(
            @Parameters(description = "A backup, or a folder for its newest backup.") Path backup,
            @Mixin RestoreArguments arguments) {
        RestoreOptions options = arguments.options(command("restore"));
        return BackupCommands.restore(ownedInstallation().settings(), backup, options, say);
    }

    @Command(
            name = "mark-restored",
            exitCodeOnInvalidInput = FAILED,
            description = "Treats data that were put back by other means like a restore.")
    int markRestored(
            @Parameters(description = "When the copy was made, like 2026-03-01T02:00:00Z.") String time,
            @Mixin RestoreArguments arguments) {
        RestoreOptions options = arguments.options(command("mark-restored"));
        return BackupCommands.markRestored(ownedInstallation().settings(), time, options, say);
    }

    @Command(name = "replace-key", exitCodeOnInvalidInput = FAILED, description = "Replaces the key-encryption key.")
    int replaceKey() {
        LauncherSettings settings = ownedInstallation().settings();
        Path key = settings.keyFile();
        if (DataFolder.inUse(settings.home())) {
            throw new StartFailedException("JiTrace runs: stop it on all web nodes first");
        }
        SecretFiles.replaceKey(key);
        say.accept(key + " has a new key. Copy it to where you keep it, and to other web nodes.");
        say.accept("Start this node first: it encrypts everything anew, and needs " + SecretFiles.previousOf(key)
                + " until it is ready.");
        return DONE;
    }

    @Command(
            name = "servers",
            exitCodeOnInvalidInput = FAILED,
            description = "Lists the database servers with their organisations.")
    void servers() {
        DatabasePlacementCommands.list(installation().settings(), say);
    }

    @Command(
            name = "move",
            exitCodeOnInvalidInput = FAILED,
            description = "Moves an organisation to another database server.")
    void move(
            @Parameters(description = "Its name or id.") String organisation,
            @Parameters(description = "The number of the target, as the command servers prints it.") int server) {
        if (server < 1 || server > SERVER_MAX) {
            throw new ParameterException(command("move"), "A server's number is 1 to " + SERVER_MAX);
        }
        DatabasePlacementCommands.move(installation().settings(), organisation, server, say);
    }

    @Command(
            name = "ear",
            exitCodeOnInvalidInput = WRONG_USE,
            description = "Checks the packs, and writes an EAR with them for a full server.")
    void ear(@Parameters(paramLabel = "<file.ear>", description = "The file to write.") Path file) {
        if (!file.toString().endsWith(".ear")) {
            throw new ParameterException(command("ear"), "The file's name must end with .ear");
        }
        EarCommand.run(installation(), file.toAbsolutePath(), say);
    }

    @Command(
            name = "upgrade",
            exitCodeOnInvalidInput = FAILED,
            description = "Makes a backup, and prepares the change to a newer archive.")
    void upgrade(
            @Parameters(description = "The unpacked new archive, like /opt/jitrace-2.0.0.") Path folder,
            @Parameters(arity = "0..1", description = BACKUP_PLACE) Optional<Path> place,
            @Option(names = "--without-keys", description = WITHOUT_KEYS) boolean withoutKeys) {
        UnpackedInstallation installation = installation();
        new UpgradeCommand(() -> BackupCommands.backup(installation.settings(), place, !withoutKeys, say))
                .run(installation, folder.toAbsolutePath().normalize(), say);
    }

    private UnpackedInstallation installation() {
        return UnpackedInstallation.at(root, given);
    }

    /** Commands that write into the data folder use this, so that root leaves no files there that its owner cannot change. */
    private UnpackedInstallation ownedInstallation() {
        UnpackedInstallation installation = installation();
        installation.refuseRootOnOthersData();
        return installation;
    }

    private picocli.CommandLine command(String name) {
        return Objects.requireNonNull(parser.getSubcommands().get(name), name);
    }
}
