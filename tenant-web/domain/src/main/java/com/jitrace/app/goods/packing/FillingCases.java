package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.FillCases;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.recording.PlaceInput;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Packs the items of a line into new cases with the brand's next numbers. */
@ApplicationScoped
public class FillingCases {
    private final RecordingMovements movements;
    private final NumberingUnits numbers;

    @Inject
    FillingCases(RecordingMovements movements, NumberingUnits numbers) {
        this.movements = movements;
        this.numbers = numbers;
    }

    /** Packs all cases or none. */
    public PackingIntoCases.Outcome fill(PackingIntoCases.Line line, Optional<PlaceInput> where) {
        return switch (movements.record(
                new FillCases(line.items(), line.each(), line.pallet(), numbers::nextOf, where))) {
            case Recorded.Waiting waiting ->
                new PackingIntoCases.Packed(
                        waiting.items(),
                        line.cases(),
                        waiting.unit()
                                .filter(last -> line.pallet())
                                .map(Recorded.Unit::label)
                                .orElse(""));
            case Recorded.NotRecorded not -> new PackingIntoCases.Stopped(not.refusals());
        };
    }
}
