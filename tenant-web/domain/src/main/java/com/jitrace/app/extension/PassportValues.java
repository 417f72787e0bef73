package com.jitrace.app.extension;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import java.util.Map;
import java.util.Optional;

/** Gives packs the public values of passports, which live in a package that uses this one. */
public interface PassportValues {
    /** The values that the items of a product have in common. */
    Map<String, String> common(String pack, ProductId productId, Optional<String> lotId);

    /** By index, for those items of first…last that have a passport of their own: its values, which replace the common ones of the same fields. */
    Map<Integer, Map<String, String>> individual(String pack, BatchRef ref, int first, int last);
}
