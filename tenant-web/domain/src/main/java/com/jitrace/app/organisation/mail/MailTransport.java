package com.jitrace.app.organisation.mail;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Takes a message over; it is responsible for it when this returns. */
public interface MailTransport {
    void send(MimeMessage message) throws MessagingException, IOException;

    /** Writes each message as a file that mail programs open; for demos. */
    static MailTransport into(Path folder) {
        return message -> {
            Path file = Files.createTempFile(
                    Files.createDirectories(folder),
                    message.getSentDate().toInstant().toEpochMilli() + "-",
                    ".eml");
            try (OutputStream out = Files.newOutputStream(file)) {
                message.writeTo(out);
            }
        };
    }
}
