package com.jitrace.app.sync.chainstatus;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.notification.Notification;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.testing.ValidatorView;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operators learn of each fault of a validator once, and of its end. */
class ValidatorAlertWorkerTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String V4_MISSING = "The validator v4 has stopped signing";

    private final TestOrganisation operators = TestOrganisation.operator(APPLICATION);
    private final UserNotificationReader reader = APPLICATION.the(UserNotificationReader.class);

    @BeforeEach
    void allSign() {
        operators.person(Role.OPERATOR);
        TestSessions.inControlTransaction(Sql.of("DELETE FROM validator_alert")::update);
        look(ValidatorView.missing(now()));
        news();
    }

    private static long now() {
        return APPLICATION.clock().millis();
    }

    private static void pass(int seconds) {
        APPLICATION.clock().move(Duration.ofSeconds(seconds));
    }

    /** Several turns of web nodes with these views, one after the other. */
    private static void look(ChainNetworkStatus... views) {
        for (int turn = 0; turn < 4; turn++) {
            List.of(views).forEach(APPLICATION.the(ValidatorAlertWorker.class)::check);
        }
        APPLICATION.deliverEvents();
    }

    /** The notifications since the last call. */
    private List<String> news() {
        return operators.as(Role.OPERATOR, () -> {
            List<Notification> unseen = reader.unseen();
            unseen.forEach(one -> reader.seen(one.id()));
            return unseen.stream()
                    .map(one -> one.sentence(Texts.in(Language.ENGLISH)))
                    .toList();
        });
    }

    @Test
    void eachFaultAndItsEndAreToldOnce() {
        for (int fault = 0; fault < 2; fault++) {
            pass(85);
            look(ValidatorView.missing(now(), "v4"));
            assertThat(news()).singleElement().asString().startsWith(V4_MISSING);

            pass(3_600);
            look(ValidatorView.missing(now(), "v4"));
            assertThat(news()).isEmpty();

            look(ValidatorView.missing(now()));
            assertThat(news()).containsExactly("The validator v4 signs again.");
        }
    }

    @Test
    void aWebNodeThatIsCutOffRaisesNothingWhileAnotherSeesSignatures() {
        long cutOff = now();
        pass(85);
        look(ValidatorView.missing(now()), ValidatorView.missing(now(), "v4"), ValidatorView.still(cutOff, now()));
        assertThat(news()).isEmpty();
    }

    @Test
    void aWebNodeThatHasJustStartedEndsNoFault() {
        pass(85);
        look(ValidatorView.missing(now(), "v4"), ValidatorView.unsureOf(now(), "v4"));
        assertThat(news()).singleElement().asString().startsWith(V4_MISSING);
    }

    @Test
    void aStandstillIsOneFault() {
        long lastBlock = now();
        pass(85);
        look(ValidatorView.still(lastBlock, now()));
        assertThat(news()).singleElement().asString().startsWith("No block has been signed");

        look(ValidatorView.missing(now()));
        assertThat(news()).containsExactly("Blocks are being signed again.");
    }

    @Test
    void theRemovalOfAMissingValidatorEndsItsFault() {
        pass(85);
        look(ValidatorView.missing(now(), "v4"));
        news();

        look(ValidatorView.without(now(), "v4"));
        assertThat(news()).containsExactly("The validator v4, which did not sign, has been removed.");
    }
}
