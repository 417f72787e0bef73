package com.jitrace.app.governance.territory;

import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import java.util.Collection;
import java.util.Set;

/**
 * A time in which a partner has the same areas under one authorisation.
 *
 * @param from first moment, milliseconds since 1970
 * @param until last moment
 * @param replaced whether it ends because the territory was moved
 */
public record TerritoryPeriod(
        CertifiedAuthorisation authorisation, Set<String> areas, long from, long until, boolean replaced) {
    static TerritoryPeriod untilEndOf(CertifiedAuthorisation authorisation, Collection<String> areas, long from) {
        long until = authorisation.revoked()
                ? Math.min(authorisation.until(), authorisation.revokedAt() - 1)
                : authorisation.until();
        return new TerritoryPeriod(authorisation, Set.copyOf(areas), from, until, false);
    }

    TerritoryPeriod replacedAt(long time) {
        return time > until ? this : new TerritoryPeriod(authorisation, areas, from, time - 1, true);
    }

    boolean isEmpty() {
        return until < from;
    }

    boolean includes(long time) {
        return from <= time && time <= until;
    }

    /** Whether it is not over; it may begin later. */
    public boolean lasts(long now) {
        return !authorisation.revoked() && now <= until;
    }

    public boolean isInForce(long now) {
        return lasts(now) && from <= now;
    }
}
