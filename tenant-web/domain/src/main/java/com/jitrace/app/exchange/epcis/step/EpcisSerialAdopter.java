package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.goods.adoption.SerialAdoptionPermit;
import com.jitrace.app.goods.adoption.SerialAdoptionService;
import com.jitrace.app.goods.adoption.SerialListOptions;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.movement.MovementRoles;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adopts the unknown serials that a document commissions, for the products whose brand permits that. */
@ApplicationScoped
class EpcisSerialAdopter {
    /** The others follow when the plan is made again. */
    private static final int PRODUCTS_AT_ONCE_MAX = 50;

    private final Databases databases;
    private final SerialAdoptionService serialAdoptionService;
    private final CodeLookup codeLookup;
    private final ReadModelQueries readModelQueries;
    private final MovementRoles movementRoles;

    @Inject
    EpcisSerialAdopter(
            Databases databases,
            SerialAdoptionService serialAdoptionService,
            CodeLookup codeLookup,
            ReadModelQueries readModelQueries,
            MovementRoles movementRoles) {
        this.databases = databases;
        this.serialAdoptionService = serialAdoptionService;
        this.codeLookup = codeLookup;
        this.readModelQueries = readModelQueries;
        this.movementRoles = movementRoles;
    }

    void adopt(Map<Integer, ValidatedEpcisEvent> events, EpcisDocumentOutline outline, EpcisMappingContext context) {
        Set<String> unknown = new LinkedHashSet<>();
        outline.commissioned.forEach((place, epcs) -> {
            List<String> some =
                    epcs.stream().filter(context.goods()::isAwaitedSerial).toList();
            if (!some.isEmpty()
                    && !context.isOfAnotherParty(
                            Objects.requireNonNull(events.get(place)).event(),
                            AuthorisableAct.RELEASE,
                            Optional.empty())) {
                unknown.addAll(some);
            }
        });
        // in the order of packing, the items of a case are one range
        Stream.concat(outline.children.stream().filter(unknown::contains), unknown.stream())
                .distinct()
                .collect(Collectors.groupingBy(epc -> Epc.part(epc, "01")))
                .forEach((gtin, epcs) -> {
                    if (context.plan().adoptedBatches().size() < PRODUCTS_AT_ONCE_MAX) {
                        adoptProduct(gtin, epcs, context)
                                .ifPresent(fault -> context.goods().notAdopted.put(gtin, fault));
                    }
                });
    }

    private Optional<EpcisEventFault> adoptProduct(String gtin, List<String> epcs, EpcisMappingContext context) {
        SerialAdoptionPermit permit = context.goods().serials.permits().get(gtin);
        if (permit == null) {
            return Optional.of(new EpcisEventFault(
                    0,
                    "epcis.code-not-issued",
                    epcs.getFirst()
                            + " is not adopted. Adopt it first, or permit serials by EPCIS under Codes, Own serials."));
        } else if (!movementRoles.allow(AuthorisableAct.RELEASE)) {
            return Optional.of(
                    new EpcisEventFault(0, "epcis.not-allowed", "Your account may not record the step 'release'."));
        }
        SaveResult outcome = serialAdoptionService.adopt(gtin, new SerialListOptions(true, !permit.guessable()), epcs);
        if (outcome instanceof SaveResult.NotStored not
                && not.faults().getFirst().code().equals(SerialAdoptionService.NOT_RANDOM)) {
            context.plan()
                    .warnings()
                    .add(new EpcisEventFault(
                            0,
                            SerialAdoptionService.NOT_RANDOM,
                            "The serials of " + gtin + " do not look random, so they count as guessable."));
            outcome = serialAdoptionService.adopt(gtin, new SerialListOptions(true, false), epcs);
        }
        return switch (outcome) {
            case SaveResult.Stored stored -> {
                context.plan().adoptedBatches().addAll(stored.ids());
                yield Optional.empty();
            }
            // a serial that is taken and not found is on its way to the chain, so its event waits
            case SaveResult.NotStored not ->
                Optional.of(not.faults().getFirst())
                        .filter(fault -> !fault.code().equals(SerialAdoptionService.TAKEN))
                        .map(fault -> new EpcisEventFault(
                                0,
                                fault.code(),
                                epcs.get(Math.max(0, fault.line() - 1)) + ": "
                                        + fault.why().in(Texts.in(Language.ENGLISH))));
        };
    }

    boolean isIssued(BatchRef ref) {
        return codeLookup
                .findBatch(ref)
                .flatMap(batch -> databases.readOnly(batch.brand(), () -> readModelQueries.batch(ref)))
                .isPresent();
    }
}
