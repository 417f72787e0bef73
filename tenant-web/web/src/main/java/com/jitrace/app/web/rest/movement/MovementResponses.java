package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.RefusedItemInputLookupService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.stock.GoodsNameQueries;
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
    private final GoodsNameQueries goodsNameQueries;

    @Inject
    MovementResponses(RefusedItemInputLookupService refusedItemInputLookupService, GoodsNameQueries goodsNameQueries) {
        this.goodsNameQueries = goodsNameQueries;
        this.refusedItemInputLookupService = refusedItemInputLookupService;
    }

    Response of(RecordingResult result, Optional<List<String>> codes, ResponseLanguage language) {
        RecordingResult outcome = result instanceof RecordingResult.NotRecorded(List<MovementRefusal> refusals)
                ? new RecordingResult.NotRecorded(
                        refusals.stream().map(this::withPartyName).toList())
                : result;
        return RestResponses.recorded(
                outcome,
                language.chosen(),
                outcome instanceof RecordingResult.NotRecorded refused && codes.isPresent()
                        ? refusedItemInputLookupService.among(new GoodsSelection.Codes(codes.get()), refused.refusals())
                        : Map.of());
    }

    /** A party whose name the caller may not know keeps its id. */
    private MovementRefusal withPartyName(MovementRefusal refusal) {
        return refusal.blocked()
                .filter(one -> one.why().namesParty())
                .flatMap(one -> goodsNameQueries.party(new PartyId(one.other())).map(one::about))
                .map(named -> named.refusal().withSubject(refusal.subject()))
                .orElse(refusal);
    }
}
