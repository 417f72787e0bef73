package com.jitrace.app.organisation.mail;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import jakarta.mail.MessagingException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How web nodes and organisations share what the provider allows. */
class MailRateIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String LARGE = "large@post.example";
    private static final String SMALL = "small@post.example";
    private static final String ACCOUNT = "account@post.example";

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final MailTransport provider = message -> sent.add(message.getAllRecipients()[0].toString());

    @BeforeEach
    void forgetWhatOthersLeft() {
        TestMail.emptyTheQueue();
    }

    @AfterAll
    static void leaveNothing() {
        TestMail.emptyTheQueue();
    }

    @Test
    void webNodesShareOneMinuteAndARecallLeavesRoomForAPasswordLink() {
        TestMail.addForOwners("a", MailLane.RECALL, LARGE, 70);
        roundOnThreeNodes();
        assertThat(sent).hasSize(27);

        TestMail.addPasswordLinks(ACCOUNT, 4);
        APPLICATION.clock().move(Duration.ofSeconds(59));
        roundOnThreeNodes();
        assertThat(sent).hasSize(30).endsWith(ACCOUNT, ACCOUNT, ACCOUNT);

        sent.clear();
        minute(TestMail.node(provider, MailRate.DEFAULT));
        assertThat(sent).hasSize(27).startsWith(ACCOUNT, LARGE);
    }

    private void roundOnThreeNodes() {
        Stream.generate(() -> TestMail.node(provider, MailRate.DEFAULT))
                .limit(3)
                .map(node -> CompletableFuture.runAsync(node::round, Thread.ofPlatform()::start))
                .toList()
                .forEach(CompletableFuture::join);
    }

    @Test
    void organisationsTakeTurnsAndEachSendsItsMostUrgentLetterFirst() {
        TestMail.addForOwners("a", MailLane.NEWS, "news@post.example", 1);
        TestMail.addForOwners("a", MailLane.RECALL, LARGE, 4);
        APPLICATION.clock().move(Duration.ofSeconds(1));
        TestMail.addForOwners("b", MailLane.NEWS, SMALL, 2);
        TestMail.addPasswordLinks(ACCOUNT, 2);

        TestMail.node(provider, MailRate.DEFAULT).round();

        assertThat(sent)
                .containsExactly(ACCOUNT, ACCOUNT, LARGE, SMALL, LARGE, SMALL, LARGE, LARGE, "news@post.example");
    }

    @Test
    void aLargeRecallLeavesPartOfTheDayToOthersAndContinuesTheNextDay() {
        MailWorker node = TestMail.node(provider, new MailRate(1_000, 40));
        TestMail.addForOwners("a", MailLane.RECALL, LARGE, 45);
        minute(node);
        assertThat(sent).hasSize(30);

        Stream.of("b", "c", "d", "e").forEach(brand -> TestMail.addForOwners(brand, MailLane.RECALL, SMALL, 2));
        minute(node);
        assertThat(Collections.frequency(sent, SMALL)).isEqualTo(6);
        TestMail.addPasswordLinks(ACCOUNT, 2);
        APPLICATION.clock().move(Duration.ofHours(23));
        minute(node);
        assertThat(sent).hasSize(38).endsWith(ACCOUNT, ACCOUNT);

        APPLICATION.clock().move(Duration.ofHours(2));
        minute(node);
        assertThat(sent).hasSize(55);
    }

    @Test
    void anOutageDoesNotUseUpTheDay() {
        MailRate rate = new MailRate(30, 2);
        MailWorker failing = TestMail.node(
                message -> {
                    throw new MessagingException("no connection");
                },
                rate);
        TestMail.addPasswordLinks(ACCOUNT, 1);
        for (int attempt = 0; attempt < 3; attempt++) {
            failing.round();
            APPLICATION.clock().move(Duration.ofHours(1));
        }
        TestMail.node(provider, rate).round();
        assertThat(sent).containsExactly(ACCOUNT);
    }

    private static void minute(MailWorker node) {
        APPLICATION.clock().move(Duration.ofMinutes(1));
        node.round();
    }
}
