package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import java.net.URI;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Fills the test application's mail queue, and makes web nodes that send from it with settings of their own. */
final class TestMail {
    static final URI SITE = URI.create("https://id.test.example");

    private static final TestApplication APPLICATION = TestApplication.running();

    private TestMail() {}

    /** Forgets what other tests have left, and what the rate has counted. */
    static void emptyTheQueue() {
        TestSessions.inControlTransaction(session -> {
            Sql.of("DELETE FROM queued_mail").execute(session);
            return Sql.of("DELETE FROM mail_usage").update(session);
        });
    }

    static MailWorker node(MailTransport transport, MailRate rate) {
        return new MailWorker(
                APPLICATION.the(Databases.class),
                APPLICATION.the(MailQueue.class),
                new MailSettings(SITE.toString(), "trace@test.example", Optional.of(transport), rate),
                APPLICATION.the(SecretSealer.class),
                APPLICATION.clock(),
                APPLICATION.the(QueuedMailRepository.class),
                APPLICATION.the(MailUsageRepository.class),
                APPLICATION.the(WebNode.class),
                APPLICATION.the(HeartbeatWorker.class));
    }

    static void addPasswordLinks(String address, int letters) {
        add(letters, queue -> queue.add("f".repeat(32), letter(address)));
    }

    /** @param brand one hex digit */
    static void addForOwners(String brand, MailLane lane, String address, int letters) {
        add(
                letters,
                queue -> queue.addOnceForOwner(
                        SecretTokens.sha256(UUID.randomUUID().toString()),
                        new OrganisationId(brand.repeat(32)),
                        lane,
                        letter(address)));
    }

    private static MailContent letter(String address) {
        return MailContent.of(new MailRecipient(address, Language.ENGLISH), "password", "/console/", "someone");
    }

    private static void add(int letters, Consumer<MailQueue> addOne) {
        APPLICATION.the(Databases.class).inControlTransaction(() -> {
            for (int i = 0; i < letters; i++) {
                addOne.accept(APPLICATION.the(MailQueue.class));
            }
            return true;
        });
    }
}
