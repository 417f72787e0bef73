package com.jitrace.app.web.rest.description;

import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.operation.RestOperation;
import java.util.List;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.Operation;

/** The problem answers, and which operations can give them. */
final class ProblemResponses {
    private record Kind(int status, String name, String description, Predicate<RestOperation> possible) {}

    private static final List<Kind> KINDS = List.of(
            new Kind(400, "BadRequest", "The request cannot be read; the detail names the field", operation -> true),
            new Kind(401, "NotSignedIn", "The key is missing or not accepted", ProblemResponses::needsSignIn),
            new Kind(403, "NotAllowed", "The role or the key's scope does not allow it", ProblemResponses::needsSignIn),
            new Kind(
                    404,
                    "NotFound",
                    "It is not there, or not yours",
                    operation -> changes(operation) || operation.method().getParameterCount() > 0),
            new Kind(
                    409,
                    "Conflict",
                    "It does not fit the present state, or the Idempotency-Key is in use",
                    ProblemResponses::changes),
            new Kind(413, "TooLarge", "The body is too large", ProblemResponses::changes),
            new Kind(415, "WrongType", "The body has the wrong type", ProblemResponses::changes),
            new Kind(422, "Refused", "Nothing was done; errors lists the faults", ProblemResponses::changes),
            new Kind(
                    429,
                    "TooMany",
                    "Too many tries from your subnet; see Retry-After",
                    operation -> !needsSignIn(operation)),
            new Kind(503, "Unavailable", "Try again after Retry-After", operation -> true));
    private static final String OTHER = "OtherProblem";

    private ProblemResponses() {}

    static void define(Components components) {
        KINDS.forEach(kind -> define(components, kind.name(), kind.description()));
        define(components, OTHER, "Another problem; its code tells which");
    }

    private static void define(Components components, String name, String description) {
        components.addResponse(
                name,
                OASFactory.createAPIResponse()
                        .description(description)
                        .content(OASFactory.createContent()
                                .addMediaType(
                                        Problem.MEDIA_TYPE,
                                        OASFactory.createMediaType()
                                                .schema(OASFactory.createSchema()
                                                        .ref("Problem")))));
    }

    static void addTo(Operation described, RestOperation operation) {
        KINDS.stream()
                .filter(kind -> kind.possible().test(operation))
                .forEach(kind -> described
                        .getResponses()
                        .addAPIResponse(
                                String.valueOf(kind.status()),
                                OASFactory.createAPIResponse().ref(kind.name())));
        described.getResponses().setDefaultValue(OASFactory.createAPIResponse().ref(OTHER));
    }

    private static boolean needsSignIn(RestOperation operation) {
        return !operation.roles().isEmpty();
    }

    private static boolean changes(RestOperation operation) {
        return !operation.verb().equals("GET");
    }
}
