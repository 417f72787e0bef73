package com.jitrace.launcher.backup;

import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/**
 * The first file of a backup: {@code jitrace-backup 1}, then the moment, the height of the last block, and whether the key-encryption key is in it.
 */
record BackupManifest(Instant moment, long height, boolean keys) {
    static final String NAME = "backup.txt";
    private static final String FORMAT = "jitrace-backup 1";

    byte[] text() {
        return (FORMAT + "\nmoment " + moment + "\nheight " + height + "\nkeys " + keys + "\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    static BackupManifest read(String file, byte[] text) {
        String[] words = new String(text, StandardCharsets.UTF_8).split("\\s+");
        if (words.length < 2 || !words[0].equals("jitrace-backup")) {
            throw new StartFailedException(file + " is no backup of JiTrace");
        } else if (!FORMAT.equals(words[0] + " " + words[1])) {
            throw new StartFailedException(file + " was made by a newer version of JiTrace (format " + words[1]
                    + "): restore it with that version");
        }
        try {
            return new BackupManifest(
                    Instant.parse(words[3]), Long.parseLong(words[5]), Boolean.parseBoolean(words[7]));
        } catch (DateTimeParseException | NumberFormatException | ArrayIndexOutOfBoundsException e) {
            throw new StartFailedException(file + " has a damaged label " + NAME, e);
        }
    }
}
