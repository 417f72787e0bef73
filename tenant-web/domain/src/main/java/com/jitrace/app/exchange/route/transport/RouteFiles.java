package com.jitrace.app.exchange.route.transport;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The folders of one route, on this server or on an SFTP server. Others write into them, so links are never followed. */
public record RouteFiles(Path root) {
    public static final int LISTED_MAX = 10_000;

    public enum Tray {
        IN,
        WORK,
        DONE,
        FAILED,
        OUT
    }

    /** @param changedAt by the clock of the file's server, in milliseconds since 1970 */
    public record ListedFile(String name, long bytes, long changedAt) {}

    /** The oldest first. */
    public List<ListedFile> list(Tray tray) throws IOException {
        List<ListedFile> files = new ArrayList<>();
        try (Stream<Path> all = Files.list(made(tray))) {
            for (Path path : all.limit(LISTED_MAX).toList()) {
                describe(path).ifPresent(files::add);
            }
        }
        files.sort(Comparator.comparingLong(ListedFile::changedAt).thenComparing(ListedFile::name));
        return files;
    }

    private static Optional<ListedFile> describe(Path path) throws IOException {
        try {
            return Optional.of(Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS))
                    .filter(BasicFileAttributes::isRegularFile)
                    .map(file -> new ListedFile(
                            path.getFileName().toString(),
                            file.size(),
                            file.lastModifiedTime().toMillis()));
        } catch (NoSuchFileException renamedMeanwhile) {
            return Optional.empty();
        }
    }

    /** Cut off after so many bytes. It takes no more memory than its result. */
    public byte[] read(Tray tray, String name, int bytesMax) throws IOException {
        Path file = made(tray).resolve(name);
        try (InputStream in =
                isLocal() ? Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS) : Files.newInputStream(file)) {
            byte[] content = new byte[(int) Math.min(bytesMax, Files.size(file))];
            boolean isFull = in.readNBytes(content, 0, content.length) == content.length;
            if (!isFull || (content.length < bytesMax && in.read() != -1)) {
                throw new IOException(name + " changed while it was read");
            }
            return content;
        }
    }

    /** The file appears under its name only when it is whole. */
    public void write(Tray tray, String name, byte[] content) throws IOException {
        Path part = made(tray).resolve(name + ".part");
        Files.deleteIfExists(part);
        Files.write(part, content, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        if (isLocal()) {
            try (FileChannel written = FileChannel.open(part, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
                written.force(true);
            }
        }
        move(tray, name + ".part", tray, name);
    }

    public void move(Tray from, String name, Tray to, String newName) throws IOException {
        // version 3 of SFTP, which most servers speak, cannot rename over a file
        delete(to, newName);
        Files.move(made(from).resolve(name), made(to).resolve(newName));
    }

    public void delete(Tray tray, String name) throws IOException {
        Files.deleteIfExists(made(tray).resolve(name));
    }

    private boolean isLocal() {
        return root.getFileSystem().equals(FileSystems.getDefault());
    }

    private Path made(Tray tray) throws IOException {
        Path folder = root.resolve(tray.name().toLowerCase(Locale.ROOT));
        return Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS) ? folder : Files.createDirectory(folder);
    }
}
