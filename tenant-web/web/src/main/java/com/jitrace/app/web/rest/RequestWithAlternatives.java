package com.jitrace.app.web.rest;

import java.util.Set;

/** A request body in which one field makes others pointless, as "codes" does with "batch". */
public interface RequestWithAlternatives {
    /** The fields that are not used when these were sent; the answer names those that were sent in {@code "ignored"}. */
    Set<String> unused(Set<String> sent);
}
