package com.jitrace.app.sync.chainstatus;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.TestHeartbeats;
import com.jitrace.app.organisation.notification.Notification;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operators learn once of a web node that has died, and of its return, but not of one that was stopped in order. */
class WebNodeAlertTaskTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private record Running(String name, HeartbeatWorker heartbeat, WebNodeAlertTask alerts) {}

    private final TestOrganisation operators = TestOrganisation.operator(APPLICATION);
    private final UserNotificationReader reader = APPLICATION.the(UserNotificationReader.class);
    private final Running first = start("a");
    private final Running second = start("b");
    private final Running third = start("c");

    @BeforeEach
    void allRun() {
        operators.person(Role.OPERATOR);
        TestSessions.inControlTransaction(Sql.of("DELETE FROM web_node_alert")::update);
        run(4, first, second, third);
    }

    private static Running start(String name) {
        WebNode node = new WebNode(name.repeat(32));
        HeartbeatWorker heartbeat = TestHeartbeats.of(node, APPLICATION.clock());
        return new Running(
                name,
                heartbeat,
                new WebNodeAlertTask(
                        APPLICATION.the(Databases.class),
                        APPLICATION.the(WebNodeAlertRepository.class),
                        heartbeat,
                        APPLICATION.the(OperatorAlertPublisher.class),
                        node,
                        APPLICATION.clock()));
    }

    /** Lets these nodes run for so long, and returns the notifications of that time. */
    private List<String> run(int seconds, Running... nodes) {
        for (int second = 0; second < seconds; second += 2) {
            APPLICATION.clock().move(Duration.ofSeconds(2));
            List.of(nodes).forEach(node -> TestHeartbeats.beat(node.heartbeat()));
            List.of(nodes).forEach(node -> node.alerts().check(node.name()));
        }
        APPLICATION.deliverEvents();
        return operators.as(Role.OPERATOR, () -> {
            List<Notification> unseen = reader.unseen();
            unseen.forEach(one -> reader.seen(one.id()));
            return unseen.stream()
                    .map(one -> one.sentence(Texts.in(Language.ENGLISH)))
                    .toList();
        });
    }

    @Test
    void eachDeathAndReturnIsToldOnceThoughTwoNodesSeeIt() {
        for (int fault = 0; fault < 2; fault++) {
            assertThat(run(26, first, second)).isEmpty();
            assertThat(run(80, first, second))
                    .singleElement()
                    .asString()
                    .startsWith("The web node c has given no sign");
            assertThat(run(6, first, second, start("c"))).containsExactly("The web node c runs again.");
        }
    }

    @Test
    void anOrderlyStopIsNoFaultButADeathAfterTheNextStartIs() {
        third.alerts().stop();
        assertThat(run(4, first, second, third)).isEmpty();
        assertThat(run(60, first, second)).isEmpty();
        assertThat(run(6, first, second, start("c"))).isEmpty();
        assertThat(run(60, first, second)).singleElement().asString().startsWith("The web node c has given no sign");
    }
}
