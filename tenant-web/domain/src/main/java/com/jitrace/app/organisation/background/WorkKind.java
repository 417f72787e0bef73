package com.jitrace.app.organisation.background;

import java.time.Duration;
import java.util.Locale;

/** The kinds of {@link BackgroundWork}. Each has threads of its own on every web node, so that one kind cannot hold up another. */
public enum WorkKind {
    /** The lease is longer than the longest transaction, because a subscriber may be in one. */
    EVENTS(4, 1, Duration.ofSeconds(150)),
    /** No lease is renewed during a transaction, so it is longer than the longest. */
    JOBS(3, 2, Duration.ofSeconds(150)),

    /** A lane beside {@link #JOBS} for those that end within seconds. They have the lease of all jobs. */
    SMALL_JOBS(3, 1, Duration.ZERO),
    /** The lease is longer than a look-up of the name and an attempt together. */
    WEBHOOKS(16, 2, Duration.ofMinutes(1)),
    /** A run holds a file in memory. The lease is longer than a run, whose steps are all bounded. */
    ROUTES(oneForEach(192, 4, 12), 1, Duration.ofMinutes(10)),
    OWNER_MESSAGES(3, 1, Duration.ofMinutes(3)),
    /** A document may take 100 MB. No lease is needed, because each change checks that no other node was faster. */
    EPCIS(oneForEach(384, 1, 3), 1, Duration.ZERO),
    /** No lease is needed, because each stage can be repeated. */
    SUPPLIES(2, 1, Duration.ZERO),
    CHORES(3, 1, Duration.ZERO),
    MAIL(1, 1, Duration.ofMinutes(10)),
    ACCOUNTS(1, 1, Duration.ZERO),
    /** Loads what scans need while the database fails. */
    WARNINGS(1, 1, Duration.ZERO),
    /** Tells the other web nodes that this one lives. */
    HEARTBEAT(1, 1, Duration.ZERO),
    /** Tells operators of validators that do not sign, and of dead web nodes. */
    VALIDATORS(1, 1, Duration.ZERO),
    /** Finds the organisations whose scheduled tasks are due. */
    SCHEDULE(1, 1, Duration.ZERO);

    private final int threads;
    private final int threadsOfOrganisationMax;
    private final Duration lease;

    WorkKind(int threads, int threadsOfOrganisationMax, Duration lease) {
        this.threads = threads;
        this.threadsOfOrganisationMax = threadsOfOrganisationMax;
        this.lease = lease;
    }

    private static int oneForEach(long heapMebibytes, int min, int max) {
        return Math.clamp(Runtime.getRuntime().maxMemory() / (heapMebibytes << 20), min, max);
    }

    public int threads() {
        return threads;
    }

    /** How long other web nodes leave a row alone that this one has taken. */
    public Duration lease() {
        return lease;
    }

    /** When a lease ends that is taken or renewed now; both in milliseconds since 1970. */
    public long leaseEnd(long now) {
        return now + lease.toMillis();
    }

    /** Its name in threads, metrics and the log. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    int threadsOfOrganisationMax() {
        return threadsOfOrganisationMax;
    }

    /** For all partners of one brand together. */
    int threadsOfPartnersMax() {
        return Math.max(threadsOfOrganisationMax, Math.ceilDiv(threads, 3));
    }

    /** For a brand with its partners. */
    int threadsOfBrandMax() {
        return Math.max(1, threads - 1);
    }

    /** Whether it is done for the whole installation every few seconds, without being woken. */
    boolean isPeriodic() {
        return this == MAIL
                || this == ACCOUNTS
                || this == WARNINGS
                || this == VALIDATORS
                || this == SCHEDULE
                || this == HEARTBEAT;
    }

    /** The pause between two turns of periodic work. */
    Duration period() {
        return Duration.ofSeconds(this == HEARTBEAT ? 1 : 3);
    }

    /** Whether an organisation gets a further turn beside one that is over its budget: a subscriber may hang in a partner's database. */
    boolean overtakesSlowTurns() {
        return this == EVENTS;
    }
}
