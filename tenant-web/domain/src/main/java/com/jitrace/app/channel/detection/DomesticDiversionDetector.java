package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.scananalysis.AlertThresholds;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.consumer.scananalysis.DestinationCheckShare;
import com.jitrace.app.consumer.scananalysis.DiversionDestinationQueries;
import com.jitrace.app.consumer.scananalysis.DiversionDestinationQueries.Route;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.identifier.BatchRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges whether a partner diverts goods to one city or region of its own country. docs/protect/alerts.md explains the rule. */
record DomesticDiversionDetector(
        DiversionDestinationQueries queries, DiversionDestinationQueries.Period period, AlertThresholds thresholds) {

    /**
     * Goods whose share in the destination stands out.
     *
     * @param there their sightings in it
     * @param usual the share that an honest partner would have, from 0 to 1
     * @param reason the id of the reason that states the share
     */
    private record Evidence(CheckSightingRepository there, DestinationCheckShare share, double usual, String reason) {

        /** The share if only so many of the items count. */
        DestinationCheckShare countingOnly(int items) {
            return new DestinationCheckShare(items, share.checked() - share.items() + items);
        }

        /** The share by some of the sightings, in which each source and each case counts once. */
        DestinationCheckShare backedBy(CheckSightingRepository some) {
            return countingOnly(some.voices()).asTrips(some.trips());
        }
    }

    /** The partner's lots are added up, because few items of each are checked. A single lot counts too, because the others could hide it. */
    Optional<AlertFinding> judge(Route route) {
        CheckSightingRepository all = queries.ofPartner(route.holder(), period);
        Stream<Optional<Evidence>> ofLots = queries.lots(route, DestinationCheckShare.itemsMin(thresholds)).stream()
                .map(lot -> evidence(queries.ofLot(lot), route, "destination-share-of-lot"));
        return Stream.concat(Stream.of(evidence(all, route, "destination-share")), ofLots)
                .flatMap(Optional::stream)
                .map(evidence -> finding(route, evidence, queries.onRoute(all, route)))
                .max(Comparator.comparing(AlertFinding::strength).thenComparing(AlertFinding::isCorroborated));
    }

    private Optional<Evidence> evidence(CheckSightingRepository goods, Route route, String reason) {
        CheckSightingRepository there = queries.onRoute(goods, route);
        return Optional.of(there.items())
                .filter(items -> items >= DestinationCheckShare.itemsMin(thresholds))
                .map(items -> new DestinationCheckShare(
                        items, queries.comparableWith(goods, route).items()))
                .filter(share -> share.isNoticeable(thresholds))
                .map(share -> new Evidence(there, share, usual(there.origin().orElse(""), route), reason))
                .filter(evidence -> standsOut(evidence.share().asTrips(there.trips()), evidence.usual()));
    }

    private boolean standsOut(DestinationCheckShare share, double usual) {
        return share.isNoticeable(thresholds) && share.standsOutFrom(usual);
    }

    private double usual(String region, Route route) {
        if (AdministrativeDivisions.isCounty(route.destination())) {
            return DestinationCheckShare.USUAL_IN_NEXT_COUNTY;
        }
        DestinationCheckShare others = queries.ofOthers(region, route, period);
        return AdministrativeDivisions.capital(region).equals(Optional.of(route.destination()))
                ? others.asUsualInCapital()
                : others.asUsual();
    }

    /** @param recent all of the partner's items in the destination, which the alert shows unless an old lot has more */
    private AlertFinding finding(Route route, Evidence evidence, CheckSightingRepository recent) {
        CheckSightingRepository shown = recent.items() >= evidence.share().items() ? recent : evidence.there();
        CheckSightingRepository.Sum sum = shown.sum();
        AlertFinding finding = new AlertFinding(
                AlertKind.DIVERSION,
                AlertFinding.subjectOfRoute(route.holder(), route.destination()),
                strength(evidence),
                route.holder(),
                sum.lots() == 1
                        ? goods(shown.lots().getFirst())
                        : new AlertFinding.Goods(sum.productId(), "", BatchRef.NONE, -1),
                SightingFindingFactory.extent(shown),
                reasons(evidence, shown, sum));
        return standsOut(evidence.backedBy(evidence.there()), evidence.usual()) ? finding : finding.uncorroborated();
    }

    /** More than a weak alert needs the whole share, by voices and without the positions next to the territory. */
    private AlertStrength strength(Evidence evidence) {
        CheckSightingRepository sure = queries.withoutNeighbours(evidence.there());
        DestinationCheckShare share = evidence.backedBy(sure);
        return share.reaches(thresholds) && share.standsOutFrom(evidence.usual())
                ? SightingFindingFactory.byTrips(sure)
                : AlertStrength.WEAK;
    }

    private static AlertFinding.Goods goods(CheckSightingRepository.PartnerLot lot) {
        return new AlertFinding.Goods(lot.productId(), lot.lot(), lot.ref(), -1);
    }

    private List<AlertFinding.Reason> reasons(
            Evidence evidence, CheckSightingRepository shown, CheckSightingRepository.Sum sum) {
        List<AlertFinding.Reason> reasons = new ArrayList<>(List.of(
                new AlertFinding.Reason(evidence.reason(), evidence.share().percent()),
                new AlertFinding.Reason("usual-share", Math.round(100 * evidence.usual()))));
        int trips = shown.trips();
        if (trips < sum.items()) {
            reasons.add(new AlertFinding.Reason("trips", trips));
        }
        int located = queries.locatedItems(shown);
        if (located > 0) {
            reasons.add(new AlertFinding.Reason("located", located));
        }
        int nextDoor = sum.items() - queries.withoutNeighbours(shown).items();
        if (nextDoor > 0) {
            reasons.add(new AlertFinding.Reason("next-city", nextDoor));
        }
        if (sum.lots() > 1) {
            reasons.add(new AlertFinding.Reason("lots", sum.lots()));
        }
        return reasons;
    }
}
