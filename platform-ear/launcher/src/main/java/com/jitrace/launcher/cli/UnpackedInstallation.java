package com.jitrace.launcher.cli;

import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.ProgramFileLocations;
import com.jitrace.launcher.settings.SettingsFile;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An unpacked archive with its settings. They come from the environment, then from the settings file.
 *
 * @param root folder of the archive
 * @param file the settings file that counts; empty if there is none
 * @param holdsSecret whether that file sets a password
 */
record UnpackedInstallation(Path root, Optional<Path> file, boolean holdsSecret, LauncherSettings settings) {
    private static final Path OF_THE_MACHINE = Path.of("/etc/jitrace.conf");

    /** @param given looks up what was set for this process; "" for what was not */
    static UnpackedInstallation at(Path root, UnaryOperator<String> given) {
        Optional<Path> file = file(root, given.apply("JITRACE_CONF"));
        Map<String, String> written = file.map(SettingsFile::read).orElse(Map.of());
        LauncherSettings settings = LauncherSettings.from(
                name -> {
                    if (name.equals("JITRACE_ROOT")) {
                        return root.toString();
                    }
                    String value = given.apply(name);
                    return value.isEmpty() ? written.getOrDefault(name, "") : value;
                },
                ProgramFileLocations.ARCHIVE);
        boolean secret = written.keySet().stream().anyMatch(name -> name.matches(".*_(PASSWORD|SECRET|TOKEN)"));
        return new UnpackedInstallation(root, file, secret, settings);
    }

    private static Optional<Path> file(Path root, String chosen) {
        if (!chosen.isEmpty()) {
            return Optional.of(root.resolve(chosen));
        }
        return Optional.of(OF_THE_MACHINE)
                .filter(Files::exists)
                .or(() -> Optional.of(root.resolve("etc/jitrace.conf")).filter(Files::exists));
    }

    /** Whether there was a first start. */
    boolean hasChain() {
        return Files.exists(settings.home().resolve("chain/genesis.json"));
    }

    /** Throws if root would write into the data folder of another user, who could not write there any more. */
    void refuseRootOnOthersData() {
        Path home = settings.home();
        try {
            String owner = Files.exists(home) ? Files.getOwner(home).getName() : "root";
            if (System.getProperty("user.name").equals("root") && !owner.equals("root")) {
                throw new StartFailedException(
                        "The data folder " + home + " belongs to " + owner + " and you are root: run this as"
                                + " that user, like runuser -u " + owner + " -- bin/jitrace …");
            }
        } catch (IOException e) {
            throw new StartFailedException("The owner of " + home + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Throws before a first start if the chain has no name yet, because the name can never change. */
    void refuseNamelessChain() {
        if (!hasChain()
                && !settings.application().demo()
                && !settings.application().governance().originChosen()) {
            throw new StartFailedException(
                    "The chain needs a name before the first start, and keeps it for good. Write your"
                            + " public address into " + file.orElse(root.resolve("etc/jitrace.conf"))
                            + ", like JITRACE_BASE_URL=https://trace.example.com, or a name alone, like"
                            + " JITRACE_CHAIN_ORIGIN=trace.example.com/chain. To look around with demo data instead:"
                            + " JITRACE_DEMO=true");
        }
    }
}
