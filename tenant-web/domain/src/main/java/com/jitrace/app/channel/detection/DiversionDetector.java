package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.scananalysis.AlertThresholds;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.consumer.scananalysis.CountryCheckShare;
import com.jitrace.app.consumer.scananalysis.DiversionDestinationQueries;
import com.jitrace.app.consumer.scananalysis.PartnerLotDiversionCounts;
import com.jitrace.app.consumer.scananalysis.SuspiciousCheckEvent;
import com.jitrace.app.governance.territory.TerritoryQueries;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Judges where a partner's goods are checked, in the caller's transaction on the brand's database. docs/protect/alerts.md explains the rules.
 * Times are milliseconds since 1970.
 */
@Dependent
class DiversionDetector {
    /** @param outside the sightings that show it */
    private record Signs(CheckSightingRepository outside, boolean weak, List<AlertFinding.Reason> reasons) {
        AlertStrength strength() {
            return weak ? AlertStrength.WEAK : SightingFindingFactory.byTrips(outside);
        }
    }

    private final AlertRepository alertRepository;
    private final AlertDetectionQueries alertDetectionQueries;
    private final DiversionDestinationQueries diversionDestinationQueries;
    private final TerritoryQueries territoryQueries;

    @Inject
    DiversionDetector(
            AlertRepository alertRepository,
            AlertDetectionQueries alertDetectionQueries,
            DiversionDestinationQueries diversionDestinationQueries,
            TerritoryQueries territoryQueries) {
        this.alertRepository = alertRepository;
        this.alertDetectionQueries = alertDetectionQueries;
        this.diversionDestinationQueries = diversionDestinationQueries;
        this.territoryQueries = territoryQueries;
    }

    /** Judges the destination of a check within the partner's country. */
    Optional<AlertFinding> ofDestination(SuspiciousCheckEvent sighted, AlertThresholds thresholds, long now) {
        return diversionDestinationQueries.routeOf(sighted).flatMap(route -> ofRoute(route, thresholds, now));
    }

    Optional<AlertFinding> ofRoute(DiversionDestinationQueries.Route route, AlertThresholds thresholds, long now) {
        return new DomesticDiversionDetector(diversionDestinationQueries, periodUntil(now), thresholds)
                .judge(route)
                .map(found -> withTerritory(found, now));
    }

    static DiversionDestinationQueries.Period periodUntil(long now) {
        Duration time = Duration.ofMillis(now);
        return new DiversionDestinationQueries.Period(
                time.minus(AlertFinding.PARTNER_PERIOD).toDays(), time.toDays());
    }

    /** A partner that diverts many lots gets one alert for them, but a lot keeps the alert that it has. */
    Optional<AlertFinding> afterCheckOf(CheckSightingRepository.PartnerLot lot, AlertThresholds thresholds, long now) {
        if (alertRepository
                .latest(AlertKind.DIVERSION, SightingFindingFactory.subject(lot))
                .isPresent()) {
            return ofLot(lot, thresholds, now);
        }
        Optional<AlertFinding> ofPartner = ofPartner(lot.holder(), thresholds, now);
        return ofPartner
                .filter(finding -> finding.strength() != AlertStrength.WEAK)
                .or(() -> ofLot(lot, thresholds, now))
                .or(() -> ofPartner);
    }

    /** What holds now about the subject of an earlier finding. */
    Optional<AlertFinding> again(AlertFinding earlier, AlertThresholds thresholds, long now) {
        if (earlier.destination().isPresent()) {
            return ofRoute(
                    new DiversionDestinationQueries.Route(
                            earlier.partner(), earlier.destination().get()),
                    thresholds,
                    now);
        }
        return earlier.isOfPartner()
                ? ofPartner(earlier.partner(), thresholds, now)
                : ofLot(lotOf(earlier), thresholds, now);
    }

    Optional<AlertFinding> ofLot(CheckSightingRepository.PartnerLot lot, AlertThresholds thresholds, long now) {
        CheckSightingRepository all =
                alertDetectionQueries.sightingsOf(lot).with(CheckConcern.NONE, CheckConcern.OUTSIDE);
        return judge(
                byShare(lot.holder(), all, CheckSightingRepository::shares, thresholds)
                        .or(() -> byCountry(lot, all, all::shareIn, thresholds, now)),
                () -> byShare(lot.holder(), all, CheckSightingRepository::sharesByVoices, thresholds)
                        .or(() -> byCountry(lot, all, all::shareByVoicesIn, thresholds, now)),
                signs -> findingOfLot(lot, signs),
                thresholds,
                now);
    }

