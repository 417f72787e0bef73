package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.selection.NamingRefusedCodes;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.web.rest.AnswerLanguage;
import com.jitrace.app.web.rest.Answers;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers a movement; a refusal names the request's codes that it is about. */
@Dependent
class MovementAnswers {
    private final NamingRefusedCodes naming;

    @Inject
    MovementAnswers(NamingRefusedCodes naming) {
        this.naming = naming;
    }

    Response of(Recorded outcome, Optional<List<String>> codes, AnswerLanguage language) {
        return Answers.recorded(
                outcome,
                language.chosen(),
                outcome instanceof Recorded.NotRecorded refused && codes.isPresent()
                        ? naming.among(new Selection.Codes(codes.get()), refused.refusals())
                        : Map.of());
    }
}
