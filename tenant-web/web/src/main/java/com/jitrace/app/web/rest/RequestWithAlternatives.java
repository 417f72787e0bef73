package com.jitrace.app.web.rest;

import java.util.Set;

/** A request body in which one field makes others pointless, as "codes" does with "batch". */
public interface RequestWithAlternatives {
    /** A request is refused if one of these is sent and not used, because it would then concern other goods than its sender meant. */
    Set<String> NAMING_GOODS = Set.of("code", "codes", "unit", "batch", "first", "last", "lot", "product");

    /** The fields that are not used when these were sent; the answer names those that were sent in {@code "ignored"}. */
    Set<String> unused(Set<String> sent);
}
