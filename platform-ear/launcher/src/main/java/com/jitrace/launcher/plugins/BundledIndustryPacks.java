package com.jitrace.launcher.plugins;

import com.jitrace.launcher.plugins.PluginJarStatus.Accepted;
import com.jitrace.launcher.plugins.PluginJarStatus.Reason;
import com.jitrace.launcher.plugins.PluginJarStatus.Refused;
import com.jitrace.launcher.plugins.PluginJarStatus.Trust;
import com.jitrace.launcher.settings.OfferedIndustryPacksSetting;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The packs that come with the program, each in a file {@code <id>-pack.jar}. They need no signature, because the right to change them is the right
 * to change the launcher too. The build has tested their classes, so a start does not examine them.
 */
public final class BundledIndustryPacks {
    private static final String ENDING = "-pack.jar";

    private BundledIndustryPacks() {}

    /**
     * Adds the chosen packs whose ids no jar of the plugin folder has. A refused jar keeps its id too: brands that have switched it on must not get
     * another pack's rules in its place.
     */
    public static PluginJarCheckResults addTo(
            PluginJarCheckResults pluginFolder, OfferedIndustryPacksSetting selection, Consumer<String> say) {
        List<PluginJarStatus> all = new ArrayList<>(pluginFolder.verdicts());
        for (String id : selection.among(ids(selection.folder()))) {
            pluginFolder.verdicts().stream()
                    .filter(jar -> jar.id().equals(id))
                    .findFirst()
                    .ifPresentOrElse(
                            jar -> say.accept(
                                    "the shipped pack " + id + " is left out while " + jar.file() + " is there"),
                            () -> all.add(read(selection.folder().resolve(id + ENDING), id)));
        }
        return new PluginJarCheckResults(all);
    }

    private static List<String> ids(Path folder) {
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(ENDING) && !name.startsWith("."))
                    .map(name -> name.substring(0, name.length() - ENDING.length()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new StartFailedException("The shipped packs in " + folder + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static PluginJarStatus read(Path file, String id) {
        try {
            new JarFile(file.toFile()).close(); // fails for a file that was cut off
            return new Accepted(file, PluginJarInspector.sha256(file), id, Trust.SHIPPED);
        } catch (IOException e) {
            return new Refused(file, "", id, Reason.NOT_A_JAR, e.getMessage() + "; unpack JiTrace again");
        }
    }
}
