package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRecorder;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Keeps the alert about a partner's sales outside its territory in step with them, in the caller's transaction on the brand's database. */
@Dependent
class OutsideSaleDetector {
    private final AlertDetectionQueries alertDetectionQueries;
    private final AlertRecorder alertRecorder;

    @Inject
    OutsideSaleDetector(AlertDetectionQueries alertDetectionQueries, AlertRecorder alertRecorder) {
        this.alertDetectionQueries = alertDetectionQueries;
        this.alertRecorder = alertRecorder;
    }

    void review(PartyId party, long now) {
        CheckSightingRepository sales = alertDetectionQueries
                .sightingsSince(party, now - AlertFinding.PARTNER_PERIOD.toMillis())
                .with(CheckConcern.OUTSIDE)
                .ofSales();
        CheckSightingRepository.Sum sum = sales.sum();
        if (sum.items() == 0) {
            alertRecorder.end(AlertKind.SOLD_OUTSIDE_TERRITORY, party.value());
            return;
        }
        alertRecorder.raise(new AlertFinding(
                AlertKind.SOLD_OUTSIDE_TERRITORY,
                party.value(),
                SightingFindingFactory.byTrips(sales),
                party,
                new AlertFinding.Goods(sum.productId(), "", BatchRef.NONE, -1),
                SightingFindingFactory.extent(sales),
                List.of()));
    }
}
