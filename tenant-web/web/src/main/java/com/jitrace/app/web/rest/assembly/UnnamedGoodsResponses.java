package com.jitrace.app.web.rest.assembly;

import com.jitrace.app.supply.trace.LotChoice;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.ws.rs.WebApplicationException;
import java.util.List;

/** The answer to a text that names no goods to trace. */
public final class UnnamedGoodsResponses {

    private UnnamedGoodsResponses() {}

    /** 422 with the choices if the text fits several lots, and otherwise 404. */
    public static WebApplicationException of(List<LotChoice> choices) {
        return of("of", choices);
    }

    /** The same for the request's field with this name. */
    public static WebApplicationException of(String field, List<LotChoice> choices) {
        return choices.isEmpty()
                ? RequestValidation.notFound()
                : new WebApplicationException(RestResponses.refused(
                        "SEVERAL_LOTS",
                        "The number fits several lots",
                        List.of(RestResponses.Fault.of(
                                field, "trace.several-lots", LotChoice.listed(choices, Texts.in(Language.ENGLISH))))));
    }
}
