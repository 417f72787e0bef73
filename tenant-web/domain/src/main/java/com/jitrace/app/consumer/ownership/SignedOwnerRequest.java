package com.jitrace.app.consumer.ownership;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ItemReference;
import java.time.Duration;

/**
 * A request that the owner's key signed and that never becomes an entry (docs/spec/owners.md).
 *
 * @param subject what it is about; its meaning depends on the act
 * @param notAfter milliseconds since 1970, UTC
 * @param sig base64
 */
public record SignedOwnerRequest(String subject, long notAfter, String sig) {
    /** How long a request is valid that makes nothing with an end of its own. */
    public static final Duration VALID_MAX = Duration.ofMinutes(10);

    private static final String TAG = "jitrace/v1/show\n";

    /** The signed text. It names the entry that made the owner, so it does not count again when an item comes back to a key. */
    public String signed(String act, String chain, ItemReference item, String since) {
        return TAG
                + CanonicalJson.EMPTY
                        .with("act", act)
                        .with("chain", chain)
                        .with("for", subject)
                        .with("item", item.toString())
                        .with("notAfter", notAfter)
                        .with("since", since);
    }
}
