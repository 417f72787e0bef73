package com.jitrace.app.goods.media;

import com.jitrace.app.goods.media.kind.MediaKind;
import com.jitrace.app.organisation.account.SignedInUser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** The files of an uploaded ZIP file, without folders and those that systems add. */
final class OpenZipFile implements AutoCloseable {
    private static final Pattern ADDED_BY_SYSTEM =
            Pattern.compile("(?is)(.*/)?(__MACOSX/.*|\\._[^/]*|\\.DS_Store|Thumbs\\.db|desktop\\.ini)|.*[/]");

    private final ZipFile zip;

    OpenZipFile(Path file) throws IOException {
        zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1);
    }

    /** With folders and the files that systems add. */
    int entryCount() {
        return zip.size();
    }

    List<? extends ZipEntry> files() {
        return zip.stream()
                .filter(entry -> entry.getName().length() <= UploadedZipEntry.PATH_CHARACTERS_MAX)
                .filter(entry -> !ADDED_BY_SYSTEM.matcher(entry.getName()).matches())
                .toList();
    }

    /** Of all pictures, by their headers. */
    long pixels() throws IOException {
        long pixels = 0;
        for (ZipEntry entry : files()) {
            if (entry.getSize() <= ReencodedPicture.UPLOAD_BYTES_MAX) {
                pixels += ReencodedPicture.pixelsToDecode(content(entry));
            }
        }
        return pixels;
    }

    /** Checks one of the files, and stores it in the user's organisation. */
    UploadedZipEntry store(ZipEntry entry, MediaUploadService mediaUploadService, SignedInUser who) throws IOException {
        return UploadedZipEntry.of(
                entry.getName(),
                entry.getSize() > MediaKind.PDF.bytesMax()
                        ? MediaUploadService.tooLarge(MediaKind.PDF)
                        : mediaUploadService.examineDocument(who, new ByteArrayInputStream(content(entry))));
    }

    /** Reads no more than the directory states, whatever the entry unpacks to. */
    private byte[] content(ZipEntry entry) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            byte[] content = in.readNBytes((int) Math.max(0, entry.getSize()));
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException("an entry does not fit its checksum");
            }
            return content;
        }
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
