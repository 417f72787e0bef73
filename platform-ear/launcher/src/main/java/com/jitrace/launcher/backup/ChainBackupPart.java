package com.jitrace.launcher.backup;

import com.jitrace.launcher.settings.LauncherSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The first blocks of the chain, which never change, with the watermark that keeps a copy from voting in the epoch of the original. */
record ChainBackupPart(Path folder, List<String> lines) {
    private static final String WATERMARK = "watermark";

    static ChainBackupPart upTo(long height, LauncherSettings settings) throws IOException {
        return new ChainBackupPart(
                settings.home().resolve("chain"),
                new ChainCommandRunner(settings)
                        .run("extent", settings.home().toString(), Long.toString(height))
                        .done());
    }

    void write(BackupFile backup) throws IOException {
        for (String line : lines) {
            String[] words = line.split(" ", 2);
            if (words[0].equals(WATERMARK)) {
                backup.put("chain/" + WATERMARK, words[1].getBytes(StandardCharsets.UTF_8));
            } else {
                backup.put("chain/" + words[1], folder.resolve(words[1]), Long.parseLong(words[0]));
            }
        }
    }
}
