package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.ExternalDatabase;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import com.jitrace.launcher.home.SecretFiles;
import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * Puts a backup into an empty data folder and empty database servers. The validators may have signed more blocks since the backup; so the chain goes
 * on in a new epoch, with keys that have signed nothing yet.
 */
final class BackupRestorer {
    /** Files and folders that a start makes by itself, or that a person may put into a new folder. */
    private static final List<String> NO_DATA = List.of("run", "log", "tmp", "keys", "plugins");

    /** What {@code chain.jar renew} answers if its copy is not all that is left of the chain. */
    private static final int OTHERS_KNOW_MORE = 2;

    private final LauncherSettings settings;
    private final Path home;
    private final Consumer<String> say;
    private final RestoreOptions options;
    private final List<Path> unpackedKeys = new ArrayList<>();

    BackupRestorer(LauncherSettings settings, RestoreOptions options, Consumer<String> say) {
        this.options = options;
        this.settings = settings;
        this.home = settings.home();
        this.say = say;
    }

    void from(Path file) throws IOException, SQLException {
        if (!Files.isRegularFile(file)) {
            throw new StartFailedException("There is no backup " + file);
        }
        try (InputStream content = isPlain(file)
                        ? Files.newInputStream(file)
                        : BackupDecryptor.of(options.keyFiles()).open(file);
                TarArchiveInputStream in = new TarArchiveInputStream(
                        new GzipCompressorInputStream(new BufferedInputStream(content)), "UTF-8")) {
            TarArchiveEntry first = in.getNextEntry();
            if (first == null || !first.getName().equals(BackupManifest.NAME)) {
                throw new StartFailedException(file + " is no backup of JiTrace");
            }
            BackupManifest label = BackupManifest.read(file.toString(), in.readAllBytes());
            refuseData();
            new ChainCommandRunner(settings).check();
            RestoreMarker mark;
            try (DataFolder folder = DataFolder.open(home, say)) {
                mark = fill(folder, in, label, file);
            } catch (IOException | SQLException | RuntimeException e) {
                empty();
                throw e;
            }
            tell(label);
            mark.tell(say);
        }
    }

    /** Earlier versions did not encrypt. */
    private static boolean isPlain(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] start = in.readNBytes(2);
            return GzipCompressorInputStream.matches(start, start.length);
        }
    }

    private List<Path> data() throws IOException {
        if (Files.notExists(home)) {
            return List.of();
        }
        try (Stream<Path> inside = Files.list(home)) {
            return inside.filter(
                            one -> !NO_DATA.contains(name(one)) && !name(one).startsWith("mariadb-"))
                    .sorted()
                    .toList();
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    private void refuseData() throws IOException {
        List<Path> data = data();
        if (!data.isEmpty()) {
            throw new StartFailedException("The data folder " + home + " has data already: "
                    + data.stream().map(BackupRestorer::name).collect(Collectors.joining(", "))
                    + ". Move them away, or choose another folder (JITRACE_HOME)");
        }
    }

    private RestoreMarker fill(DataFolder folder, TarArchiveInputStream in, BackupManifest label, Path file)
            throws IOException, SQLException {
        RestoreMarker mark;
        try (RunningDatabase database = settings.database() instanceof External external
                        ? ExternalDatabase.check(external, folder, say)
                        : EmbeddedDatabase.start(folder);
                DatabaseServerList servers = new DatabaseServerList(
                        DatabaseAdminAccess.to(database), AdditionalDatabaseServer.all(settings, folder.tmp()))) {
            DatabaseRestore databases = DatabaseRestore.onto(servers);
            Files.createFile(home.resolve(DataFolder.RESTORING));
            try {
                for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                    if (entry.getName().startsWith(DatabaseDump.FOLDER)) {
                        databases.run(entry.getName(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
                    } else {
                        unpack(entry.getName(), in);
                    }
                }
                databases.finish(say);
                AccessFileRestorer accessFileRestorer = new AccessFileRestorer(settings, options, say);
                Optional<AccessFile> access = accessFileRestorer.find(servers, List.of(file.resolveSibling("")));
                mark = RestoreMarker.of(settings, options, label.moment(), label.height(), say);
                mark.store(servers.connection(External.FIRST));
                accessFileRestorer.restore(servers, mark, access);
                goOn();
                keepRecoveryKey(access.map(AccessFile::file)
                        .filter(one -> one.toString().endsWith(AccessFile.ENCRYPTED))
                        .orElse(file));
            } catch (IOException | SQLException | RuntimeException e) {
                databases.undo(e);
                throw e;
            }
        }
        Files.delete(home.resolve(DataFolder.RESTORING));
        return mark;
    }

    /** Later backups are encrypted to the key of the youngest file, because that of an older backup may have been replaced. */
    private void keepRecoveryKey(Path youngest) throws IOException {
        RecoveryKeyStore store = new RecoveryKeyStore(home);
        if (!isPlain(youngest) && Files.notExists(store.privateFile())) {
            RecoveryKey key = BackupDecryptor.of(options.keyFiles()).keyOf(youngest);
            if (options.keyFiles().stream().anyMatch(file -> file.endsWith(RecoveryKeyStore.PRIVATE_FILE))) {
                store.keepUntilConfirmed(key);
                say.accept(RecoveryKeyCommand.TAKE_IT + ".");
            } else {
                store.confirm(key);
                say.accept("Backups go on with the recovery key "
                        + key.publicHalf().id() + ". Delete its file from this machine.");
            }
        }
    }

    /** Deletes what an unfinished restore has put into the folder, so that it can be repeated. */
    private void empty() throws IOException {
        for (Path one : data()) {
            if (Files.isDirectory(one)) {
                DataFolder.delete(one);
            } else {
                Files.delete(one);
            }
        }
        for (Path key : unpackedKeys) {
            Files.deleteIfExists(key);
        }
    }

    private void unpack(String name, TarArchiveInputStream in) throws IOException {
        Path target = home.resolve(name).normalize();
        if (!target.startsWith(home) || target.equals(home)) {
            throw new StartFailedException("The backup names a file outside its folder: " + name);
        }
        Files.createDirectories(
                target.resolveSibling(""),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (Files.exists(target)) {
            say.accept("kept " + target + ", which was there already");
        } else {
            if (name.startsWith(BackedUpDataFiles.KEY)) {
                unpackedKeys.add(target);
            }
            SecretFiles.writePrivate(target, in);
        }
    }

    /** Begins the new epoch, unless other nodes have the newer blocks. */
    private void goOn() throws IOException {
        ChainCommandRunner.Answer answer = new ChainCommandRunner(settings).run("renew", home.toString());
        if (answer.code() != OTHERS_KNOW_MORE) {
            answer.done().forEach(say);
            return;
        }
        answer.lines().forEach(say);
        say.accept("Choose one of the two before the start; until then this node votes for nothing.");
    }

    private void tell(BackupManifest label) {
        say.accept("Restored to " + home + " as of " + label.moment() + ", block " + label.height() + ".");
        if (!label.keys()) {
            say.accept("The backup has no key-encryption key: put yours to " + home.resolve(BackedUpDataFiles.KEY)
                    + " before the start.");
        }
    }
}