    private static AlertFinding findingOfLot(CheckSightingRepository.PartnerLot lot, Signs signs) {
        return SightingFindingFactory.ofLot(
                AlertKind.DIVERSION,
                lot,
                signs.strength(),
                SightingFindingFactory.extent(signs.outside()),
                signs.reasons());
    }

    /** Each item counts towards an alert, because many phones can share a carrier's network. More than a weak one needs its rule to hold by voices too. */
    private Optional<AlertFinding> judge(
            Optional<Signs> byItems,
            Supplier<Optional<Signs>> byVoices,
            Function<Signs, AlertFinding> finding,
            AlertThresholds thresholds,
            long now) {
        return byItems.filter(signs -> signs.outside().trips() >= thresholds.divertedItems())
                .map(signs -> byVoices.get()
                        .filter(backed -> !backed.outside().areOfOneSource())
                        .map(finding)
                        .map(found -> withTerritory(found, now))
                        .orElseGet(() -> finding.apply(signs).uncorroborated()));
    }

    private AlertFinding withTerritory(AlertFinding finding, long now) {
        return finding.withTerritory(
                territoryQueries.of(finding.partner()).present(finding.goods().productId(), now));
    }

    /** Adds up the partner's lots that have no alert of their own. One diverted lot and a stray item of another are left to the rule for lots. */
    private Optional<AlertFinding> ofPartner(PartyId party, AlertThresholds thresholds, long now) {
        CheckSightingRepository all = withoutAlert(party, now);
        Predicate<Signs> ofSeveralLots = signs -> signs.outside().itemsOfFurtherLots() >= thresholds.divertedItems();
        return judge(
                byShare(party, all, CheckSightingRepository::shares, thresholds).filter(ofSeveralLots),
                () -> byShare(party, all, CheckSightingRepository::sharesByVoices, thresholds)
                        .filter(ofSeveralLots),
                signs -> findingOfPartner(AlertKind.DIVERSION, party, signs),
                thresholds,
                now);
    }

    Optional<AlertFinding> ofSales(PartyId party, AlertThresholds thresholds, long now) {
        CheckSightingRepository sold = recent(party, now).with(CheckConcern.SOLD);
        return judge(
                bySales(sold, sold.shareIn("")),
                () -> bySales(sold, sold.shareByVoicesIn("")),
                signs -> findingOfPartner(AlertKind.SALES_ABROAD, party, signs),
                thresholds,
                now);
    }

    private static Optional<Signs> bySales(CheckSightingRepository sold, CountryCheckShare abroad) {
        return Optional.of(abroad)
                .filter(CountryCheckShare::isMost)
                .map(share -> new Signs(
                        sold.abroad(), false, List.of(new AlertFinding.Reason("sales-abroad", share.percent()))));
    }

    private static AlertFinding findingOfPartner(AlertKind kind, PartyId party, Signs signs) {
        CheckSightingRepository.Sum sum = signs.outside().sum();
        return new AlertFinding(
                kind,
                party.value(),
                signs.strength(),
                party,
                new AlertFinding.Goods(sum.productId(), "", BatchRef.NONE, -1),
                SightingFindingFactory.extent(signs.outside()),
                Stream.concat(signs.reasons().stream(), Stream.of(new AlertFinding.Reason("lots", sum.lots())))
                        .toList());
    }

