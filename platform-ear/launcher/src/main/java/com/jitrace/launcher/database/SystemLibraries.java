package com.jitrace.launcher.database;

import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The libraries of the operating system that the embedded MariaDB needs. Small systems and containers lack some of them. */
final class SystemLibraries {
    private static final Path LINKER = Path.of("/sbin/ldconfig");
    private static final Map<String, String> PACKAGES = Map.of(
            "libcrypt.so.1", "libcrypt1 or libxcrypt-compat",
            "libsystemd.so.0", "libsystemd0 or systemd-libs",
            "libstdc++.so.6", "libstdc++6 or libstdc++");

    private SystemLibraries() {}

    /** Throws with the packages to install. Does nothing where the system cannot list its libraries. */
    static void check() {
        if (Files.isExecutable(LINKER)) {
            refuseMissing(listed());
        }
    }

    static boolean areThere() {
        return !Files.isExecutable(LINKER) || PACKAGES.keySet().stream().allMatch(listed()::contains);
    }

    static void refuseMissing(String listed) {
        List<String> missing = new ArrayList<>();
        PACKAGES.forEach((library, names) -> {
            if (!listed.contains(library)) {
                missing.add(library + " (package " + names + ")");
            }
        });
        if (!missing.isEmpty()) {
            throw new StartFailedException("The embedded database needs " + String.join(", ", missing)
                    + ": install what is missing, or use a database of your own (JITRACE_DB_URL)");
        }
    }

    private static String listed() {
        try {
            Process process = new ProcessBuilder(LINKER.toString(), "-p").start();
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new StartFailedException("The libraries of this system cannot be listed: " + e.getMessage(), e);
        }
    }
}
