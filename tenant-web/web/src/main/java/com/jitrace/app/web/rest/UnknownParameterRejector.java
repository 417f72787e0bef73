package com.jitrace.app.web.rest;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses a query parameter that the operation does not have, since the client would take a whole list for a filtered one, or a sale for a trial. */
@Provider
public class UnknownParameterRejector implements ContainerRequestFilter {
    /** Every operation takes it, because it chooses the language of an error. */
    private static final String LANGUAGE = "lang";

    private static final Map<Method, SortedSet<String>> OFFERED = new ConcurrentHashMap<>();

    @Context
    @SuppressWarnings("NullAway.Init")
    private ResourceInfo chosen;

    @Override
    public void filter(ContainerRequestContext request) {
        Method operation = chosen.getResourceMethod();
        for (String name : request.getUriInfo().getQueryParameters().keySet()) {
            SortedSet<String> offered = OFFERED.computeIfAbsent(operation, UnknownParameterRejector::offeredBy);
            if (!offered.contains(name)
                    && !operation.getDeclaringClass().isAnnotationPresent(OpenToUnknownFields.class)) {
                throw RequestValidation.refuse(
                        request.getMethod().equals("GET") ? "FILTER" : "FIELD_UNKNOWN",
                        "This operation has no parameter \"" + name + "\". It takes " + String.join(", ", offered)
                                + ".");
            }
        }
    }

    private static SortedSet<String> offeredBy(Method operation) {
        return Stream.concat(
                        Stream.of(LANGUAGE),
                        Stream.of(operation.getParameters())
                                .flatMap(parameter -> names(parameter, parameter.getType())))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> names(AnnotatedElement element, Class<?> type) {
        return element.isAnnotationPresent(BeanParam.class)
                ? Stream.of(type.getDeclaredFields()).flatMap(field -> names(field, field.getType()))
                : Stream.ofNullable(element.getAnnotation(QueryParam.class)).map(QueryParam::value);
    }
}
