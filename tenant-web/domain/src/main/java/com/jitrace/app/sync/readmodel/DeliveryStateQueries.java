package com.jitrace.app.sync.readmodel;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Says which goods count as delivered. A partner is silent until it first records goods, or while its brand says so. Shipments to it are never late,
 * and count as delivered once they are due.
 */
@Dependent
public class DeliveryStateQueries {
    /** The one table that {@linkplain #prepared prepared} conditions read. */
    public static final String CONFIRMATIONS = "delivery_confirmation";

    private static final Sql SILENT = Sql.of(
            "SELECT p.party_id FROM partner p WHERE (p.silent OR NOT ?)", StockQueries.hasHeldGoods("p.party_id"));

    private static final Sql CONFIRMED = Sql.of("SELECT DISTINCT addressee FROM delivery_confirmation");

    /** A page asks for the silent partners again for each of its lists and figures. */
    private static final QueryCache.Query<List<String>> SILENT_ADDRESSEES =
            new QueryCache.Query<>(ids -> 80 * ids.size(), "partner", "rm_holding", "rm_shipment");

    private record Territory(PartyId toParty, String regions) {}

    /**
     * Conditions on the sums of goods.
     *
     * @param table the name of the sums in the caller's query
     * @param now milliseconds since 1970
     * @param silent the ids of the silent partners, for {@code IN (?)}
     * @param confirmed the ids of the receivers whose deliveries the brand has confirmed
     */
    public record Conditions(String table, long now, Sql silent, Sql confirmed) {
        /** A confirmation ends when more items join its row, because it says nothing about those. */
        public Sql isDelivered() {
            return Sql.of("""
                (@.addressee <> '' AND (@.due <= ? AND @.addressee IN (?) OR @.addressee IN (?) AND EXISTS (SELECT 1 FROM delivery_confirmation c
                  WHERE c.addressee = @.addressee AND c.ref = @.ref AND c.custodian = @.custodian AND c.place = @.place
                  AND c.items >= @.items AND c.confirmed_at >= @.since)))""".replace("@", table), now, silent, confirmed);
        }

        public Sql isOnTheWay() {
            return Sql.of("(" + table + ".addressee <> '' AND NOT ?)", isDelivered());
        }

        public Sql isLate() {
            return Sql.of("(" + table + ".due BETWEEN 1 AND ? AND NOT ?)", now, isDelivered());
        }
    }

    private final StockQueries stockQueries;
    private final Session session;
    private final QueryCache cache;

    @Inject
    DeliveryStateQueries(StockQueries stockQueries, Session session, QueryCache cache) {
        this.stockQueries = stockQueries;
        this.cache = cache;
        this.session = session;
    }

    /** Returns conditions that look the partners up in the caller's query. It reads nothing itself. */
    public static Conditions conditions(String table, long now) {
        return new Conditions(table, now, SILENT, CONFIRMED);
    }

    /** Reads the partners beforehand, which is faster for a query over all goods. The conditions stay equal until more goods are due. */
    public Conditions prepared(String table, long now) {
        List<String> silent = cache.get(
                SILENT_ADDRESSEES,
                List.of(),
                () -> Sql.of("? AND p.party_id IN (?)", SILENT, StockQueries.addressees())
                        .texts(session));
        return new Conditions(table, stockQueries.lastDue(now), listed(silent), listed(CONFIRMED.texts(session)));
    }

    /** Returns those of these parties that are silent, without reading all partners, of which a brand may have thousands. */
    public Set<PartyId> silentAmong(Collection<PartyId> parties) {
        return Set.copyOf(Sql.of("? AND p.party_id IN (?)", SILENT, parties).ids(session, PartyId::new));
    }

    /** The only region or country of each partner's territory; "" if it has several countries. */
    public Map<PartyId, String> destinations() {
        return destinations(StockQueries.territories());
    }

    /** An empty list would become NULL, and so would its negation. */
    private static Sql listed(List<String> ids) {
        return Sql.of("?", ids.isEmpty() ? List.of("") : ids);
    }

    /** Where the goods count: delivered ones in their receiver's only region or country, or nowhere if it has several countries. */
    public Sql place(Conditions conditions) {
        String table = conditions.table();

        Map<String, List<PartyId>> receivers = destinations(
                        Sql.of("? WHERE to_party IN (?)", StockQueries.territories(), StockQueries.addressees()))
                .entrySet()
                .stream()
                .filter(partner -> !partner.getValue().isEmpty())
                .sorted(Map.Entry.comparingByKey())
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue, TreeMap::new, Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
        List<Sql> destinations = new ArrayList<>(List.of(Sql.of("WHEN FALSE THEN ''")));
        receivers.forEach((place, parties) ->
                destinations.add(Sql.of("WHEN " + table + ".addressee IN (?) THEN ?", parties, place)));
        return Sql.of(
                "IF(?, CONVERT(CASE ? ELSE '' END USING ascii), " + table + ".place)",
                conditions.isDelivered(),
                Sql.joined(" ", destinations));
    }

    private Map<PartyId, String> destinations(Sql territories) {
        return territories.list(session, Territory.class).stream()
                .collect(Collectors.groupingBy(
                        Territory::toParty,
                        Collectors.flatMapping(
                                one -> Stream.of(one.regions().split(" ")),
                                Collectors.collectingAndThen(Collectors.toList(), DeliveryStateQueries::destination))));
    }

    private static String destination(List<String> areas) {
        return Stream.of(areas.getFirst(), AreaHierarchy.country(areas.getFirst()))
                .filter(outer ->
                        !outer.equals("*") && areas.stream().allMatch(inner -> AreaHierarchy.contains(outer, inner)))
                .findFirst()
                .orElse("");
    }
}
