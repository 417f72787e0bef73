package com.jitrace.launcher;

import com.jitrace.launcher.plugins.PluginJarStatus.Accepted;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.stream.Collectors;

/** Finds the packs that may have caused a failed deployment. */
final class DeploymentFailurePackFinder {
    private DeploymentFailurePackFinder() {}

    /** Those whose classes the log mentions, or else all of the plugin folder. */
    static Set<Accepted> among(List<Accepted> packs, String log) {
        Set<Accepted> named = namedIn(log, packs);
        return named.isEmpty() ? packs.stream().filter(pack -> !pack.shipped()).collect(Collectors.toSet()) : named;
    }

    private static Set<Accepted> namedIn(String log, List<Accepted> packs) {
        Set<Accepted> named = new HashSet<>();
        for (Accepted pack : packs) {
            try (JarFile jar = new JarFile(pack.file().toFile())) {
                boolean mentioned = jar.stream()
                        .map(entry -> entry.getName())
                        .filter(name -> name.endsWith(".class"))
                        .map(name -> name.substring(0, name.length() - ".class".length())
                                .replace('/', '.'))
                        .anyMatch(log::contains);
                if (mentioned) {
                    named.add(pack);
                }
            } catch (IOException e) {
                named.add(pack); // it could be read before, so it is suspicious
            }
        }
        return named;
    }
}
