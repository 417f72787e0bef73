package com.jitrace.app.consumer.availability;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.ownership.OwnerScenes;
import com.jitrace.app.consumer.ownership.TestOwner;
import com.jitrace.app.consumer.scananalysis.Visit;
import com.jitrace.app.consumer.verification.Wording;
import com.jitrace.app.testing.DatabaseOutage;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.OwnersWord;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AnsweringScansTest {
    @Test
    void aTheftAndASaleAreToldWithoutTheDatabase() throws SQLException {
        TestChannel channel = TestChannel.of("Stolen in an outage");
        TestOwner robbed = OwnerScenes.registers(channel.code(0));
        TestOwner.done(robbed.say(OwnersWord.Kind.STOLEN));
        TestOwner owner = OwnerScenes.registers(channel.code(1));
        TestApplication.running().settleAndPublish();
        TestApplication.running().clock().move(Duration.ofSeconds(2));

        try (DatabaseOutage outage = new DatabaseOutage(channel.brand().id())) {
            assertThat(scan(robbed).headline()).isEqualTo("Reported lost or stolen.");
            assertThat(scan(owner).colour()).isEqualTo("grey");
            assertThat(scan(owner).notes()).containsExactly("The item is recorded as sold.");
        }
    }

    private static Wording scan(TestOwner owner) {
        return new Wording(
                TestApplication.running()
                        .the(AnsweringScans.class)
                        .check(
                                Optional.empty(),
                                owner.code(),
                                Optional.empty(),
                                Visit.of("GET", "192.0.2.1", header -> null)),
                Texts.in(Language.ENGLISH));
    }
}
