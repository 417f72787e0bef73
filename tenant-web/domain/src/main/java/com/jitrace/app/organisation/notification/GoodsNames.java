package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.tenancy.OrganisationId;

/** Names goods as people know them, because a batch reference means nothing to most. */
public interface GoodsNames {
    /**
     * Call it outside transactions.
     *
     * @param subject a batch like "N4W7J", some of its items like "N4W7J 96–100" or "N4W7J/95", or a lot's number
     * @return like "Jasmine tea (JP2701B)"; "" unless it names goods of one product of this brand
     */
    String of(OrganisationId brand, String subject);

    /** The same for a subject that is known to be a batch or some of its items, which spares the search among all lots. */
    String ofBatch(OrganisationId brand, String subject);

    /** The sentence with its goods in front. */
    static String before(String goods, String sentence) {
        return goods.isEmpty() ? sentence : goods + " · " + sentence;
    }
}
