package com.jitrace.app.organisation.mail;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.text.Language;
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
    void sendWhatOthersLeft() {
        APPLICATION.clock().move(Duration.ofDays(1));
        APPLICATION.the(MailWorker.class).round();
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
        "DATA, 554 5.2.252 SendAsDenied, 1",
        "DATA, 550 5.4.5 Daily user sending limit exceeded, 1"
    })
    void aLetterIsGivenUpOnlyForItsOwnFault(String step, String answer, int delivered) {
        MailWorker mailWorker = through(new SmtpTransport(server.url(), "", ""));
        server.refuse(step, answer);
        add(1);
        mailWorker.round();
        server.refuse("");
        APPLICATION.clock().move(Duration.ofMinutes(2));
        mailWorker.round();
        assertThat(server.to(ADDRESS)).hasSize(delivered);
    }

    @Test
    void aRefusedLoginPausesAllLettersAndAWeekOfItLosesNone() {
        MailWorker mailWorker = through(new SmtpTransport(server.url(), "trace", "outdated"));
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
        through(new SmtpTransport(server.url(), "trace", SmtpServer.PASSWORD)).round();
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
                server.url(), "trace", "", Optional.of(new MailOAuthTokens(client, APPLICATION.clock()))));
    }

    private static MailWorker through(MailTransport transport) {
        return new MailWorker(
                APPLICATION.the(Databases.class),
                APPLICATION.the(MailQueue.class),
                new MailSettings("https://id.test.example", "trace@test.example", Optional.of(transport)),
                APPLICATION.the(SecretSealer.class),
                APPLICATION.clock(),
                APPLICATION.the(QueuedMailRepository.class));
    }

    private static void add(int letters) {
        MailContent letter =
                MailContent.of(new MailRecipient(ADDRESS, Language.ENGLISH), "password", "/console/", "someone");
        APPLICATION.the(Databases.class).inControlTransaction(() -> {
            for (int i = 0; i < letters; i++) {
                APPLICATION.the(MailQueue.class).add("f".repeat(32), letter);
            }
            return true;
        });
    }
}
