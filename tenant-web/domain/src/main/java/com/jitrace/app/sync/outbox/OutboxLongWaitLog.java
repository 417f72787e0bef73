package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.logging.Logger;

/** Names in the log what an organisation's records wait for, once that takes long. It repeats this at most twice a minute for each. */
final class OutboxLongWaitLog {
    private static final Logger LOG = Logger.getLogger(OutboxLongWaitLog.class.getName());
    private static final long LONG_MILLIS = 5_000;
    private static final long REPEAT_MILLIS = 30_000;

    private final Map<OrganisationId, Long> loggedAt = new ConcurrentHashMap<>();

    /** @param cause completes the words "waits for" */
    void note(OrganisationId organisation, long now, long since, Supplier<String> cause) {
        if (now - since >= LONG_MILLIS && now - loggedAt.getOrDefault(organisation, 0L) >= REPEAT_MILLIS) {
            loggedAt.put(organisation, now);
            LOG.info("a record of " + organisation + " is not final after " + (now - since) / 1_000
                    + " s; it waits for " + cause.get());
        }
    }
}
