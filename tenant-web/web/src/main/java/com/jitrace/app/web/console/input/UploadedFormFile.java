package com.jitrace.app.web.console.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** An uploaded file that waits for its form. It can be read once; its disk space is freed then, or when the process ends. */
public final class UploadedFormFile {
    private final FileChannel content;
    private final long size;
    private final String name;

    UploadedFormFile(InputStream upload, String name) throws IOException {
        this.name = name;
        content = FileChannel.open(
                Files.createTempFile("jitrace-upload", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        try {
            size = upload.transferTo(Channels.newOutputStream(content));
        } catch (IOException e) {
            content.close();
            throw e;
        }
    }

    /** As the browser sent it, or "". */
    public String getName() {
        return name;
    }

    public long getSize() {
        return size;
    }

    public InputStream getInputStream() throws IOException {
        return Channels.newInputStream(content.position(0));
    }

    boolean isUnread() {
        return content.isOpen();
    }

    void discard() throws IOException {
        content.close();
    }
}
