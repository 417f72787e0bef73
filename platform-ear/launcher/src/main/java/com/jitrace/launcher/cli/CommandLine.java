package com.jitrace.launcher.cli;

import com.jitrace.launcher.Launcher;
import com.jitrace.launcher.backup.BackupCommands;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.home.RunningLauncher;
import com.jitrace.launcher.home.SecretFiles;
import com.jitrace.launcher.placement.DatabasePlacementCommands;
import com.jitrace.launcher.server.ReadinessProbe;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The main class behind {@code bin/jitrace} of the archive: reads the settings and runs one command. */
public final class CommandLine {
    static final int DONE = 0;
    static final int FAILED = 1;
    static final int WRONG_USE = 2;
    /** As the Linux Standard Base has it for {@code status}. */
    static final int NOT_RUNNING = 3;

    /** EX_CONFIG of sysexits.h; only {@code start --service} exits with it. */
    static final int NEEDS_A_PERSON = 78;

    /** More than the server, the validators and the database may take together. */
    private static final Duration STOPS_WITHIN = Duration.ofSeconds(150);

    /** Returns the exit code. A {@link StartFailedException} is shown as one line. */
    @FunctionalInterface
    interface Command {
        int run(UnpackedInstallation installation, List<String> arguments, Consumer<String> say);
    }

    private record Entry(String usage, Command command) {}

    private final Path root;
    private final UnaryOperator<String> given;
    private final Consumer<String> say;
    private final Map<String, Entry> commands = new LinkedHashMap<>();

    CommandLine(Path root, UnaryOperator<String> given, Consumer<String> say) {
        this.root = root;
        this.given = given;
        this.say = say;
        add("start", "runs JiTrace until Ctrl-C or until it is stopped", CommandLine::start);
        add("stop", "stops it and waits until everything has ended", CommandLine::stop);
        add("status", "says whether it runs and is ready (exit code 0, else 1 or 3)", CommandLine::status);
        add("doctor", "checks this machine, the settings and the running service", CommandLine::doctor);
        add(
                "first-brand",
                "admits your own brand with a licence, and prints its sign-in link",
                CommandLine::firstBrand);
        add("backup", "writes data and keys to an encrypted file, also while it runs", CommandLine::backup);
        add("recovery-key", "shows, confirms or replaces the key that opens backups", CommandLine::recoveryKey);
        add("restore", "puts a backup into an empty data folder", CommandLine::restore);
        add("mark-restored", "treats data that were put back by other means like a restore", CommandLine::markRestored);
        add("replace-key", "replaces the key-encryption key", CommandLine::replaceKey);
        add("servers", "lists the database servers with their organisations", CommandLine::servers);
        add("move", "moves an organisation to another database server", CommandLine::move);
        add("ear", "checks the packs, and writes an EAR with them for a full server", EarCommand::run);
        add("upgrade", "prepares the change to a newer archive", new UpgradeCommand(BackupCommands::backup)::run);
    }

    private void add(String name, String usage, Command command) {
        commands.put(name, new Entry(usage, command));
    }