    private Optional<Signs> byShare(
            PartyId party,
            CheckSightingRepository all,
            Function<CheckSightingRepository, PartnerLotDiversionCounts> count,
            AlertThresholds thresholds) {
        PartnerLotDiversionCounts shares = count.apply(all);
        CheckSightingRepository outside = all.with(CheckConcern.OUTSIDE);
        List<AlertFinding.Reason> reasons = new ArrayList<>();
        boolean named = shares.isDiverted(thresholds);
        boolean abroad = shares.isDivertedAbroad(thresholds);
        if (named) {
            reasons.add(new AlertFinding.Reason("share-outside", 100L * shares.namedOutside() / shares.named()));
        }
        if (abroad) {
            reasons.add(
                    new AlertFinding.Reason("guessed-share-abroad", 100L * shares.guessedAbroad() / shares.guessed()));
        } else if (named && shares.guessedOutside() > 0) {
            reasons.add(new AlertFinding.Reason("guessed-too", shares.guessedOutside()));
        }
        if (named || abroad) {
            return Optional.of(new Signs(outside.namedOrAbroad(), false, reasons));
        }
        return Optional.of(all)
                .filter(some -> shares.isScattered(thresholds))
                .flatMap(some -> scattered(party, some, count, thresholds))
                .or(() -> byGuesses(outside, shares, thresholds));
    }

    /** Leaves out the destinations that have an alert of their own. */
    private Optional<Signs> scattered(
            PartyId party,
            CheckSightingRepository all,
            Function<CheckSightingRepository, PartnerLotDiversionCounts> count,
            AlertThresholds thresholds) {
        List<String> alerted = standing(party)
                .flatMap(finding -> finding.destination().stream())
                .toList();
        CheckSightingRepository rest =
                alerted.isEmpty() ? all : diversionDestinationQueries.withoutDestinations(all, alerted);
        return Optional.of(count.apply(rest))
                .filter(shares -> shares.isScattered(thresholds))
                .filter(shares -> rest.with(CheckConcern.OUTSIDE).named().trips()
                        >= PartnerLotDiversionCounts.SCATTERED_ITEMS_MIN)
                .map(shares -> new Signs(
                        rest.with(CheckConcern.OUTSIDE).named(),
                        true,
                        List.of(
                                new AlertFinding.Reason("share-outside", 100L * shares.namedOutside() / shares.named()),
                                new AlertFinding.Reason("scattered", ""))));
    }

    private Optional<Signs> byGuesses(
            CheckSightingRepository outside, PartnerLotDiversionCounts shares, AlertThresholds thresholds) {
        return shares.seemsDiverted(thresholds)
                ? Optional.of(new Signs(
                        outside.guessed(),
                        true,
                        List.of(new AlertFinding.Reason(
                                "guessed-share-outside", 100L * shares.guessedOutside() / shares.guessed()))))
                : Optional.empty();
    }

    private Optional<Signs> byCountry(
            CheckSightingRepository.PartnerLot lot,
            CheckSightingRepository all,
            Function<String, CountryCheckShare> shareIn,
            AlertThresholds thresholds,
            long now) {
        CheckSightingRepository outside = all.with(CheckConcern.OUTSIDE);
        return outside.topCountry(thresholds.divertedItems())
                .map(shareIn)
                .filter(share -> share.standsOutFrom(
                        withoutAlert(lot.holder(), now).withoutLot(lot).shareIn(share.country()), thresholds))
                .map(share -> new Signs(
                        outside.namedOrAbroad(),
                        false,
                        List.of(
                                new AlertFinding.Reason("one-country", share.country()),
                                new AlertFinding.Reason("one-country-share", share.percent()))));
    }

    private CheckSightingRepository withoutAlert(PartyId party, long now) {
        CheckSightingRepository rest = recent(party, now).with(CheckConcern.NONE, CheckConcern.OUTSIDE);
        for (AlertFinding finding : standing(party).toList()) {
            if (!finding.isOfPartner() && finding.destination().isEmpty()) {
                rest = rest.withoutLot(lotOf(finding));
            }
        }
        return rest;
    }

    /** The partner's diversions that are open or were decided by a person. */
    private Stream<AlertFinding> standing(PartyId party) {
        return alertRepository.ofPartner(AlertKind.DIVERSION, party).stream()
                .filter(alert -> !alert.decision().equals(Alert.ENDED))
                .map(Alert::finding);
    }

    private CheckSightingRepository recent(PartyId party, long now) {
        return alertDetectionQueries.sightingsSince(party, now - AlertFinding.PARTNER_PERIOD.toMillis());
    }

    private static CheckSightingRepository.PartnerLot lotOf(AlertFinding finding) {
        AlertFinding.Goods goods = finding.goods();
        return new CheckSightingRepository.PartnerLot(finding.partner(), goods.productId(), goods.lot(), goods.ref());
    }
}
