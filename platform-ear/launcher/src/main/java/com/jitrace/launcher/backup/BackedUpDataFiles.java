package com.jitrace.launcher.backup;

import com.jitrace.launcher.home.SecretFiles;
import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of the data folder that belong into a backup. Left out are the database and the blocks, which are copied in their own way, and what
 * every start makes again. So are the folders of routes, which other systems change at any time, and chains that a recovery has put aside.
 */
final class BackedUpDataFiles {
    static final String KEY = "keys/kek";
    static final String PREVIOUS_KEY = KEY + ".previous";

    private static final Pattern LEFT_OUT = Pattern.compile(
            "(db|db\\.new|exchange|run|tmp|log|mariadb-[^/]*|restoring|former|.*\\.(next|new))"
                    + "|keys/.*|validators/\\d+/chain\\.lost-\\d+"
                    + "|(validators/\\d+/)?chain/(segments|certificates|journal|state|native|ratis[^/]*|lock|watermark|replacement)");

    private final LauncherSettings settings;
    private final boolean keys;

    BackedUpDataFiles(LauncherSettings settings, boolean keys) {
        this.settings = settings;
        this.keys = keys;
    }

    void write(BackupFile backup) throws IOException {
        if (keys) {
            backup.put(KEY, Files.readAllBytes(settings.keyFile()));
            Path previous = SecretFiles.previousOf(settings.keyFile());
            if (Files.exists(previous)) {
                backup.put(PREVIOUS_KEY, Files.readAllBytes(previous));
            }
        }
        write(backup, settings.home());
    }

    private void write(BackupFile backup, Path folder) throws IOException {
        List<Path> inside;
        try (Stream<Path> found = Files.list(folder)) {
            inside = found.sorted().toList();
        }
        for (Path one : inside) {
            String name = settings.home().relativize(one).toString();
            if (!LEFT_OUT.matcher(name).matches()) {
                put(backup, name, one);
            }
        }
    }

    private void put(BackupFile backup, String name, Path one) throws IOException {
        if (Files.isDirectory(one)) {
            write(backup, one);
        } else {
            backup.putIfThere(name, one);
        }
    }
}
