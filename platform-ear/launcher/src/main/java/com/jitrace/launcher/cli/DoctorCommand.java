package com.jitrace.launcher.cli;

import com.jitrace.launcher.RunningPlatform;
import com.jitrace.launcher.backup.BackupCommands;
import com.jitrace.launcher.backup.BackupFolder;
import com.jitrace.launcher.backup.ScheduledBackups;
import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.DatabaseServerCheck;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.TableCount;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.home.RunningLauncher;
import com.jitrace.launcher.home.ScratchFolder;
import com.jitrace.launcher.plugins.PluginFolder;
import com.jitrace.launcher.plugins.PluginJarCheckResults;
import com.jitrace.launcher.process.PortOwnerFinder;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Checks what a start will need, and asks the installation if it runs. Prints one line for each check and changes nothing. */
final class DoctorCommand {
    /** The data folder of a first start takes about 820 MB; the rest is for the first days. */
    static final long FREE_MEGABYTES_MIN = 2_000;

    private static final int KEY_BYTES = 32;
    private static final Set<PosixFilePermission> OF_OTHERS = Set.of(
            PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE, PosixFilePermission.OTHERS_EXECUTE);
    private static final Set<PosixFilePermission> OF_THE_GROUP =
            Set.of(PosixFilePermission.GROUP_READ, PosixFilePermission.GROUP_WRITE, PosixFilePermission.GROUP_EXECUTE);

    private final UnpackedInstallation installation;
    private final LauncherSettings settings;
    private final Path home;
    private final Optional<RunningLauncher> running;
    private final Optional<InstallationHealthChecks> health;

    DoctorCommand(UnpackedInstallation installation) {
        this.installation = installation;
        this.settings = installation.settings();
        this.home = settings.home();
        this.running = Files.isReadable(home) ? RunningLauncher.of(home) : Optional.empty();
        this.health = running.flatMap(launcher -> InstallationHealthChecks.ask(launcher, installation.root()));
    }

    /** Returns true if nothing stands in the way of a start, and a running installation reports no fault. */
    boolean examine(Consumer<String> say) {
        boolean well = check(say, "machine", DoctorCommand::machine);
        well &= check(say, "settings", this::settingsFile);
        well &= check(say, "data folder", this::dataFolder);
        well &= check(say, "disk", this::disk);
        well &= check(say, "port", this::port);
        well &= service(say);
        well &= check(say, "places", settings.web().places()::check);
        well &= check(say, "key", this::key);
        boolean databases = check(say, "database", this::database);
        databases &= furtherServers(say);
        well &= check(say, "chain", this::chain);
        well &= health.map(asked -> validators(asked, say)).orElse(true);
        report(say, "NOTE", "diversion", settings.web().places()::requireSource);
        // a frozen server would hold up the count for ten minutes
        if (databases) {
            countTables(say);
        }
        report(say, "NOTE", "packs", this::packs);
        report(
                say,
                "NOTE",
                "mail",
                () -> MailServerProbe.check(settings.web().mail().url()));
        report(say, "NOTE", "backups", this::backups);
        if (settings.backups().isPresent() && installation.hasChain()) {
            report(say, "NOTE", "recovery key", () -> BackupCommands.checkRecoveryKey(home));
        }
        return well && databases;
    }

    /** @param found returns what is well, or throws with what to do */
    private static boolean check(Consumer<String> say, String subject, Supplier<String> found) {
        return report(say, "WRONG", subject, found);
    }

    private static boolean report(Consumer<String> say, String severity, String subject, Supplier<String> found) {
        try {
            say.accept(line("ok", subject, found.get()));
            return true;
        } catch (StartFailedException e) {
            say.accept(line(severity, subject, String.valueOf(e.getMessage())));
            return false;
        }
    }

    private static String line(String severity, String subject, String text) {
        return String.format("%-6s %-12s %s", severity, subject, text);
    }

    private static String machine() {
        String machine = System.getProperty("os.name") + " " + System.getProperty("os.arch");
        if (!machine.matches("(Linux|Mac) .*")) {
            throw new StartFailedException("JiTrace runs on Linux and macOS, and this is " + machine);
        }
        RunningPlatform.refuseOtherJava(Runtime.version().feature());
        return machine + ", Java " + Runtime.version().feature() + " in " + System.getProperty("java.home");
    }

    /** The file could be read, or there would be no settings to check; only its rights are left. */
    private String settingsFile() {
        Optional<Path> file = installation.file();
        if (file.isPresent() && installation.holdsSecret()) {
            refuseRights(file.get(), OF_OTHERS, "It holds a password and others can read it: chmod o= ");
        }
        return file.map(Path::toString).orElse("from the environment only");
    }

