package com.jitrace.launcher.cli;

import com.jitrace.launcher.backup.RestoreOptions;
import com.jitrace.launcher.trouble.StartFailedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that {@code restore} and {@code mark-restored} share; picocli fills them in. */
final class RestoreArguments {
    @Option(
            names = RestoreOptions.RECOVERY_KEY,
            paramLabel = "<file>",
            description = "A key that opens the backup; you can name several.")
    List<Path> recoveryKeys = new ArrayList<>();

    @Option(
            names = "--newer",
            paramLabel = "<url or folder>",
            description = "A node that has later blocks, such as the old data folder.")
    Optional<String> newer = Optional.empty();

    @Option(names = "--without-newer", description = "Confirms that no node with later blocks has survived.")
    boolean withoutNewer;

    @Option(
            names = "--keep-keys",
            description = "Says that nothing happened after the backup, so API keys, users and passwords stay active.")
    boolean keepKeys;

    RestoreOptions options(picocli.CommandLine command) {
        if (newer.isPresent() && withoutNewer) {
            throw new ParameterException(command, "Give either --newer or --without-newer");
        } else if (newer.isEmpty() && !withoutNewer) {
            throw new StartFailedException(
                    "Sales, codes and owners since the backup are lost for good unless a newer chain is read. Add"
                            + " --newer <the old data folder, or the url of another node>, or --without-newer"
                            + " if none has survived. Nothing was changed");
        }
        return new RestoreOptions(keepKeys, newer, List.copyOf(recoveryKeys));
    }
}
