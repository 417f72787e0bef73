package com.jitrace.app.governance.territory;

import com.jitrace.app.identifier.PartyId;
import java.util.Set;

/**
 * A brand's decision on a partner's territory under one authorisation, whose products and last day apply.
 *
 * @param areas countries, regions and divisions, or only "*"
 * @param from milliseconds since 1970
 * @param replaces the other authorisations whose territories end at that time
 */
public record TerritoryDecision(
        PartyId party, String authorisation, Set<String> areas, long from, Set<String> replaces) {
    public TerritoryDecision {
        areas = Set.copyOf(areas);
        replaces = Set.copyOf(replaces);
    }

    /** Whether it ends an earlier territory under this authorisation. */
    boolean ends(String other) {
        return authorisation.equals(other) || replaces.contains(other);
    }
}
