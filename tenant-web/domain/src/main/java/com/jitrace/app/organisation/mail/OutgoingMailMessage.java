package com.jitrace.app.organisation.mail;

import jakarta.activation.DataHandler;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** A letter as the mail server gets it. */
final class OutgoingMailMessage extends MimeMessage {
    private final String messageId;
    private boolean transmitted;

    OutgoingMailMessage(QueuedMail mail, MailContent letter, MailSettings settings) throws MessagingException {
        super(Session.getInstance(new Properties()));
        messageId = "<" + mail.id() + "@" + URI.create(settings.site()).getHost() + ">";
        setFrom(settings.from());
        setRecipients(Message.RecipientType.TO, mail.address());
        setSubject(letter.subject(), "UTF-8");
        setSentDate(Date.from(Instant.ofEpochMilli(mail.createdAt())));
        setHeader("Auto-Submitted", "auto-generated");
        MimeMultipart words = new MimeMultipart(
                "alternative",
                part(letter.plain(settings.site()), "plain"),
                part(letter.html(settings.site()), "html"));
        setContent(
                letter.attachment().isPresent()
                        ? withPdf(words, letter.attachment().get())
                        : words);
        saveChanges();
    }

    private static MimeMultipart withPdf(MimeMultipart words, MailContent.Pdf pdf) throws MessagingException {
        MimeBodyPart body = new MimeBodyPart();
        body.setContent(words);
        MimeBodyPart file = new MimeBodyPart();
        file.setDataHandler(
                new DataHandler(new ByteArrayDataSource(Base64.getDecoder().decode(pdf.base64()), "application/pdf")));
        file.setFileName(pdf.name());
        return new MimeMultipart("mixed", body, file);
    }

    private static MimeBodyPart part(String text, String type) throws MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        part.setText(text, "UTF-8", type);
        return part;
    }

    /** The same in each attempt, so that a mailbox can drop a second copy. */
    @Override
    protected void updateMessageID() throws MessagingException {
        setHeader("Message-ID", messageId);
    }

    @Override
    public void writeTo(OutputStream out, String @Nullable [] ignoredHeaders) throws IOException, MessagingException {
        super.writeTo(out, ignoredHeaders);
        transmitted = true;
    }

    /** Whether the server has seen the content; Jakarta Mail's exceptions do not say at which step it refused. */
    boolean wasTransmitted() {
        return transmitted;
    }
}
