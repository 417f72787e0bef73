package com.jitrace.app.goods.movement;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds steps for partners that are dated before their goods existed: before their lot was made, or before their codes were issued. Adopted
 * serials can be years older than their batch, so only their lot counts.
 */
@ApplicationScoped
class StepBeforeGoodsValidator {
    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final SerialAdoptionRepository serialAdoptionRepository;
    private final LotRepository lotRepository;

    @Inject
    StepBeforeGoodsValidator(
            Databases databases,
            ReadModelQueries readModelQueries,
            SerialAdoptionRepository serialAdoptionRepository,
            LotRepository lotRepository) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.serialAdoptionRepository = serialAdoptionRepository;
        this.lotRepository = lotRepository;
    }

    void refuseEarlierSteps(MovementDraft draft, IndependentStepGroup round) {
        Map<BatchRef, Optional<Long>> issued = new HashMap<>();
        Map<String, Optional<LocalDate>> made = new HashMap<>();
        for (PlannedStep one : round.accepted()) {
            if (!one.action().forPartner() || one.step.at().isEmpty()) {
                continue;
            }
            for (ItemValueMap.Part<ItemState> part : draft.goods.states(one.items())) {
                Optional<Long> codes =
                        issued.computeIfAbsent(part.ref(), ref -> databases.readOnly(draft.self, () -> issuedAt(ref)));
                Optional<LocalDate> lot = made.computeIfAbsent(
                        part.value().lot(), id -> databases.readOnly(draft.self, () -> madeOn(id)));
                firstDayAfter(one, codes, lot)
                        .map(day -> MovementObstacle.of(
                                MovementRefusalReason.NOT_MADE_YET,
                                ItemRangeOrUnit.items(part.ref(), part.first(), part.last()),
                                day.toString()))
                        .ifPresent(obstacle -> one.refuse(obstacle.refusal()));
            }
        }
    }

    /** The first day of the goods, if the step is before it. A step without a place gets the benefit of the time zone that is furthest ahead. */
    private static Optional<LocalDate> firstDayAfter(PlannedStep one, Optional<Long> issued, Optional<LocalDate> made) {
        Optional<ZoneId> zone = one.step.where().map(place -> TimeZones.of(place.region()));
        LocalDate day = LocalDate.ofInstant(
                Instant.ofEpochMilli(one.step.at().orElseThrow()), zone.orElse(ZoneOffset.ofHours(14)));
        return Stream.concat(
                        issued.stream()
                                .map(time ->
                                        LocalDate.ofInstant(Instant.ofEpochMilli(time), zone.orElse(ZoneOffset.UTC))),
                        made.stream())
                .max(Comparator.naturalOrder())
                .filter(day::isBefore);
    }

    private Optional<Long> issuedAt(BatchRef ref) {
        return serialAdoptionRepository.find(ref).isPresent()
                ? Optional.empty()
                : readModelQueries.batch(ref).map(CertifiedBatch::blockTime);
    }

    private Optional<LocalDate> madeOn(String lot) {
        return lotRepository
                .findProductionLot(lot)
                .flatMap(known -> known.days().made());
    }
}
