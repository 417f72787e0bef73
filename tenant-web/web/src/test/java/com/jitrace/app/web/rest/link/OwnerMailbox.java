package com.jitrace.app.web.rest.link;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.mail.MailWorker;
import com.jitrace.app.organisation.mail.SmtpServer;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.OwnerKey;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/** The confirmed mail address of an item's registered owner. */
record OwnerMailbox(String address) {
    private static final TestApplication APPLICATION = TestApplication.running();

    static OwnerMailbox of(OwnerKey owner) {
        OwnerMailbox mailbox = new OwnerMailbox(owner.code().toLowerCase(Locale.ROOT) + "@owner.example");
        owner.post("subscriptions/mail", owner.request("mail", mailbox.address + " " + "7".repeat(32)))
                .expect(200);
        String token =
                mailbox.letters().getFirst().replaceFirst("(?s).*#mail/", "").strip();
        ApiClient.VISITOR
                .post("owner-messages/mail-choices", Body.of("token", token).and("choice", "CONFIRM"))
                .expect(204);
        return mailbox;
    }

    /** Sends what is due first. */
    List<String> letters() {
        while (APPLICATION.takeTurn(WorkKind.OWNER_MESSAGES)) {
            APPLICATION.deliverEvents();
        }
        APPLICATION.the(MailWorker.class).round();
        return APPLICATION.the(SmtpServer.class).to(address).stream()
                .map(OwnerMailbox::text)
                .toList();
    }

    private static String text(String raw) {
        try {
            MimeMessage letter = new MimeMessage(
                    Session.getInstance(new Properties()),
                    new ByteArrayInputStream(raw.getBytes(StandardCharsets.UTF_8)));
            return (String) ((Multipart) letter.getContent()).getBodyPart(0).getContent();
        } catch (MessagingException | IOException e) {
            throw new AssertionError("not a letter: " + raw, e);
        }
    }
}
