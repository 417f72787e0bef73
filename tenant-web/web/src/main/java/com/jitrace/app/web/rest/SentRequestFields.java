package com.jitrace.app.web.rest;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Set;

/**
 * What binding a body to its record does not show.
 *
 * @param ignored the fields that are not used, in the order of the request
 * @param nulls the fields that were sent with the JSON value null
 */
public record SentRequestFields(List<String> ignored, Set<String> nulls) {
    static final String ATTRIBUTE = "jitrace.sent-fields";

    /** Those of a request whose body was bound to a record. */
    public static SentRequestFields of(HttpServletRequest request) {
        return (SentRequestFields) request.getAttribute(ATTRIBUTE);
    }
}
