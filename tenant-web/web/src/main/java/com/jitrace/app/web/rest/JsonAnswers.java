package com.jitrace.app.web.rest;

import com.jitrace.app.json.JsonFactory;
import jakarta.annotation.Priority;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.util.List;

/** Writes the record, or list of records, that a resource returns as JSON, and names the request's unused fields in {@code "ignored"}. */
@Provider
@Priority(Priorities.USER) // before IdempotentCommit, which stores the text
public class JsonAnswers implements ContainerResponseFilter {
    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        Object entity = response.getEntity();
        if (entity instanceof JsonValue || !(entity instanceof Record || entity instanceof List)) {
            return;
        }
        String json = JsonBinding.JSONB.toJson(entity);
        if (entity instanceof Record
                && response.getStatusInfo().getFamily() == Response.Status.Family.SUCCESSFUL
                && request.getProperty(SentFields.ATTRIBUTE) instanceof SentFields sent
                && !sent.ignored().isEmpty()) {
            JsonObjectBuilder more = JsonFactory.object();
            JsonFactory.read(json).forEach(more::add);
            json = more.add("ignored", JsonFactory.array(sent.ignored()))
                    .build()
                    .toString();
        }
        response.setEntity(json);
    }
}
