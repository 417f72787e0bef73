package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import java.util.List;

/** Makes findings of sightings. */
final class SightingFindingFactory {
    private static final int STRONG_FROM_VOICES = 20;

    private SightingFindingFactory() {}

    static AlertFinding.Extent extent(CheckSightingRepository sightings) {
        CheckSightingRepository.Sum sum = sightings.sum();
        return new AlertFinding.Extent(sum.items(), sum.times(), sightings.places(AlertFinding.PLACES_MAX));
    }

    static AlertStrength byVoices(CheckSightingRepository sightings) {
        return sightings.voices() >= STRONG_FROM_VOICES ? AlertStrength.STRONG : AlertStrength.MEDIUM;
    }

    /** For goods outside a territory, where a case counts once too. */
    static AlertStrength byTrips(CheckSightingRepository sightings) {
        return sightings.trips() >= STRONG_FROM_VOICES ? byVoices(sightings) : AlertStrength.MEDIUM;
    }

    /** The finding as far as the sources of these sightings back it. */
    static AlertFinding backedBy(CheckSightingRepository sightings, AlertFinding finding) {
        return sightings.areOfOneSource() ? finding.uncorroborated() : finding;
    }

    static String subject(CheckSightingRepository.PartnerLot lot) {
        return String.join(
                " ", lot.holder().value(), lot.productId().value(), lot.ref().value(), lot.lot());
    }

    static AlertFinding ofLot(
            AlertKind kind,
            CheckSightingRepository.PartnerLot lot,
            AlertStrength strength,
            AlertFinding.Extent extent,
            List<AlertFinding.Reason> reasons) {
        return new AlertFinding(
                kind,
                subject(lot),
                strength,
                lot.holder(),
                new AlertFinding.Goods(lot.productId(), lot.lot(), lot.ref(), -1),
                extent,
                reasons);
    }
}
