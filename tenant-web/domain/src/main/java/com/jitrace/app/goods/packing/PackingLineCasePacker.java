package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.FillCasesCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Packs the items of a line into new cases with the brand's next numbers. */
@ApplicationScoped
public class PackingLineCasePacker {
    private final MovementService movementService;
    private final SsccService ssccService;

    @Inject
    PackingLineCasePacker(MovementService movementService, SsccService ssccService) {
        this.movementService = movementService;
        this.ssccService = ssccService;
    }

    /** Packs all cases or none. */
    public CasePackingService.Outcome fill(CasePackingService.Line line, Optional<PlaceInput> where) {
        return switch (movementService.record(
                new FillCasesCommand(line.items(), line.each(), line.pallet(), ssccService::nextOf, where))) {
            case RecordingResult.Waiting waiting ->
                new CasePackingService.Packed(
                        waiting.items(),
                        line.cases(),
                        waiting.unit()
                                .filter(last -> line.pallet())
                                .map(RecordingResult.Unit::label)
                                .orElse(""));
            case RecordingResult.NotRecorded not -> new CasePackingService.Stopped(not.refusals());
        };
    }
}
