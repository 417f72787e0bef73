package com.jitrace.app.leaving;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An exported site warns of a stop that no proof shows. */
class ExportedItemPageWarningTest {
    private final TestApplication application = TestApplication.running();
    private final TestChannel channel = TestChannel.unshared("Exported");

    @Test
    void aHeldItemIsAmberWithoutTheReasonOfItsHold() {
        channel.asBrand(() -> application
                .the(PartHoldService.class)
                .hold(new PartHold.Target(PartHold.ITEMS, channel.ref(), 0, 0), "Glass"));

        assertThat(warning(0)).hasValueSatisfying(warning -> {
            assertThat(warning.getString("colour")).isEqualTo("amber");
            assertThat(warning.toString()).contains("is checking this item").doesNotContain("Glass");
        });
        assertThat(warning(1)).isEmpty();
    }

    @Test
    void aStaleRecordIsNotClearAndDoesNotAdviseToTryAgain() {
        application.clock().move(Duration.ofHours(1));

        assertThat(warning(0).orElseThrow().getJsonObject("en").getString("advice"))
                .startsWith("The newest entries could not be read when this copy was made.");
    }

    private Optional<JsonObject> warning(int item) {
        return ExportedItemPageWarning.of(application.the(VerdictService.class).verify(channel.code(item)));
    }
}
