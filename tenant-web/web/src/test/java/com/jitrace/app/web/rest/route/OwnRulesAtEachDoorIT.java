package com.jitrace.app.web.rest.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.TestBrand;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A pump maker's own test and rules, as each door meets them. */
class OwnRulesAtEachDoorIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Rhein Pumps");
    private static final String PUMP = BRAND.product("Pump");
    private static final String DEALER = BRAND.partner().party;
    private static final StoryDoors DOORS = new StoryDoors();

    @BeforeAll
    static void publishTheRules() {
        TestRules.publish(BRAND.organisation.person(Role.BRAND_ADMIN), """
                {"format":1,
                "steps":[{"id":"test","label":"Pressure test","fields":[{"id":"bar","type":"number","unit":"bar","label":"Pressure","min":24}]}],
                "rules":[{"id":"untested","at":["ship","sell"],"when":[["step.back","is","no"]],
                  "require":[["last.test.passed","is","yes"]],"effect":"stop","text":"No passed pressure test."}]}""");
    }

    @AfterAll
    static void closeTheRoutes() {
        DOORS.close();
    }

    @ParameterizedTest
    @EnumSource
    void anUntestedPumpAndOneThatFailedASecondAgoAreStopped(StoryDoors.Door door) {
        Batch pumps = BRAND.released(PUMP, 3);
        assertThat(through(door, test(pumps, 1, "24"))).isEqualTo("recorded []");
        assertThat(through(door, test(pumps, 2, "30"))).isEqualTo("recorded []");

        for (StoryStep step : List.of(shipment(pumps, 0), sale(pumps, 0))) {
            assertThat(through(door, step)).isEqualTo("refused [untested]");
        }
        for (StoryStep step : List.of(shipment(pumps, 1), sale(pumps, 1))) {
            BRAND.admin.record("steps", test(pumps, 1, "25").command());
            long failed = BRAND.admin
                    .post("steps", test(pumps, 1, "23.9").command())
                    .expect(202)
                    .object()
                    .getJsonArray("submissions")
                    .getJsonNumber(0)
                    .longValue();
            assertThat(BRAND.admin.read("submissions/" + failed).getString("state"))
                    .isNotEqualTo("FINAL");
            assertThat(through(door, step)).isEqualTo("refused [untested]");
        }
        assertThat(through(door, test(pumps, 0, "3"))).isEqualTo("recorded [not-passed]");
        assertThat(through(door, shipment(pumps, 2))).isEqualTo("recorded []");
    }

    private static String through(StoryDoors.Door door, StoryStep step) {
        Supplier<String> answer = DOORS.send(door, BRAND.admin, step);
        APPLICATION.advanceEpcis();
        APPLICATION.settleAndPublish();
        APPLICATION.advanceEpcis();
        return answer.get();
    }

    private static StoryStep test(Batch pumps, int index, String bar) {
        return new StoryStep(StoryStep.Kind.STEP, pumps, List.of(pumps.code(index)), "x.test", Map.of("x.bar", bar));
    }

    private static StoryStep shipment(Batch pumps, int index) {
        return new StoryStep(StoryStep.Kind.SHIP, pumps, List.of(pumps.code(index)), DEALER, Map.of());
    }

    private static StoryStep sale(Batch pumps, int index) {
        return new StoryStep(StoryStep.Kind.SELL, pumps, List.of(pumps.code(index)), "", Map.of());
    }
}
