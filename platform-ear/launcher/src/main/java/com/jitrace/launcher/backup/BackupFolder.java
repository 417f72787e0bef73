package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.home.SecretFiles;
import com.jitrace.launcher.settings.BackupSchedule;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The folder of the scheduled backups. It belongs to one data folder, because two writers would skip and delete each other's backups. The owner
 * stands in the name of an empty file: {@code jitrace-owner-<chain>-<machine and path>-<data folder's random id>}.
 */
public record BackupFolder(BackupSchedule schedule, Path home) {
    /** What backups on the data's own disk leave free, so that they never stop the database. */
    private static final long RESERVE_BYTES = 2_000_000_000L;

    private static final String OWNER = "jitrace-owner-";
    private static final int ID_CHARACTERS = 12;

    /** It is in no backup, so a restored copy is another owner. */
    private static final String ID_FILE = "run/backup-owner";

    public Path path() {
        return schedule.folder();
    }

    /** Throws unless backups can be written here; changes nothing. A named folder must exist, because a missing one may be a disk that is not mounted. */
    public void check() throws IOException {
        Path existing = schedule.named() ? path() : nearestExisting(path());
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new StartFailedException(
                    path()
                            + " is no folder that this user can write to: create or mount it, and name it as ReadWritePaths in jitrace.service (JITRACE_BACKUP_FOLDER)");
        }
        for (Path owner : owners()) {
            if (!isOwnOrPredecessor(String.valueOf(owner.getFileName()))) {
                throw new StartFailedException(path()
                        + " has the backups of another installation or web node. Restore from them, move them away,"
                        + " or name another folder (JITRACE_BACKUP_FOLDER). To take the folder over, and to let those backups expire, delete "
                        + owner);
            }
        }
    }

    /** Creates the default folder, and marks the folder as this installation's. Throws like {@link #check}. */
    void claim() throws IOException {
        synchronized (BackupFolder.class) {
            check();
            if (!schedule.named() && !Files.isDirectory(path())) {
                Files.createDirectories(
                        path(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            if (Files.notExists(home.resolve(ID_FILE))) {
                SecretFiles.replacePrivate(
                        home.resolve(ID_FILE), shortId(UUID.randomUUID()).getBytes(StandardCharsets.US_ASCII));
            }
            Path own = path().resolve(ownChain() + place() + "-" + Files.readString(home.resolve(ID_FILE)));
            List<Path> earlier = owners();
            if (!earlier.equals(List.of(own))) {
                for (Path owner : earlier) {
                    Files.delete(owner);
                }
                Files.createFile(own);
            }
        }
    }

    /** A restore into the place of the lost data folder inherits its backups; a test restore elsewhere does not. */
    private boolean isOwnOrPredecessor(String owner) throws IOException {
        Path id = home.resolve(ID_FILE);
        return owner.startsWith(ownChain())
                && (!schedule.named()
                        || owner.startsWith(ownChain() + place())
                        || (Files.exists(id) && owner.endsWith("-" + Files.readString(id))));
    }

    private String ownChain() {
        return OWNER
                + InstalledDatabaseState.chainIn(home)
                        .map(id -> id.substring(0, ID_CHARACTERS))
                        .orElse("") + "-";
    }

    private String place() throws IOException {
        StringBuilder place = new StringBuilder(home.toString());
        for (Path name : List.of(Path.of("/etc/machine-id"), Path.of("/etc/hostname"))) {
            place.append(Files.isReadable(name) ? Files.readString(name) : "");
        }
        return shortId(UUID.nameUUIDFromBytes(place.toString().getBytes(StandardCharsets.UTF_8)));
    }

    private static String shortId(UUID id) {
        return id.toString().replace("-", "").substring(0, ID_CHARACTERS);
    }

    private List<Path> owners() throws IOException {
        return Files.isDirectory(path()) ? newestFirst(path(), OWNER + ".*") : List.of();
    }

    /** The files whose names match, by the time in their names. */
    static List<Path> newestFirst(Path folder, String names) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(one -> String.valueOf(one.getFileName()).matches(names))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    public boolean isOnDataDisk() throws IOException {
        return shareDisk(path(), home);
    }

    /** How much a backup in this place must leave free. */
    static long reserveBytes(Path place, Path home) throws IOException {
        return shareDisk(place, home) ? RESERVE_BYTES : 0;
    }

    private static boolean shareDisk(Path one, Path other) throws IOException {
        return Files.getAttribute(nearestExisting(one), "unix:dev")
                .equals(Files.getAttribute(nearestExisting(other), "unix:dev"));
    }

    private static Path nearestExisting(Path folder) {
        Path parent = folder.getParent();
        return Files.exists(folder) || parent == null ? folder : nearestExisting(parent);
    }
}
