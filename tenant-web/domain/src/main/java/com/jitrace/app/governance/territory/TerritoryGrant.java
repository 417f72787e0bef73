package com.jitrace.app.governance.territory;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.chain.entry.AuthoriseStatement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** A new authorisation with its territory, which may name cities and counties in its regions. */
public record TerritoryGrant(AuthoriseStatement authorisation, Set<String> areas) {
    /** An authorisation can be renewed from so long before its end. */
    public static final Duration RENEWED_BEFORE_END = Duration.ofDays(30);

    /**
     * Continues the authorisations that the brand gave last, if they end soon or have run out. None after a revocation.
     *
     * @param areas empty for those that it has
     * @param length from now; it must gain more than a day
     */
    public static List<TerritoryGrant> renewals(
            PartnerTerritory territory, Set<String> areas, Duration length, long now, Supplier<String> newId) {
        List<TerritoryPeriod> present = territory.periods().stream()
                .filter(period -> !period.replaced())
                .toList();
        long end = present.stream()
                .mapToLong(period -> period.authorisation().until())
                .max()
                .orElse(Long.MAX_VALUE);
        long until = now + length.toMillis();
        if (end
                > Math.min(
                        now + RENEWED_BEFORE_END.toMillis(),
                        until - Duration.ofDays(1).toMillis())) {
            return List.of();
        }
        return present.stream()
                .filter(period -> period.authorisation().until() == end)
                .filter(period -> !period.authorisation().revoked()
                        && period.authorisation().parent().isEmpty())
                .map(period -> new TerritoryMove(
                        List.of(period.authorisation()), areas.isEmpty() ? period.areas() : areas, now))
                .map(move -> new TerritoryGrant(move.newAuthorisation(newId.get(), until), move.areas()))
                .toList();
    }

    TerritoryDecision row() {
        return new TerritoryDecision(
                new PartyId(authorisation.to()), authorisation.auth(), areas, authorisation.from(), Set.of());
    }
}
