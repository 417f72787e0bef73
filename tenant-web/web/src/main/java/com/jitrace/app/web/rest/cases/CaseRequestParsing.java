package com.jitrace.app.web.rest.cases;

import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.ws.rs.core.Response;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Reads what requests about cases have in common, and turns an outcome into its problem. */
public final class CaseRequestParsing {
    private CaseRequestParsing() {}

    /** The number of an alert in a path. */
    public static long id(String digits) {
        if (!digits.matches("[0-9]{1,18}")) {
            throw RequestValidation.notFound();
        }
        return Long.parseLong(digits);
    }

    public static <E extends Enum<E>> E constant(Class<E> type, String field, String name) {
        return Stream.of(type.getEnumConstants())
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> RequestValidation.wrongForm(field, "one of " + Arrays.toString(type.getEnumConstants())));
    }

    /** 204, 404, or 422 with the outcome's name as the fault's code. */
    static Response answer(CaseStepResult outcome) {
        if (outcome == CaseStepResult.NOT_FOUND) {
            throw RequestValidation.notFound();
        }
        return outcome == CaseStepResult.DONE
                ? Response.noContent().build()
                : RestResponses.refused(
                        outcome.name(),
                        "Nothing was stored",
                        List.of(new RestResponses.Fault("", outcome.name(), outcome.in(Texts.in(Language.ENGLISH)))));
    }
}
