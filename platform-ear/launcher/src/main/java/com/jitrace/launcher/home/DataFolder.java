package com.jitrace.launcher.home;

import com.jitrace.launcher.process.ChildProcess;
import com.jitrace.launcher.process.DeadlinePoller;
import com.jitrace.launcher.process.ProcessIdentity;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The data folder; only one launcher can use it at a time. Opening it stops processes that an earlier launcher of this folder left running, and
 * empties {@code tmp}. Processes are identified by id and start time, so that no foreign process is ever stopped.
 */
public final class DataFolder implements AutoCloseable {
    /** A file that is there while a restore fills the folder. */
    public static final String RESTORING = "restoring";

    /** The longest path of a Unix socket, as the kernel allows it. */
    static final int SOCKET_PATH_BYTES_MAX = 107;

    static final String ADDRESS = "run/address";

    private static final Duration SURVIVOR_STOPS_WITHIN = Duration.ofSeconds(20);

    private final Path root;
    private final FileChannel channel;
    private final List<ChildProcess> children = new ArrayList<>();
    private CompletableFuture<Void> oldTmpDeleted = CompletableFuture.completedFuture(null);
    private boolean stopping;

    private DataFolder(Path root, FileChannel channel) {
        this.root = root;
        this.channel = channel;
    }

    /** @param say receives one line for each process that was still running and had to be stopped */
    public static DataFolder open(Path root, Consumer<String> say) {
        refuseLongPath(root);
        DataFolder folder;
        try {
            createPrivate(root);
            for (String room : List.of("run", "log", "keys", "tmp")) {
                createPrivate(root.resolve(room));
            }
            folder = new DataFolder(root, lock(root));
        } catch (IOException e) {
            throw new StartFailedException(
                    "The data folder " + root + " cannot be written (" + reason(e)
                            + "). Make it writable or choose another: JITRACE_HOME or -Djitrace.home=…",
                    e);
        }
        if (Files.exists(root.resolve(RESTORING))) {
            folder.close();
            throw new StartFailedException(
                    "A restore into " + root + " did not finish, so its data are not complete. Empty the"
                            + " folder, drop the databases jitracecontrol and jt… if the server is your own, and restore again");
        }
        try {
            folder.stopSurvivors(say);
            folder.emptyTmp();
            Files.deleteIfExists(root.resolve(ADDRESS));
            folder.writeProcesses();
            return folder;
        } catch (IOException e) {
            folder.close();
            throw new StartFailedException("The data folder " + root + " cannot be prepared: " + reason(e), e);
        }
    }

