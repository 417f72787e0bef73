package com.jitrace.app.exchange.epcis.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.step.MovementAction;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EpcisStepPlanTest {

    @Test
    void readingALargeUnitAgainAndAgainEndsAlsoWithoutAnAcceptedStep() {
        Set<String> cases = IntStream.range(0, 10_000).mapToObj(String::valueOf).collect(Collectors.toSet());
        DocumentPackingTracker units =
                new DocumentPackingTracker(pallet -> new DocumentPackingTracker.Contents(Set.of(), cases));

        assertThatThrownBy(() -> IntStream.range(0, 400).forEach(event -> units.contents("pallet")))
                .isInstanceOf(EpcisStepPlan.TooManyItems.class);
    }

    @Test
    void aStepThatAnEarlierVersionStoredGoesOn() {
        EpcisEventStep step = EpcisEventStep.read("""
                {"place":1,"kind":"RELEASE","codes":[],"units":[],"other":"L1","region":"","city":"","at":1,
                 "order":"","despatch":"","expires":"2039-01-31"}""");

        assertThat(step.action())
                .isEqualTo(MovementAction.Release.of(
                        "L1",
                        new LotDates(Optional.empty(), Optional.of(LocalDate.of(2039, 1, 31)), Optional.empty())));
        assertThat(EpcisEventStep.read(step.text())).isEqualTo(step);
    }
}
