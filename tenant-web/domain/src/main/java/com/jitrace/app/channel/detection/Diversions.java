package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.Alerts;
import com.jitrace.app.channel.alert.Strength;
import com.jitrace.app.consumer.scananalysis.Concern;
import com.jitrace.app.consumer.scananalysis.CountryShare;
import com.jitrace.app.consumer.scananalysis.LotSightings;
import com.jitrace.app.consumer.scananalysis.Sightings;
import com.jitrace.app.consumer.scananalysis.Thresholds;
import com.jitrace.app.organisation.tenancy.Sql;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Judges where a partner's goods are checked, in the caller's transaction on the brand's database. docs/protect/alerts.md explains the rules.
 *
 * @param now milliseconds since 1970
 */
record Diversions(Session session, Thresholds thresholds, long now) {
    /** @param outside the sightings that show it */
    private record Signs(Sightings outside, boolean weak, List<AlertFinding.Reason> reasons) {
        Strength strength() {
            return weak ? Strength.WEAK : SightingFindings.byVoices(outside);
        }
    }

    /** A partner that diverts many lots gets one alert for them, but a lot keeps the alert that it has. */
    Optional<AlertFinding> afterCheckOf(Sightings.PartnerLot lot) {
        if (new Alerts(session)
                .latest(AlertKind.DIVERSION, SightingFindings.subject(lot))
                .isPresent()) {
            return ofLot(lot);
        }
        Optional<AlertFinding> ofPartner = ofPartner(lot.holder());
        return ofPartner
                .filter(finding -> finding.strength() != Strength.WEAK)
                .or(() -> ofLot(lot))
                .or(() -> ofPartner);
    }

    /** What holds now about the subject of an earlier finding. */
    Optional<AlertFinding> again(AlertFinding earlier) {
        return earlier.isOfPartner() ? ofPartner(earlier.partner()) : ofLot(lotOf(earlier));
    }

    Optional<AlertFinding> ofLot(Sightings.PartnerLot lot) {
        Sightings all = new Sightings(session, lot.condition()).with(Concern.NONE, Concern.OUTSIDE);
        return judge(
                byShare(all, all.shares()).or(() -> byCountry(lot, all, all::shareIn)),
                () -> byShare(all, all.sharesByVoices()).or(() -> byCountry(lot, all, all::shareByVoicesIn)),
                signs -> ofLot(lot, signs));
    }

    private static AlertFinding ofLot(Sightings.PartnerLot lot, Signs signs) {
        Stream<AlertFinding.Reason> origin =
                signs.outside().origin().map(region -> new AlertFinding.Reason("last-recorded", region)).stream();
        return SightingFindings.ofLot(
                AlertKind.DIVERSION,
                lot,
                signs.strength(),
                SightingFindings.extent(signs.outside()),
                Stream.concat(signs.reasons().stream(), origin).toList());
    }

    /** Each item counts towards an alert, because many phones can share a carrier's network. More than a weak one needs its rule to hold by voices too. */
    private static Optional<AlertFinding> judge(
            Optional<Signs> byItems, Supplier<Optional<Signs>> byVoices, Function<Signs, AlertFinding> finding) {
        return byItems.map(signs -> byVoices.get()
                .filter(backed -> !backed.outside().areOfOneSource())
                .map(finding)
                .orElseGet(() -> finding.apply(signs).uncorroborated()));
    }

    /** Adds up the partner's lots that have no alert of their own. One diverted lot and a stray item of another are left to the rule for lots. */
    private Optional<AlertFinding> ofPartner(String party) {
        Sightings all = withoutAlert(party);
        Predicate<Signs> ofSeveralLots = signs -> signs.outside().itemsOfFurtherLots() >= thresholds.divertedItems();
        return judge(
                byShare(all, all.shares()).filter(ofSeveralLots),
                () -> byShare(all, all.sharesByVoices()).filter(ofSeveralLots),
                signs -> ofPartner(AlertKind.DIVERSION, party, signs));
    }

    Optional<AlertFinding> ofSales(String party) {
        Sightings sold = recent(party).with(Concern.SOLD);
        return judge(
                bySales(sold, sold.shareIn("")),
                () -> bySales(sold, sold.shareByVoicesIn("")),
                signs -> ofPartner(AlertKind.SALES_ABROAD, party, signs));
    }

    private static Optional<Signs> bySales(Sightings sold, CountryShare abroad) {
        return Optional.of(abroad)
                .filter(CountryShare::isMost)
                .map(share -> new Signs(
                        sold.and("abroad"), false, List.of(new AlertFinding.Reason("sales-abroad", share.percent()))));
    }

    private static AlertFinding ofPartner(AlertKind kind, String party, Signs signs) {
        Sightings.Sum sum = signs.outside().sum();
        return new AlertFinding(
                kind,
                party,
                signs.strength(),
                party,
                new AlertFinding.Goods(sum.productId(), "", "", -1),
                SightingFindings.extent(signs.outside()),
                Stream.concat(signs.reasons().stream(), Stream.of(new AlertFinding.Reason("lots", sum.lots())))
                        .toList());
    }

    private Optional<Signs> byShare(Sightings all, LotSightings shares) {
        Sightings outside = all.with(Concern.OUTSIDE);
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
            return Optional.of(new Signs(outside.and("NOT guessed OR abroad"), false, reasons));
        }
        return shares.seemsDiverted(thresholds)
                ? Optional.of(new Signs(
                        outside.and("guessed"),
                        true,
                        List.of(new AlertFinding.Reason(
                                "guessed-share-outside", 100L * shares.guessedOutside() / shares.guessed()))))
                : Optional.empty();
    }

    private Optional<Signs> byCountry(Sightings.PartnerLot lot, Sightings all, Function<String, CountryShare> shareIn) {
        Sightings outside = all.with(Concern.OUTSIDE);
        return outside.topCountry(thresholds.divertedItems())
                .map(shareIn)
                .filter(share -> share.standsOutFrom(
                        withoutAlert(lot.holder())
                                .and("NOT (?)", lot.condition())
                                .shareIn(share.country()),
                        thresholds))
                .map(share -> new Signs(
                        outside.and("NOT guessed OR abroad"),
                        false,
                        List.of(
                                new AlertFinding.Reason("one-country", share.country()),
                                new AlertFinding.Reason("one-country-share", share.percent()))));
    }

    private Sightings withoutAlert(String party) {
        Sightings rest = recent(party).with(Concern.NONE, Concern.OUTSIDE);
        for (Alert alert : new Alerts(session).ofPartner(AlertKind.DIVERSION, party)) {
            if (!alert.finding().isOfPartner() && !alert.decision().equals(Alert.ENDED)) {
                rest = rest.and("NOT (?)", lotOf(alert.finding()).condition());
            }
        }
        return rest;
    }

    private Sightings recent(String party) {
        return new Sightings(
                session,
                Sql.of(
                        "holder = ? AND epoch_day >= ?",
                        party,
                        Duration.ofMillis(now)
                                .minus(AlertFinding.PARTNER_PERIOD)
                                .toDays()));
    }

    private static Sightings.PartnerLot lotOf(AlertFinding finding) {
        AlertFinding.Goods goods = finding.goods();
        return new Sightings.PartnerLot(finding.partner(), goods.productId(), goods.lot(), goods.ref());
    }
}
