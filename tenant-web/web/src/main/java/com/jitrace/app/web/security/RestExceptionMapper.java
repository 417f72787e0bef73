package com.jitrace.app.web.security;

import com.jitrace.app.organisation.account.CurrentUser;
import jakarta.inject.Inject;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** Answers every exception of a REST resource with problem+json. */
@Provider
public class RestExceptionMapper implements ExceptionMapper<Throwable> {
    private final CurrentUser currentUser;

    @Inject
    public RestExceptionMapper(CurrentUser currentUser) {
        this.currentUser = currentUser;
    }

    @Override
    public Response toResponse(Throwable thrown) {
        if (thrown instanceof WebApplicationException chosen) {
            Response response = chosen.getResponse();
            if (response.getStatus() < 400 || response.hasEntity()) {
                return response;
            }
            Response.ResponseBuilder answer = answer(Problem.of(response.getStatus()));
            response.getHeaders().forEach((name, values) -> values.forEach(value -> answer.header(name, value)));
            return answer.build();
        }
        HttpRefusal refusal =
                ExceptionResponses.explain(thrown, currentUser.who().isPresent());
        Response.ResponseBuilder answer = answer(refusal.problem());
        refusal.headers().forEach(answer::header);
        return answer.build();
    }

    /** The answer for a problem, for resources that refuse a request. */
    public static Response response(Problem problem) {
        return answer(problem).build();
    }

    private static Response.ResponseBuilder answer(Problem problem) {
        return Response.status(problem.status()).type(Problem.MEDIA_TYPE).entity(problem.toJson());
    }
}