    /** Throws if the embedded database could not make its socket in this folder. */
    public static void refuseLongPath(Path root) {
        int bytes = root.resolve("run/db.sock").toString().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > SOCKET_PATH_BYTES_MAX) {
            throw new StartFailedException("The path of the data folder is " + (bytes - SOCKET_PATH_BYTES_MAX)
                    + " bytes too long for a socket (" + root
                    + "). Choose a shorter one: JITRACE_HOME or -Djitrace.home=…");
        }
    }

    private static String reason(IOException e) {
        return e.getClass().getSimpleName() + ": " + e.getMessage();
    }

    private static void createPrivate(Path folder) throws IOException {
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /** Whether a launcher uses the folder at present. */
    public static boolean inUse(Path root) {
        if (Files.notExists(root.resolve("run/lock"))) {
            return false;
        }
        try (FileChannel channel = FileChannel.open(root.resolve("run/lock"), StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            return lock == null;
        } catch (OverlappingFileLockException e) {
            return true;
        } catch (IOException e) {
            throw new StartFailedException("The data folder " + root + " cannot be read: " + reason(e), e);
        }
    }

    private static FileChannel lock(Path root) throws IOException {
        Path file = root.resolve("run/lock");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null; // this process itself holds the lock
        }
        if (lock == null) {
            channel.close();
            String holder = processes(root).stream()
                    .filter(process -> process.name().equals("launcher"))
                    .findFirst()
                    .map(process -> " (process " + process.pid() + ")")
                    .orElse("");
            throw new StartFailedException("The data folder " + root + " is in use by another launcher" + holder
                    + ". Stop it or choose another folder: JITRACE_HOME or -Djitrace.home=…");
        }
        return channel;
    }

    static List<ProcessIdentity> processes(Path root) throws IOException {
        Path file = root.resolve("run/processes");
        return Files.exists(file)
                ? Files.readAllLines(file).stream()
                        .map(ProcessIdentity::parse)
                        .flatMap(Optional::stream)
                        .toList()
                : List.of();
    }

    private void stopSurvivors(Consumer<String> say) throws IOException {
        List<ProcessIdentity> left = new ArrayList<>(processes(root));
        Collections.reverse(left);
        for (ProcessIdentity survivor : left) {
            if (survivor.alive() && !survivor.name().equals("launcher")) {
                Optional<ProcessHandle> handle = ProcessHandle.of(survivor.pid());
                handle.ifPresent(ProcessHandle::destroy);
                if (!DeadlinePoller.await(SURVIVOR_STOPS_WITHIN, () -> !survivor.alive())) {
                    handle.ifPresent(ProcessHandle::destroyForcibly);
                    DeadlinePoller.await(SURVIVOR_STOPS_WITHIN, () -> !survivor.alive());
                }
                say.accept("stopped " + survivor.name() + " (process " + survivor.pid()
                        + "), left running by an earlier start");
            }
        }
    }

    private void emptyTmp() throws IOException {
        Path old = root.resolve("run/old-tmp");
        delete(old);
        try {
            Files.move(tmp(), old, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            // run is on another file system
            delete(tmp());
        }
        createPrivate(tmp());
        // the thousands of files of the last start would delay this one by half a second
        oldTmpDeleted = CompletableFuture.runAsync(() -> deleteOrWarn(old));
    }

    private static void deleteOrWarn(Path folder) {
        try {
            delete(folder);
        } catch (IOException e) {
            System.getLogger(DataFolder.class.getName())
                    .log(Level.WARNING, "{0} could not be deleted: {1}", folder, reason(e));
        }
    }

    /** Deletes a folder with its contents; does not follow symbolic links. */
    public static void delete(Path folder) throws IOException {
        if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path done, @org.jspecify.annotations.Nullable IOException e)
                    throws IOException {
                Files.delete(done);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Records a running child process, so that the next start can stop it if this launcher is killed. */
    public synchronized void remember(ChildProcess child) {
        children.add(child);
        writeDown(child);
    }

    /** Records a child process in place of one that has ended, so that the order of stopping stays the same. */
    public synchronized void replace(ChildProcess ended, ChildProcess child) {
        int place = children.indexOf(ended);
        if (place < 0) {
            children.add(child);
        } else {
            children.set(place, child);
        }
        writeDown(child);
    }

    private void writeDown(ChildProcess child) {
        try {
            writeProcesses();
        } catch (IOException e) {
            child.stop();
            throw new StartFailedException("The data folder " + root + " cannot be written: " + reason(e), e);
        }
        if (stopping) {
            child.stop();
            throw new StartFailedException("stopped while starting");
        }
    }

    public synchronized void forget(ChildProcess child) {
        children.remove(child);
        try {
            writeProcesses();
        } catch (IOException e) {
            // the process has ended, so the next start finds no process with this id and start time
            children.remove(child);
        }
    }

    /** Stops all child processes, the youngest first. Children that are recorded later are stopped at once. */
    public void stopChildren() {
        List<ChildProcess> youngestFirst;
        synchronized (this) {
            stopping = true;
            youngestFirst = new ArrayList<>(children);
        }
        Collections.reverse(youngestFirst);
        youngestFirst.forEach(ChildProcess::stop);
    }

    /** True as soon as {@link #stopChildren} was called. */
    public synchronized boolean stopping() {
        return stopping;
    }

    private void writeProcesses() throws IOException {
        List<String> lines = new ArrayList<>();
        ProcessIdentity.of("launcher", ProcessHandle.current().pid())
                .map(ProcessIdentity::line)
                .ifPresent(lines::add);
        children.forEach(child -> lines.add(child.identity().line()));
        Path fresh = root.resolve("run/processes.new");
        Files.write(fresh, lines);
        Files.move(
                fresh,
                root.resolve("run/processes"),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    /** Writes down where the server of this folder answers, for {@link RunningLauncher}. */
    public void announce(String url) {
        try {
            Files.writeString(root.resolve(ADDRESS), url);
        } catch (IOException e) {
            throw new StartFailedException("The data folder " + root + " cannot be written: " + reason(e), e);
        }
    }

    public Path root() {
        return root;
    }

    public Path tmp() {
        return root.resolve("tmp");
    }

    /** A place for a program that is unpacked once; it stays from start to start, and backups leave it out. */
    public Path unpacked(String name) {
        return root.resolve("run").resolve(name);
    }

    /** Deletes programs that an earlier version has unpacked. */
    public void forgetUnpacked(String names) {
        try (DirectoryStream<Path> old = Files.newDirectoryStream(root.resolve("run"), names)) {
            for (Path program : old) {
                delete(program);
            }
        } catch (IOException e) {
            throw new StartFailedException(
                    "An unpacked program of an earlier version cannot be deleted: " + reason(e), e);
        }
    }

    public Path log(String name) {
        return root.resolve("log").resolve(name + ".log");
    }

    public Path keys() {
        return root.resolve("keys");
    }

    public Path socket() {
        return root.resolve("run/db.sock");
    }

    public SecretFiles secrets() {
        return new SecretFiles(keys());
    }

    /** Releases the folder for another launcher. */
    @Override
    public void close() {
        oldTmpDeleted.join();
        try {
            if (children.stream().noneMatch(ChildProcess::alive)) {
                Files.deleteIfExists(root.resolve("run/processes"));
            }
            channel.close();
        } catch (IOException e) {
            throw new StartFailedException("The data folder " + root + " could not be freed: " + reason(e), e);
        }
    }
}
