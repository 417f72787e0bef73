package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.RefusedItemInputLookupService;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers a movement; a refusal names the request's codes that it is about. */
@Dependent
class MovementResponses {
    private final RefusedItemInputLookupService refusedItemInputLookupService;

    @Inject
    MovementResponses(RefusedItemInputLookupService refusedItemInputLookupService) {
        this.refusedItemInputLookupService = refusedItemInputLookupService;
    }

    Response of(RecordingResult outcome, Optional<List<String>> codes, ResponseLanguage language) {
        return RestResponses.recorded(
                outcome,
                language.chosen(),
                outcome instanceof RecordingResult.NotRecorded refused && codes.isPresent()
                        ? refusedItemInputLookupService.among(new GoodsSelection.Codes(codes.get()), refused.refusals())
                        : Map.of());
    }
}
