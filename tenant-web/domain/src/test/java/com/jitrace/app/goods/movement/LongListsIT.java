package com.jitrace.app.goods.movement;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.ItemCodeAccessService;
import com.jitrace.app.goods.movement.command.ReleaseRangeCommand;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks sales and writes them to the outbox. Each has its own time and the items come in random order, so no two share an entry. */
@Tag("benchmark")
class LongListsIT {

    private static final int ROWS = TestSize.of("steps.rows", 100_000, 10_000);

    private final TestApplication application = TestApplication.running();
    private final MovementService movementService = application.the(MovementService.class);
    private final TestOrganisation brand =
            TestOrganisation.brand(application, "Long lists", 2L * ROWS, Duration.ofDays(30));

    @Test
    void tenTimesTheStepsTakeAtMostTenTimesAsLong() {
        List<List<MovementStep>> lists =
                Stream.of(ROWS / 10, ROWS / 10, ROWS).map(this::sales).toList();
        seconds(lists.get(0));

        double few = seconds(lists.get(1));
        Ratio.atMost("seconds for " + ROWS + " sales to those for a tenth", seconds(lists.get(2)), few, 10);
    }

    private List<MovementStep> sales(int rows) {
        String ref = brand.codes(brand.product("Sold"), rows);
        brand.as(
                Role.BRAND_ADMIN,
                () -> movementService.record(new ReleaseRangeCommand(
                        new GoodsSelection.Range(new BatchRef(ref), 0, rows - 1), Optional.empty())));
        application.settle();
        ItemCodeAccessService.RevealedCodes codes = TestCodes.of(ref);
        long now = application.clock().millis();
        List<MovementStep> steps = IntStream.range(0, rows)
                .mapToObj(row -> new MovementStep(
                        row,
                        new MovementAction.Sell(),
                        GoodsSelection.Found.of(codes.item(row)),
                        Optional.of(new PlaceInput("DE-BY", "Town " + row % 50)),
                        Optional.of(now - 1_000L * row),
                        Map.of()))
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(steps, new Random(rows));
        return steps;
    }

    private double seconds(List<MovementStep> steps) {
        long begun = System.nanoTime();
        RecordingResult recorded = brand.as(
                Role.BRAND_ADMIN, () -> movementService.record(movementService.check(steps), write -> write.get()));
        assertThat(((RecordingResult.Waiting) recorded).items()).isEqualTo(steps.size());
        return (System.nanoTime() - begun) / 1e9;
    }
}
