package com.jitrace.app.web.rest;

import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Refuses a filter that a list of goods does not have, since the client would take the whole list for the filtered one. */
@Provider
public class UnknownFilterRejector implements ContainerRequestFilter {
    private static final Pattern LISTS = Pattern.compile("/?(stock|goods|products|batches|submissions)/?");
    private static final List<String> FILTERS =
            List.of("since", "until", "batch", "state", "status", "product", "gtin");

    @Context
    @SuppressWarnings("NullAway.Init")
    private ResourceInfo chosen;

    @Override
    public void filter(ContainerRequestContext request) {
        if (request.getMethod().equals("GET")
                && LISTS.matcher(request.getUriInfo().getPath()).matches()) {
            for (String filter : FILTERS) {
                if (request.getUriInfo().getQueryParameters().containsKey(filter) && !isOffered(filter)) {
                    throw RequestValidation.refuse(
                            "FILTER",
                            "This list has no filter \"" + filter + "\". Leave it out and choose among the rows.");
                }
            }
        }
    }

    private boolean isOffered(String filter) {
        return Stream.of(chosen.getResourceMethod().getParameters())
                .flatMap(parameter -> Stream.ofNullable(parameter.getAnnotation(QueryParam.class)))
                .anyMatch(offered -> offered.value().equals(filter));
    }
}
