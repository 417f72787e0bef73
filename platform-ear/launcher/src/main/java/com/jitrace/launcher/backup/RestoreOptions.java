package com.jitrace.launcher.backup;

import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arguments of {@code restore} and {@code mark-restored}.
 *
 * @param subject the backup's file or folder, or its moment
 * @param newer URL or folder of a node that has later blocks
 */
record RestoreOptions(String subject, boolean keepKeys, Optional<String> newer, List<Path> recoveryKeys) {
    static final String RECOVERY_KEY = "--recovery-key";
    private static final String NEWER = "--newer";
    private static final String WITHOUT_NEWER = "--without-newer";

    /** @param usage the command with its subject */
    static RestoreOptions read(String usage, List<String> arguments) {
        List<String> rest = new ArrayList<>(arguments);
        boolean keepKeys = rest.remove("--keep-keys");
        boolean withoutNewer = rest.remove(WITHOUT_NEWER);
        List<String> newer = removeValues(rest, NEWER);
        List<Path> keys =
                removeValues(rest, RECOVERY_KEY).stream().map(Path::of).toList();
        if (rest.size() != 1 || rest.getFirst().startsWith("-") || newer.size() > (withoutNewer ? 0 : 1)) {
            throw new StartFailedException("usage: " + usage + " [" + RECOVERY_KEY + " <file>]… (" + NEWER
                    + " <url or folder of a node with later blocks> | " + WITHOUT_NEWER + ") [--keep-keys]");
        } else if (newer.isEmpty() && !withoutNewer) {
            throw new StartFailedException(
                    "Sales, codes and owners since the backup are lost for good unless a newer chain is read. Add "
                            + NEWER + " <the old data folder, or the url of another node>, or " + WITHOUT_NEWER
                            + " if none has survived. Nothing was changed");
        }
        return new RestoreOptions(rest.getFirst(), keepKeys, newer.stream().findFirst(), keys);
    }

    /** The named keys, and the one that still waits in the old data folder. */
    List<Path> keyFiles() {
        return Stream.concat(recoveryKeys.stream(), inNewerFolder(RecoveryKeyStore.PRIVATE_FILE).stream())
                .toList();
    }

    /** Empty unless the newer node is a folder with this file. */
    Optional<Path> inNewerFolder(String name) {
        return newer.map(place -> Path.of(place, name)).filter(Files::exists);
    }

    private static List<String> removeValues(List<String> arguments, String option) {
        List<String> values = new ArrayList<>();
        for (int at = arguments.indexOf(option); at >= 0 && at + 1 < arguments.size(); at = arguments.indexOf(option)) {
            values.add(arguments.remove(at + 1));
            arguments.remove(at);
        }
        return values;
    }
}
