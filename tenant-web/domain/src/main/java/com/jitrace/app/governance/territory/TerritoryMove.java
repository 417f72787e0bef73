package com.jitrace.app.governance.territory;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The move of those of a partner's authorisations that differ only in their places.
 *
 * @param from when the new territory begins, milliseconds since 1970
 */
record TerritoryMove(List<CertifiedAuthorisation> authorisations, Set<String> areas, long from) {
    private record Terms(List<String> acts, List<String> products, long until, String parent) {
        static Terms of(CertifiedAuthorisation one) {
            return new Terms(one.acts(), one.products(), one.until(), one.parent());
        }
    }

    /**
     * The moves of all authorisations to receive or sell; of all others, if the partner has none of those. Empty if none lasts until then.
     *
     * @param from an earlier time than the beginning of the present territory means that beginning
     */
    static List<TerritoryMove> of(PartnerTerritory territory, Set<String> areas, long from, long now) {
        List<TerritoryPeriod> lasting = territory.periods().stream()
                .filter(period -> period.lasts(Math.max(from, now)))
                .toList();
        boolean trades = lasting.stream().anyMatch(TerritoryMove::isOfTrade);
        return lasting.stream()
                .filter(period -> !trades || isOfTrade(period))
                .collect(Collectors.groupingBy(
                        period -> Terms.of(period.authorisation()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(alike -> new TerritoryMove(
                        alike.stream()
                                .map(TerritoryPeriod::authorisation)
                                .distinct()
                                .toList(),
                        areas,
                        Math.max(
                                from,
                                alike.stream()
                                        .mapToLong(TerritoryPeriod::from)
                                        .min()
                                        .orElseThrow())))
                .toList();
    }

    private static boolean isOfTrade(TerritoryPeriod period) {
        List<String> acts = period.authorisation().acts();
        return acts.contains(AuthorisableAct.SELL.written()) || acts.contains(AuthorisableAct.RECEIVE.written());
    }

    /** Whether a distributor gave them. Such a partner keeps its authorisation, so that it still ends with its distributor's. */
    boolean isBelowDistributor() {
        return !authorisations.getFirst().parent().isEmpty();
    }

    /** One that can stay for the new territory. */
    Optional<CertifiedAuthorisation> kept() {
        List<String> regions = TerritoryInput.regionsOf(areas);
        return authorisations.stream()
                .filter(one -> one.from() <= from)
                .filter(one -> isBelowDistributor()
                        ? new TerritoryInput(areas, List.of()).liesIn(one.regions())
                        : Set.copyOf(one.regions()).equals(Set.copyOf(regions)))
                .findFirst();
    }

    /** The same terms for the new regions. */
    AuthoriseStatement newAuthorisation(String id) {
        return newAuthorisation(id, authorisations.getFirst().until());
    }

    AuthoriseStatement newAuthorisation(String id, long until) {
        CertifiedAuthorisation old = authorisations.getFirst();
        List<String> regions = TerritoryInput.regionsOf(areas);
        return new AuthoriseStatement(
                id,
                old.toParty().value(),
                old.products(),
                old.acts().contains(AuthorisableAct.AUTHORISE.written()) ? AreaHierarchy.withParts(regions) : regions,
                old.acts().stream()
                        .map(act -> AuthorisableAct.valueOf(act.toUpperCase(Locale.ROOT)))
                        .toList(),
                from,
                until,
                Optional.empty());
    }

    /** @param pending earlier rows of the partner whose authorisations are not on the chain yet; this move replaces those moves too */
    TerritoryDecision row(String authorisation, List<TerritoryDecision> pending) {
        Set<String> own =
                authorisations.stream().map(CertifiedAuthorisation::id).collect(Collectors.toSet());
        Set<String> replaced = new HashSet<>(own);
        pending.stream()
                .filter(row -> row.replaces().stream().anyMatch(own::contains))
                .forEach(row -> replaced.add(row.authorisation()));
        replaced.remove(authorisation);
        return new TerritoryDecision(authorisations.getFirst().toParty(), authorisation, areas, from, replaced);
    }
}