    @SuppressWarnings("SystemOut") // a program for the terminal
    public static void main(String[] arguments) {
        Path root = Path.of(System.getProperty("jitrace.root", "."))
                .toAbsolutePath()
                .normalize();
        System.exit(
                new CommandLine(root, LauncherSettings.ofThisProcess(), System.out::println).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        String name = arguments.isEmpty() ? "" : arguments.get(0);
        if (List.of("--help", "-h", "help").contains(name)) {
            help();
            return DONE;
        }
        if (List.of("--version", "version").contains(name)) {
            return version();
        }
        Entry entry = commands.get(name);
        if (entry == null) {
            say.accept(name.isEmpty() ? "Which command?" : "There is no command " + name + ".");
            help();
            return WRONG_USE;
        }
        try {
            return entry.command()
                    .run(UnpackedInstallation.at(root, given), arguments.subList(1, arguments.size()), say);
        } catch (StartFailedException e) {
            say.accept("jitrace " + name + ": " + e.getMessage());
            return FAILED;
        }
    }

    /** Reads no settings, so that any user can ask. */
    private int version() {
        try {
            say.accept("JiTrace " + UpgradeCommand.version(root));
            return DONE;
        } catch (StartFailedException e) {
            say.accept("jitrace version: " + e.getMessage());
            return FAILED;
        }
    }

    private void help() {
        say.accept("Usage: bin/jitrace COMMAND | --version");
        say.accept("");
        commands.forEach((name, entry) -> say.accept(String.format("  %-13s %s", name, entry.usage())));
        say.accept("");
        say.accept("Settings: JITRACE_CONF, else /etc/jitrace.conf, else " + root.resolve("etc/jitrace.conf"));
        say.accept("Manual:   " + root.resolve("docs/operate/install.md"));
    }

    private static int start(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        boolean service = arguments.equals(List.of("--service"));
        if (!service) {
            refuse(arguments);
        }
        installation.refuseRootOnOthersData();
        installation.refuseNamelessChain();
        return Launcher.run(installation::settings, service ? NEEDS_A_PERSON : FAILED);
    }

    private static int firstBrand(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        installation.refuseRootOnOthersData();
        if (installation.settings().application().demo()) {
            throw new StartFailedException(
                    "The demo has its brands already. Start JiTrace in another data folder, without JITRACE_DEMO");
        }
        return FirstBrandCommand.run(installation.settings().home(), arguments, tell);
    }

    private static int backup(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        installation.refuseRootOnOthersData();
        return BackupCommands.backup(installation.settings(), arguments, tell);
    }

    private static int recoveryKey(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        installation.refuseRootOnOthersData();
        return BackupCommands.recoveryKey(installation.settings(), arguments, System.in, tell);
    }

    private static int restore(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        installation.refuseRootOnOthersData();
        return BackupCommands.restore(installation.settings(), arguments, tell);
    }

    private static int markRestored(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        installation.refuseRootOnOthersData();
        return BackupCommands.markRestored(installation.settings(), arguments, tell);
    }

    private static int replaceKey(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        refuse(arguments);
        installation.refuseRootOnOthersData();
        Path key = installation.settings().keyFile();
        if (DataFolder.inUse(installation.settings().home())) {
            throw new StartFailedException("JiTrace runs: stop it on all web nodes first");
        }
        SecretFiles.replaceKey(key);
        tell.accept(key + " has a new key. Copy it to where you keep it, and to other web nodes.");
        tell.accept("Start this node first: it encrypts everything anew, and needs " + SecretFiles.previousOf(key)
                + " until it is ready.");
        return DONE;
    }

    private static int servers(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        refuse(arguments);
        DatabasePlacementCommands.list(installation.settings(), tell);
        return DONE;
    }

    private static int move(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        DatabasePlacementCommands.move(installation.settings(), arguments, tell);
        return DONE;
    }

    private static int doctor(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        refuse(arguments);
        return new DoctorCommand(installation).examine(tell) ? DONE : FAILED;
    }

    private static int stop(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        refuse(arguments);
        Path home = installation.settings().home();
        Optional<RunningLauncher> running = RunningLauncher.of(home);
        if (running.isEmpty()) {
            tell.accept("JiTrace does not run in " + home);
            return DONE;
        }
        long pid = running.get().process().pid();
        if (!running.get().stop(STOPS_WITHIN)) {
            throw new StartFailedException("process " + pid + " still runs after " + STOPS_WITHIN.toSeconds()
                    + " s. Run this as the user who started it; what it waits for stands in "
                    + home.resolve("log"));
        }
        tell.accept("stopped (process " + pid + ")");
        return DONE;
    }

    private static int status(UnpackedInstallation installation, List<String> arguments, Consumer<String> tell) {
        refuse(arguments);
        Path home = installation.settings().home();
        Optional<RunningLauncher> running = RunningLauncher.of(home);
        if (running.isEmpty()) {
            tell.accept("JiTrace does not run in " + home);
            return NOT_RUNNING;
        }
        String process = "process " + running.get().process().pid() + ", " + home;
        Optional<String> address = running.get().address();
        Optional<ReadinessProbe.Answer> health = address.flatMap(url -> new ReadinessProbe(url).health());
        if (address.isEmpty() || health.isEmpty()) {
            tell.accept("starting (" + process + ")");
            return FAILED;
        }
        boolean ready = health.get().status() == 200;
        tell.accept((ready ? "ready at " : "not ready at ") + address.get() + " (" + process + ")");
        if (!ready) {
            tell.accept(health.get().body());
        }
        return ready ? DONE : FAILED;
    }

    private static void refuse(List<String> arguments) {
        if (!arguments.isEmpty()) {
            throw new StartFailedException("takes no arguments, and got " + String.join(" ", arguments));
        }
    }
}
