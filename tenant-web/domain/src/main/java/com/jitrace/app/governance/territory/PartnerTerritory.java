package com.jitrace.app.governance.territory;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One partner's earlier, present and future territories. A product's id may be "" for any product; times are milliseconds since 1970. */
public record PartnerTerritory(List<TerritoryPeriod> periods) {
    /** For so long after a move, a partner can record sales of old stock under its old authorisation. */
    public static final Duration OLD_STOCK = Duration.ofDays(90);

    public static final PartnerTerritory NONE = new PartnerTerritory(List.of());

    public PartnerTerritory {
        periods = List.copyOf(periods);
    }

    /**
     * A row counts only with its authorisation, so one that the chain refuses, or that waits for the brand's own key, changes nothing.
     *
     * @param rows the partner's, oldest first
     */
    public static PartnerTerritory of(List<CertifiedAuthorisation> authorisations, List<TerritoryDecision> rows) {
        List<TerritoryPeriod> periods = new ArrayList<>();
        authorisations.forEach(one -> periods.add(TerritoryPeriod.untilEndOf(one, one.regions(), one.from())));
        for (TerritoryDecision row : rows) {
            authorisations.stream()
                    .filter(one -> one.id().equals(row.authorisation()))
                    .map(one -> TerritoryPeriod.untilEndOf(one, row.areas(), row.from()))
                    .filter(next -> !next.isEmpty())
                    .forEach(next -> {
                        periods.replaceAll(earlier ->
                                row.ends(earlier.authorisation().id()) ? earlier.replacedAt(row.from()) : earlier);
                        periods.add(next);
                    });
        }
        periods.removeIf(TerritoryPeriod::isEmpty);
        return new PartnerTerritory(periods);
    }

    /** Where it may sell now; for a wholesaler or carrier that may not sell, where it may handle goods. An ended partner keeps what it had. */
    public Set<String> present(ProductId productId, long now) {
        Set<String> inForce = areas(productId, period -> period.isInForce(now));
        return inForce.isEmpty() ? areas(productId, period -> !period.replaced()) : inForce;
    }

    /** The same for an earlier time; empty if it had no territory then. */
    public Set<String> at(ProductId productId, long time) {
        return areas(productId, period -> period.includes(time));
    }

    /** The areas that one of its authorisations has now, or had last, or will have first; sorted. */
    public List<String> under(CertifiedAuthorisation authorisation, long now) {
        List<TerritoryPeriod> own = periods.stream()
                .filter(period -> period.authorisation().id().equals(authorisation.id()))
                .sorted(Comparator.comparingLong(TerritoryPeriod::from))
                .toList();
        return own.reversed().stream()
                .filter(period -> period.from() <= now)
                .findFirst()
                .or(() -> own.stream().findFirst())
                .map(period -> period.areas().stream().sorted().toList())
                .orElse(authorisation.regions());
    }

    /** Whether all of a place lies in a territory that it has had since then, for whatever act. */
    public boolean hasContainedSince(long time, String place) {
        return periods.stream()
                .filter(period -> period.until() >= time)
                .flatMap(period -> period.areas().stream())
                .anyMatch(area -> AreaHierarchy.contains(area, place));
    }

    /** The areas of all its authorisations in force, or else of those that begin later; sorted. */
    public List<String> lasting(long now) {
        boolean inForce = periods.stream().anyMatch(period -> period.isInForce(now));
        return areas(periods.stream().filter(period -> inForce ? period.isInForce(now) : period.lasts(now))).stream()
                .sorted()
                .toList();
    }

    /** Whether an authorisation is still needed for a territory or its old stock. */
    boolean needs(String authorisation, long now) {
        return periods.stream()
                .anyMatch(period -> period.authorisation().id().equals(authorisation)
                        && period.until() >= now - OLD_STOCK.toMillis());
    }

    private Set<String> areas(ProductId productId, Predicate<TerritoryPeriod> chosen) {
        List<TerritoryPeriod> own = periods.stream()
                .filter(chosen)
                .filter(period -> productId.isEmpty() || period.authorisation().covers(productId))
                .toList();
        Set<String> selling = areas(
                own.stream().filter(period -> period.authorisation().acts().contains("sell")));
        return selling.isEmpty() ? areas(own.stream()) : selling;
    }

    private static Set<String> areas(Stream<TerritoryPeriod> some) {
        return some.flatMap(period -> period.areas().stream()).collect(Collectors.toUnmodifiableSet());
    }
}
