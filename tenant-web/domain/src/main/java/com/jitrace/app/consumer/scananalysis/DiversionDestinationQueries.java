package com.jitrace.app.consumer.scananalysis;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/**
 * Reads to which destinations of their own country partners' goods went, in the caller's transaction on the brand's database. A destination is a city
 * in the partner's region, another county of its city, or another region as a whole. Guessed places have none.
 */
@Dependent
public class DiversionDestinationQueries {

    private static final String DESTINATION = "IF(place = origin AND division <> '', division, place)";
    private static final String NAMED = "concern IN ('NONE', 'OUTSIDE') AND NOT guessed";
    private static final String OUTSIDE_AT_HOME = "concern = 'OUTSIDE' AND NOT guessed AND NOT abroad";

    public record Route(PartyId holder, String destination) {}

    /** The columns of a sighting that decide its destination. */
    public record Place(String place, String origin, String division, boolean guessed, boolean abroad) {}

    /** The days in which a partner's lots are added up, counted since 1970 in UTC. */
    public record Period(long firstDay, long lastDay) {}

    private final CheckSightingRepository checkSightingRepository;
    private final Session session;

    @Inject
    DiversionDestinationQueries(CheckSightingRepository checkSightingRepository, Session session) {
        this.checkSightingRepository = checkSightingRepository;
        this.session = session;
    }

    /** Returns the places of the partner's sightings that count for the route's destination. */
    public List<Place> placesOn(Route route) {
        return Sql.of(
                        "SELECT DISTINCT place, origin, division, guessed, abroad FROM item_sighting WHERE holder = ? AND ?",
                        route.holder(),
                        in(List.of(route.destination())))
                .list(session, Place.class);
    }

    public CheckSightingRepository withoutDestinations(CheckSightingRepository some, List<String> destinations) {
        return some.and("NOT (?)", in(destinations));
    }

    private static Sql in(Collection<String> destinations) {
        return Sql.of(OUTSIDE_AT_HOME + " AND " + DESTINATION + " IN (?)", destinations);
    }

    public Optional<Route> routeOf(SuspiciousCheckEvent sighted) {
        return checkSightingRepository.ofEvent(sighted).and(OUTSIDE_AT_HOME).mostFrequent(DESTINATION, 1).stream()
                .findFirst()
                .map(destination -> new Route(new PartyId(sighted.holder()), destination));
    }

    /** Returns the routes that so many items took in the period. */
    public List<Route> routes(int itemsMin, Period period) {
        return routes(inPeriod(period), "", itemsMin);
    }

    /** Returns the routes that so many items of one lot took in the period. */
    public List<Route> routesOfLots(int itemsMin, Period period) {
        return routes(inPeriod(period), ", " + CheckSightingRepository.LOT, itemsMin);
    }

    private List<Route> routes(Sql condition, String furtherGroups, int itemsMin) {
        return Sql.of(
                        "SELECT DISTINCT holder, " + DESTINATION + " AS destination FROM item_sighting WHERE "
                                + OUTSIDE_AT_HOME + " AND ? GROUP BY holder, destination" + furtherGroups
                                + " HAVING COUNT(*) >= ?",
                        condition,
                        itemsMin)
                .list(session, Route.class);
    }

    /** The lots of which so many items took the route, at any time. */
    public List<CheckSightingRepository.PartnerLot> lots(Route route, int itemsMin) {
        return Sql.of(
                        "SELECT holder, product_id, lot, MAX(IF(lot = '', ref, '')) AS ref FROM item_sighting WHERE holder = ? AND ?"
                                + " GROUP BY holder, " + CheckSightingRepository.LOT + " HAVING COUNT(*) >= ?",
                        route.holder(),
                        in(List.of(route.destination())),
                        itemsMin)
                .list(session, CheckSightingRepository.PartnerLot.class);
    }

    /** The partner's unsold items that were checked with a place in the period. */
    public CheckSightingRepository ofPartner(PartyId party, Period period) {
        return checkSightingRepository.where(Sql.of("holder = ? AND ? AND " + NAMED, party, inPeriod(period)));
    }

    /** The lot's unsold items that were checked with a place at any time. */
    public CheckSightingRepository ofLot(CheckSightingRepository.PartnerLot lot) {
        return checkSightingRepository.ofLot(lot).and(NAMED);
    }

    public CheckSightingRepository onRoute(CheckSightingRepository some, Route route) {
        return some.and("?", in(List.of(route.destination())));
    }

    /** The sightings that could have been seen on the route. For a county, a consumer who chose none is neither inside nor outside. */
    public CheckSightingRepository comparableWith(CheckSightingRepository some, Route route) {
        return AdministrativeDivisions.isCounty(route.destination()) ? some.and("NOT county_unknown") : some;
    }

    public CheckSightingRepository withoutNeighbours(CheckSightingRepository some) {
        return some.and("NOT neighbour");
    }

    public int locatedItems(CheckSightingRepository some) {
        return some.and("located").items();
    }

    /** The share of the destination among the goods of a region's other partners. For a city, those are the partners of its other cities. */
    public DestinationCheckShare ofOthers(String region, Route route, Period period) {
        Sql others = Sql.of("origin = ? AND ? AND holder <> ? AND " + NAMED, region, inPeriod(period), route.holder())
                .andIf(
                        AdministrativeDivisions.known(route.destination()),
                        "origin_division NOT IN ('', ?)",
                        route.destination());
        return Sql.of(
                        "SELECT COALESCE(SUM(concern = 'OUTSIDE' AND " + DESTINATION
                                + " = ?), 0) AS items, COUNT(*) AS checked"
                                + " FROM item_sighting FORCE INDEX (item_sighting_origin) WHERE ?",
                        route.destination(),
                        others)
                .list(session, DestinationCheckShare.class)
                .getFirst();
    }

    private static Sql inPeriod(Period period) {
        return Sql.of("epoch_day BETWEEN ? AND ?", period.firstDay(), period.lastDay());
    }
}
