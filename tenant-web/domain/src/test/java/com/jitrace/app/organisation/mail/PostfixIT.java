package com.jitrace.app.organisation.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.jitrace.app.testing.TestApplication;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mail queue against a real Postfix. */
@Tag("deep-installation")
class PostfixIT {
    private static final TestApplication APPLICATION = TestApplication.running();

    @BeforeEach
    void forgetWhatOthersLeft() {
        assumeTrue(
                Files.isExecutable(PrivatePostfix.MASTER) && "root".equals(System.getProperty("user.name")),
                "needs root, and Postfix from .ci/install postfix");
        TestMail.emptyTheQueue();
    }

    @AfterAll
    static void leaveNothing() {
        TestMail.emptyTheQueue();
    }

    @ParameterizedTest
    @CsvSource({
        "https://id.test.example, id.test.example",
        "http://127.0.0.1:8080, [127.0.0.1]",
        "http://[::1]:8080, [IPv6:::1]"
    })
    void itGreetsWithTheSitesHost(URI site, String greeting, @TempDir Path folder) throws IOException {
        try (PrivatePostfix postfix = new PrivatePostfix(folder, "")) {
            TestMail.addPasswordLinks(PrivatePostfix.MAILBOX, 1);
            node(postfix, site).round();
            assertThat(postfix.awaitLetters(1))
                    .singleElement()
                    .asString()
                    .contains("Received: from " + greeting + " ", "Subject: JiTrace");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "http://short|''|504 5.5.2",
                "https://id.test.example|virtual_mailbox_domains = other.example|Relay access denied",
                "https://id.test.example|smtpd_client_restrictions = reject|Client host rejected",
                "https://id.test.example|smtpd_sender_restrictions = check_sender_access static:{550 5.1.1 User unknown}|Sender address rejected",
                "https://id.test.example|smtpd_end_of_data_restrictions = reject|End-of-data rejected"
            })
    void aLetterOutlastsAWrongSetting(
            URI site, String setting, String answer, @TempDir Path wrong, @TempDir Path mended) throws IOException {
        TestMail.addPasswordLinks(PrivatePostfix.MAILBOX, 1);
        try (PrivatePostfix postfix = new PrivatePostfix(wrong, setting)) {
            MailWorker node = node(postfix, site);
            node.round();
            assertThat(node.backlog().fault()).contains(answer);
        }
        APPLICATION.clock().move(Duration.ofMinutes(2));
        try (PrivatePostfix postfix = new PrivatePostfix(mended, "")) {
            node(postfix, TestMail.SITE).round();
            assertThat(postfix.awaitLetters(1)).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nobody@post.example|''|550 5.1.1 <…>",
                "reader@post.example|message_size_limit = 600|552 5.3.4",
                "reader@post.example|body_checks = static:REJECT|message content rejected"
            })
    void aRefusedRecipientOrContentIsDroppedAndReported(
            String address, String setting, String answer, @TempDir Path folder) throws IOException {
        try (PrivatePostfix postfix = new PrivatePostfix(folder, setting)) {
            TestMail.addPasswordLinks(address, 1);
            MailWorker node = node(postfix, TestMail.SITE);
            node.round();
            assertThat(node.backlog().fault()).isEmpty();
            assertThat(node.dropped().letters()).isOne();
            assertThat(node.dropped().fault()).contains(answer);
        }
    }

    @Test
    void twoNodesKeepToTheServersRate(@TempDir Path folder) throws IOException {
        try (PrivatePostfix postfix = new PrivatePostfix(folder, "smtpd_client_message_rate_limit = 30")) {
            MailWorker first = node(postfix, TestMail.SITE);
            TestMail.addForOwners("a", MailLane.RECALL, PrivatePostfix.MAILBOX, 40);
            first.round();
            TestMail.addPasswordLinks(PrivatePostfix.MAILBOX, 3);
            node(postfix, TestMail.SITE).round();
            assertThat(postfix.awaitLetters(30)).hasSize(30);
            assertThat(first.backlog())
                    .extracting(MailWorker.Backlog::letters, MailWorker.Backlog::fault)
                    .containsExactly(13L, "");
        }
    }

    private static MailWorker node(PrivatePostfix postfix, URI site) {
        return TestMail.node(new SmtpTransport(postfix.url(), site, "", ""), MailRate.DEFAULT);
    }
}
