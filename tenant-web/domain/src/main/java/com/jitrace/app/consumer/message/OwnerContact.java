package com.jitrace.app.consumer.message;

import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.ItemReference;

/**
 * Where the owner of an item wants to be told.
 *
 * @param recipient a hash that the contacts of one person with one address share
 * @param token opens the page on which a mail address is confirmed or erased
 */
record OwnerContact(
        long id,
        ItemReference item,
        String code,
        Medium medium,
        String address,
        String recipient,
        String token,
        Language language,
        boolean confirmed,
        boolean news) {
    enum Medium {
        PUSH,
        MAIL
    }

    /** The batch leads to the brand's database. */
    String mailPage() {
        return appPath("mail/" + item.batch() + token);
    }

    String appPath(String screen) {
        return "/m/?lang=" + language.tag() + "#" + screen;
    }
}
