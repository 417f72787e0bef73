package com.jitrace.launcher.backup;

import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** {@code backup} and {@code restore}: 0 when done, 1 when refused or failed, with one sentence that says why. */
public final class BackupCommands {
    private static final int REFUSED = 1;
    private static final String WITHOUT_KEYS = "--without-keys";
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("'jitrace-'yyyyMMdd-HHmmss'.tar.gz'").withZone(ZoneOffset.UTC);

    private BackupCommands() {}

    private interface Work {
        void run() throws IOException, SQLException;
    }

    /** @param arguments a file that ends with .tar.gz, or a folder for a file with the time in its name; and {@code --without-keys} */
    public static int backup(LauncherSettings settings, List<String> arguments, Consumer<String> say) {
        List<String> places = new ArrayList<>(arguments);
        boolean keys = !places.remove(WITHOUT_KEYS);
        if (places.size() != 1 || places.get(0).startsWith("-")) {
            say.accept("usage: backup <file.tar.gz or folder> [" + WITHOUT_KEYS + "]");
            return REFUSED;
        }
        return done("The backup failed: ", say, () -> {
            Path file = Path.of(places.get(0)).toAbsolutePath().normalize();
            if (Files.isDirectory(file)) {
                file = file.resolve(NAME.format(Instant.now()));
            } else if (!file.toString().endsWith(".tar.gz")) {
                throw new StartFailedException(file + " is no folder, and a backup's name ends with .tar.gz");
            }
            new BackupWriter(settings, keys, say).into(file);
        });
    }

    /** @param arguments the file that {@link #backup} wrote, and {@link RestoreOptions} */
    public static int restore(LauncherSettings settings, List<String> arguments, Consumer<String> say) {
        return done("The restore failed: ", say, () -> {
            RestoreOptions options = options("restore <file.tar.gz>", arguments);
            new BackupRestorer(settings, options, say)
                    .from(Path.of(options.subject()).toAbsolutePath().normalize());
        });
    }

    /** @param arguments the time of the copy that was put back, and {@link RestoreOptions} */
    public static int markRestored(LauncherSettings settings, List<String> arguments, Consumer<String> say) {
        return done(
                "The restore was not marked: ",
                say,
                () -> new MarkDataRestoredCommand(settings, options("mark-restored <time of the copy>", arguments), say)
                        .mark());
    }

    private static RestoreOptions options(String usage, List<String> arguments) {
        return RestoreOptions.read(arguments)
                .orElseThrow(() -> new StartFailedException("usage: " + usage + RestoreOptions.USAGE));
    }

    private static int done(String failure, Consumer<String> say, Work work) {
        try {
            work.run();
            return 0;
        } catch (StartFailedException e) {
            say.accept(String.valueOf(e.getMessage()));
        } catch (IOException | SQLException e) {
            say.accept(failure + (e instanceof java.nio.file.FileSystemException ? e.toString() : e.getMessage()));
        }
        return REFUSED;
    }
}
