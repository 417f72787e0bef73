package com.jitrace.app.organisation.tenancy;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.logging.Logger;

/** Keeps a running web node from the databases once a newer version has begun to migrate them. Requests are then answered as in an outage. */
@ApplicationScoped
public class NewerSchemaGuard {
    /** What the node says when it refuses to start or to go on. */
    public static final String SENTENCE = "The databases were upgraded by a newer version of JiTrace:"
            + " run that version on this node, or restore the backup from before the upgrade";

    private static final Logger LOG = Logger.getLogger(NewerSchemaGuard.class.getName());

    private volatile boolean outdated;

    public boolean isOutdated() {
        return outdated;
    }

    void setOutdated(boolean now) {
        if (now && !outdated) {
            LOG.severe(SENTENCE);
        }
        outdated = now;
    }

    void refuseIfOutdated() {
        if (outdated) {
            throw new NoConnectionException(SENTENCE).unchecked();
        }
    }
}