    private String dataFolder() {
        installation.refuseRootOnOthersData();
        DataFolder.refuseLongPath(home);
        Path existing = existing(home);
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new StartFailedException("This user cannot write to " + existing
                    + ": make it writable, or choose another data folder with JITRACE_HOME");
        }
        return home + (existing.equals(home) ? "" : " (made by the first start)");
    }

    private static Path existing(Path folder) {
        Path parent = folder.getParent();
        return Files.exists(folder) || parent == null ? folder : existing(parent);
    }

    private String disk() {
        try {
            long free = Files.getFileStore(existing(home)).getUsableSpace() / 1_000_000;
            if (free < FREE_MEGABYTES_MIN) {
                throw new StartFailedException(free + " MB are free for " + home + " and at least " + FREE_MEGABYTES_MIN
                        + " MB are needed: make room, or choose another data folder with JITRACE_HOME");
            }
            return free + " MB free";
        } catch (IOException e) {
            throw new StartFailedException("The free space of " + home + " cannot be read: " + e.getMessage(), e);
        }
    }

    private String port() {
        String place = settings.web().bind() + ":" + settings.web().port();
        if (running.isPresent()) {
            return place + ", JiTrace runs already (process "
                    + running.get().process().pid() + ")";
        }
        PortOwnerFinder.choose(settings.web().bind(), settings.web().port());
        return place + " is free";
    }

    private boolean service(Consumer<String> say) {
        if (running.isPresent() && health.isEmpty()) {
            say.accept(line("NOTE", "service", "It starts or stops, so it cannot be asked: try again in a minute"));
        }
        return health.map(asked -> check(say, "service", asked::checkReadiness)).orElse(true);
    }

    private String key() {
        Path file = settings.keyFile();
        boolean chosen = settings.application().keyEncryptionKey().isPresent();
        if (Files.notExists(file)) {
            if (chosen || installation.hasChain()) {
                throw new StartFailedException(file
                        + " is missing, and without it no stored key can be read: put it back"
                        + (chosen ? ", or correct JITRACE_KEK_FILE" : "") + ". For a new installation make it with"
                        + " (umask 077; head -c " + KEY_BYTES + " /dev/urandom > " + file + ")");
            }
            return file + " (made by the first start)";
        }
        refuseRights(file, OF_OTHERS, "Others can read the key: chmod 600 ");
        refuseRights(file, OF_THE_GROUP, "Its group can read the key: chmod 600 ");
        try {
            if (Files.readAllBytes(file).length != KEY_BYTES) {
                throw new StartFailedException(
                        file + " must have exactly " + KEY_BYTES + " bytes: put the right file there");
            }
            return file.toString();
        } catch (IOException e) {
            throw new StartFailedException("This user cannot read " + file + ": run this as the file's owner", e);
        }
    }

    private static void refuseRights(Path file, Set<PosixFilePermission> refused, String advice) {
        try {
            if (Files.getPosixFilePermissions(file).stream().anyMatch(refused::contains)) {
                throw new StartFailedException(advice + file);
            }
        } catch (IOException e) {
            throw new StartFailedException("This user cannot look at " + file + ": run this as the file's owner", e);
        }
    }

    private String database() {
        health.ifPresent(InstallationHealthChecks::checkDatabase);
        if (!(settings.database() instanceof External external)) {
            return EmbeddedDatabase.check();
        }
        List<String> faults = DatabaseServerCheck.lacks(external);
        if (!faults.isEmpty()) {
            throw new StartFailedException(String.join(" ", faults));
        }
        return external.url() + " has what JiTrace needs";
    }

    private boolean furtherServers(Consumer<String> say) {
        boolean well = true;
        for (External server : settings.furtherServers()) {
            well &= check(say, "database " + server.number(), () -> furtherServer(server));
        }
        return well;
    }

    private void countTables(Consumer<String> say) {
        if (settings.database() instanceof External first) {
            report(say, "NOTE", "tables", () -> TableCount.on(first).check());
        }
        for (External server : settings.furtherServers()) {
            report(
                    say,
                    "NOTE",
                    "tables " + server.number(),
                    () -> TableCount.on(server).check());
        }
    }

    private String furtherServer(External server) {
        try (ScratchFolder scratch = ScratchFolder.create()) {
            new AdditionalDatabaseServer(settings.database(), server, scratch.path()).prepare();
            return server.url() + " has what JiTrace needs";
        }
    }

    private String chain() {
        installation.refuseNamelessChain();
        health.ifPresent(InstallationHealthChecks::checkChain);
        return installation.hasChain()
                ? "exists in " + home.resolve("chain")
                : "will be called " + settings.application().governance().origin() + " for good";
    }

    private static boolean validators(InstallationHealthChecks asked, Consumer<String> say) {
        return asked.validators()
                .map(count -> check(say, "validators", () -> asked.checkValidators(count)))
                .orElse(true);
    }

    private String packs() {
        PluginJarCheckResults report =
                PluginFolder.examine(settings.plugins(), settings.application().war());
        if (!report.refused().isEmpty()) {
            throw new StartFailedException("A start will leave out "
                    + report.refused().stream()
                            .map(jar -> jar.file().getFileName() + ": " + jar.detail())
                            .collect(Collectors.joining("; ")));
        }
        return report.accepted().size() + " in " + settings.plugins().folder();
    }

    private String backups() {
        if (settings.backups().isEmpty()) {
            return "none for the demo, unless JITRACE_BACKUP_FOLDER names a folder";
        }
        BackupFolder folder = new BackupFolder(settings.backups().get(), home);
        String plan = "every " + folder.schedule().everyHours() + " hours into " + folder.path();
        try {
            folder.check();
            running.flatMap(launcher -> ScheduledBackups.fault(home)).ifPresent(why -> {
                throw new StartFailedException("The last one failed: " + why);
            });
            if (folder.isOnDataDisk()) {
                throw new StartFailedException(
                        "They are made " + plan
                                + ", which is on the data's own disk: name a folder on another disk with JITRACE_BACKUP_FOLDER");
            }
            return plan;
        } catch (IOException e) {
            throw new StartFailedException(folder.path() + " cannot be read: " + e, e);
        }
    }
}
