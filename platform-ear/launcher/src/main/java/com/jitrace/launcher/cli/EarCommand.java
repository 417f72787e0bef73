package com.jitrace.launcher.cli;

import com.jitrace.launcher.ear.EarWriter;
import com.jitrace.launcher.plugins.BundledIndustryPacks;
import com.jitrace.launcher.plugins.PluginFolder;
import com.jitrace.launcher.plugins.PluginJarCheckResults;
import com.jitrace.launcher.plugins.PluginJarStatus.Accepted;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Checks the packs as a start does, and writes the EAR with them. */
final class EarCommand {
    private EarCommand() {}

    /** A start goes on without a refused pack. Here a person is waiting, so nothing is written that lacks a brand's rules. */
    static void run(UnpackedInstallation installation, Path target, Consumer<String> say) {
        LauncherSettings settings = installation.settings();
        Path application = settings.application().war();
        Path folder = settings.plugins().folder();
        say.accept("plugin folder  " + folder + (Files.isDirectory(folder) ? "" : " is not there"));
        PluginJarCheckResults packs = BundledIndustryPacks.addTo(
                PluginFolder.examine(settings.plugins(), application),
                settings.application().shippedPacks(),
                say);
        packs.lines().forEach(say);
        if (!packs.refused().isEmpty()) {
            throw new StartFailedException(
                    "No EAR was written. Replace or remove the refused files, and run this again");
        }

        EarWriter.write(
                application, packs.accepted().stream().collect(Collectors.toMap(Accepted::id, Accepted::file)), target);
        say.accept(
                "wrote " + target + "; to deploy it, see " + installation.root().resolve("docs/operate/ear.md"));
    }
}
