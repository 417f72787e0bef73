package com.jitrace.launcher.backup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The options of {@code restore} and {@code mark-restored}.
 *
 * @param newer the URL or folder of a node that has later blocks
 */
public record RestoreOptions(boolean keepKeys, Optional<String> newer, List<Path> recoveryKeys) {
    public static final String RECOVERY_KEY = "--recovery-key";

    /** The named keys, and the one that still waits in the old data folder. */
    List<Path> keyFiles() {
        return Stream.concat(recoveryKeys.stream(), inNewerFolder(RecoveryKeyStore.PRIVATE_FILE).stream())
                .toList();
    }

    /** Empty unless the newer node is a folder with this file. */
    Optional<Path> inNewerFolder(String name) {
        return newer.map(place -> Path.of(place, name)).filter(Files::exists);
    }
}
