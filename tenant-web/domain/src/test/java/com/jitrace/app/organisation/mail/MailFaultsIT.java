package com.jitrace.app.organisation.mail;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestReceiver;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Refusals at each step, and XOAUTH2, against a mail server and a token endpoint on this machine. */
class MailFaultsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String ADDRESS = "faults@post.example";
    private final SmtpServer server = new SmtpServer();
    private final TestReceiver provider = new TestReceiver();

    @BeforeEach
    void forgetWhatOthersLeft() {
        TestMail.emptyTheQueue();
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        provider.close();
    }

    @ParameterizedTest
    @CsvSource({
        "MAIL, 550 not allowed, 1",
        "RCPT, 550 5.2.1 Mailbox disabled, 0",
        "DATA, 554 5.7.1 Message looks like spam, 0",
        "DATA, 451 4.3.0 Queue file write error, 1",
        "RCPT, 504 5.5.2 <4f2a9c>: Helo command rejected: need fully-qualified hostname, 1",
        "RCPT, 554 Reject by behaviour spam at Rcpt State ANTISPAM_BAT: too frequently sending, 1",
        "DATA, 554 Reject by behaviour spamANTISPAM_BAT: too frequently sending, 1",
        "RCPT, 550 5.1.0 <trace@test.example>: Sender address rejected: User unknown in local recipient table, 1",
        "RCPT, 550 words that nobody has seen before, 1",
        "DATA, 554 Transaction failed, 1",
        "RCPT, 450 4.1.1 User unknown, 1",
        "RCPT, 550 5.1.1 <faults@post.example>: User unknown in relay recipient table, 0",
        "DATA, 552 5.3.4 Error: message file too big, 0",
        "DATA, 554 5.2.252 SendAsDenied, 1",
        "DATA, 550 5.4.5 Daily user sending limit exceeded, 1"
    })
    void aLetterIsGivenUpOnlyForItsOwnFault(String step, String answer, int delivered) {
        MailWorker mailWorker = through(new SmtpTransport(server.url(), TestMail.SITE, "", ""));
        server.refuse(step, answer);
        add(1);
        mailWorker.round();
        server.refuse("");
        APPLICATION.clock().move(Duration.ofMinutes(2));
        mailWorker.round();
        assertThat(server.to(ADDRESS)).hasSize(delivered);
        assertThat(mailWorker.dropped())
                .isEqualTo(
                        delivered == 1
                                ? new MailWorker.Dropped(0, "")
                                : new MailWorker.Dropped(1, answer.replace(ADDRESS, "…")));
    }

    @Test
    void aLetterThatNeverGotItsTurnIsGivenUpAndCountedForADay() {
        MailWorker mailWorker = through(new SmtpTransport(server.url(), TestMail.SITE, "", ""));
        add(1);
        APPLICATION.clock().move(QueuedMail.TRIED_FOR);
        mailWorker.round();
        assertThat(mailWorker.dropped()).isEqualTo(new MailWorker.Dropped(1, "not sent within 28 days"));
        APPLICATION.clock().move(Duration.ofDays(1));
        assertThat(mailWorker.dropped().letters()).isZero();
    }

    @Test
    void aRefusedLoginPausesAllLettersAndAWeekOfItLosesNone() {
        MailWorker mailWorker = through(new SmtpTransport(server.url(), TestMail.SITE, "trace", "outdated"));
        add(10);
        for (int round = 0; round < 10; round++) {
            mailWorker.round();
        }
        assertThat(server.logins()).hasSize(1);
        APPLICATION.clock().move(Duration.ofDays(7));
        mailWorker.round();
        assertThat(mailWorker.backlog())
                .isEqualTo(new MailWorker.Backlog(10, Duration.ofDays(7), "535 wrong password"));

        APPLICATION.clock().move(Duration.ofMinutes(30));
        through(new SmtpTransport(server.url(), TestMail.SITE, "trace", SmtpServer.PASSWORD))
                .round();
        assertThat(server.to(ADDRESS)).hasSize(10);
    }

    @ParameterizedTest
    @CsvSource({
        "mail/.default, '', grant_type=client_credentials&scope=mail%2F.default",
        "'', lasting, grant_type=refresh_token&refresh_token=lasting"
    })
    void aTokenServesUntilShortlyBeforeItsEndOrUntilItIsRefused(String scope, String refreshToken, String grant) {
        MailWorker mailWorker = withTokens(scope, refreshToken);
        giveToken("first");
        add(2);
        mailWorker.round();
        assertThat(provider.take())
                .singleElement()
                .satisfies(call -> assertThat(call.body().split("&"))
                        .containsExactlyInAnyOrder((grant + "&client_id=app&client_secret=a%2Bb").split("&")));

        APPLICATION.clock().move(Duration.ofMinutes(56));
        giveToken("second");
        server.refuse("AUTH", "535 5.7.3 Authentication unsuccessful");
        add(1);
        mailWorker.round();
        APPLICATION.clock().move(MailWorker.PAUSE_AFTER_REFUSED_LOGIN);
        giveToken("third");
        server.refuse("");
        mailWorker.round();

        assertThat(server.logins())
                .isEqualTo(Stream.of("first", "first", "second", "third")
                        .map(token -> "user=trace\1auth=Bearer " + token + "\1\1")
                        .toList());
        assertThat(server.to(ADDRESS)).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "401|{\"error\":\"invalid_client\",\"error_description\":\"The secret has expired.\\r\\nTrace ID: 1\"}|invalid_client The secret has expired",
                "503|<html>|answers 503",
                "200|<html>|gives no token"
            })
    void theProvidersReasonIsShownAndTheLetterWaits(int status, String body, String shown) {
        MailWorker mailWorker = withTokens("", "");
        answer(status, body);
        add(1);
        mailWorker.round();
        assertThat(mailWorker.backlog().fault()).contains("JITRACE_MAIL_TOKEN_URL", shown);

        APPLICATION.clock().move(MailWorker.PAUSE_AFTER_REFUSED_LOGIN);
        giveToken("good");
        mailWorker.round();
        assertThat(server.to(ADDRESS)).hasSize(1);
    }

    private void giveToken(String token) {
        answer(200, "{\"token_type\":\"Bearer\",\"expires_in\":3599,\"access_token\":\"" + token + "\"}");
    }

    private void answer(int status, String body) {
        provider.answerBy(exchange -> {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
    }

    private MailWorker withTokens(String scope, String refreshToken) {
        MailOAuthTokens.Client client = new MailOAuthTokens.Client(
                URI.create("http://127.0.0.1:" + URI.create(provider.url()).getPort() + "/token"),
                "app",
                "a+b",
                scope,
                refreshToken);
        return through(new SmtpTransport(
                server.url(),
                TestMail.SITE,
                "trace",
                "",
                Optional.of(new MailOAuthTokens(client, APPLICATION.clock()))));
    }

    private static MailWorker through(MailTransport transport) {
        return TestMail.node(transport, MailRate.UNLIMITED);
    }

    private static void add(int letters) {
        TestMail.addPasswordLinks(ADDRESS, letters);
    }
}
