package com.jitrace.launcher.cli;

import com.jitrace.launcher.home.RunningLauncher;
import com.jitrace.launcher.process.ShellCommands;
import com.jitrace.launcher.settings.BackupSchedule;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * Prepares the change to a newer archive, also while JiTrace runs: makes a backup, lets the new version check this machine,
 * and says what is left to do. It replaces nothing itself: the program belongs to root, and this runs as the user who owns the data.
 */
final class UpgradeCommand {
    private final IntSupplier backup;

    /** @param backup makes a backup and returns its exit code */
    UpgradeCommand(IntSupplier backup) {
        this.backup = backup;
    }

    /** @param next the absolute path of the new archive's folder */
    void run(UnpackedInstallation installation, Path next, Consumer<String> say) {
        Version version = newer(installation, next);
        if (backup.getAsInt() != CommandLine.DONE) {
            throw new StartFailedException("there is no backup, so nothing was changed");
        }
        if (!healthy(installation, next)) {
            throw new StartFailedException("version " + version
                    + " finds something wrong here: correct it and try again, or start" + " this version as before");
        }
        sayWhatIsLeft(installation, next, say);
    }

    private static Version newer(UnpackedInstallation installation, Path next) {
        if (!Files.isExecutable(next.resolve("bin/jitrace"))) {
            throw new StartFailedException(next + " is no unpacked archive of JiTrace: unpack it there first");
        }
        Version old = version(installation.root());
        Version version = version(next);
        if (version.compareTo(old) < 0) {
            throw new StartFailedException(next + " has version " + version + ", which is older than this one (" + old
                    + "). To go back, restore a backup that the older version made");
        }
        return version;
    }

    static Version version(Path root) {
        try {
            return Version.parse(Files.readString(root.resolve("VERSION")).strip());
        } catch (IOException | IllegalArgumentException e) {
            throw new StartFailedException(
                    "The version in " + root.resolve("VERSION") + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Runs the new version's doctor with the settings of this one; its lines go to the terminal. */
    private static boolean healthy(UnpackedInstallation installation, Path next) {
        ProcessBuilder doctor = new ProcessBuilder(next.resolve("bin/jitrace").toString(), "doctor").inheritIO();
        installation.file().ifPresent(file -> doctor.environment().put("JITRACE_CONF", file.toString()));
        doctor.environment().put("JITRACE_HOME", installation.settings().home().toString());
        try {
            return doctor.start().waitFor() == CommandLine.DONE;
        } catch (IOException e) {
            throw new StartFailedException("The new version cannot be run: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void sayWhatIsLeft(UnpackedInstallation installation, Path next, Consumer<String> say) {
        Path root = installation.root();
        say.accept("Left to do on each web node and validator. Stop all of them before you start the first:");
        if (RunningLauncher.of(installation.settings().home()).isPresent()) {
            say.accept("  systemctl stop jitrace     # or bin/jitrace stop");
        }
        installation
                .file()
                .filter(file -> file.startsWith(root))
                .ifPresent(file ->
                        say.accept("  " + ShellCommands.words("cp", file, next.resolve(root.relativize(file)))));
        Path home = installation.settings().home();
        if (home.startsWith(root)) {
            say.accept("  " + ShellCommands.words("mv", home, next.resolve(root.relativize(home))));
            installation
                    .settings()
                    .backups()
                    .map(BackupSchedule::folder)
                    .filter(folder -> folder.startsWith(root) && Files.exists(folder))
                    .ifPresent(folder -> say.accept(
                            "  " + ShellCommands.words("mv", folder, next.resolve(root.relativize(folder)))));
        }
        say.accept("  " + ShellCommands.words("ln", "-sfn", next, "/opt/jitrace")
                + " && systemctl start jitrace     # the service, as root");
        say.accept("  " + ShellCommands.words(next.resolve("bin/jitrace"), "start") + "     # without a service");
    }
}
