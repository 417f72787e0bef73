package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.exchange.epcis.store.CapturedEntryRepository;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the steps of a document's events for the signed-in user. It moves nothing, but adopts the serials that they commission, and holds the goods that they report as recalled or stolen, or alerts their brand. */
@ApplicationScoped
public class EpcisStepPlanner {
    /** A corrective event that comes without its declaration is compared with so many, of so long ago. */
    private static final int DECLARATIONS_MAX = 20;

    private static final Duration CORRECTED_WITHIN = Duration.ofDays(7);

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final EpcisCaptureLookupFactory epcisCaptureLookupFactory;
    private final EpcisStepRecorder epcisStepRecorder;
    private final EpcisSerialAdopter epcisSerialAdopter;
    private final EpcisWaypointRecorder epcisWaypointRecorder;
    private final CapturedEntryRepository capturedEntryRepository;
    private final EpcisEventRepository epcisEventRepository;
    private final EpcisStopRecorder epcisStopRecorder;
    private final EpcisPartnerReportRecorder epcisPartnerReportRecorder;

    @Inject
    EpcisStepPlanner(
            UnitOfWork unitOfWork,
            Databases databases,
            EpcisCaptureLookupFactory epcisCaptureLookupFactory,
            EpcisStepRecorder epcisStepRecorder,
            EpcisSerialAdopter epcisSerialAdopter,
            EpcisWaypointRecorder epcisWaypointRecorder,
            CapturedEntryRepository capturedEntryRepository,
            EpcisEventRepository epcisEventRepository,
            EpcisStopRecorder epcisStopRecorder,
            EpcisPartnerReportRecorder epcisPartnerReportRecorder) {
        this.epcisStopRecorder = epcisStopRecorder;
        this.epcisWaypointRecorder = epcisWaypointRecorder;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.epcisCaptureLookupFactory = epcisCaptureLookupFactory;
        this.epcisStepRecorder = epcisStepRecorder;
        this.epcisSerialAdopter = epcisSerialAdopter;
        this.capturedEntryRepository = capturedEntryRepository;
        this.epcisEventRepository = epcisEventRepository;
        this.epcisPartnerReportRecorder = epcisPartnerReportRecorder;
    }

    /**
     * @param events by their place in the document
     * @param allOrNothing whether the rules are asked about all steps in advance
     */
    public EpcisStepPlan plan(
            Map<Integer, ValidatedEpcisEvent> events, EarlierCaptureLeftovers backlog, boolean allOrNothing) {
        Set<String> declaredWrong = Stream.concat(
                        backlog.declaredWrong().stream(),
                        events.values().stream()
                                .filter(ValidatedEpcisEvent::declaresError)
                                .map(ValidatedEpcisEvent::id))
                .collect(Collectors.toSet());
        // each event is read twice, so that only one tree is in memory
        EpcisDocumentOutline outline = new EpcisDocumentOutline();
        events.forEach((place, event) -> outline.add(place, event.event(), !declaredWrong.contains(event.id())));
        EpcisStepPlan plan = new EpcisStepPlan(allOrNothing);
        EpcisMappingContext context =
                epcisCaptureLookupFactory.open(unitOfWork.user().organisation(), plan, outline, unitOfWork.now());
        context.goods().unfilled.addAll(backlog.unfilledUnits());
        epcisSerialAdopter.adopt(events, outline, context);
        if (!plan.adoptedBatches().isEmpty()) {
            return plan;
        }
        LotCorrectionFinder lots =
                new LotCorrectionFinder(context, events, outline, earlierDeclarations(context, outline));
        // later events are taken back first
        new TreeMap<>(events).descendingMap().forEach((place, event) -> {
            if (lots.answers(place)) {
                plan.warnings().add(NoMovementReason.LOT_CORRECTED.of(place));
            } else if (event.declaresError()) {
                declare(
                        new EpcisEventMapping(place, event.event(), context, Optional.empty()),
                        ValidatedEpcisEvent.key(event.id(), false),
                        backlog);
            } else if (declaredWrong.contains(event.id())) {
                plan.warnings().add(NoMovementReason.DECLARED_WRONG.of(place));
            }
        });
        List<EpcisEventMapping> reports = new ArrayList<>();
        List<EpcisPartnerReportRecorder.ReportedGoods> forBrands = new ArrayList<>();
        for (int place : outline.placesByTime()) {
            ValidatedEpcisEvent event = Objects.requireNonNull(events.get(place));
            EpcisEventMapping mapping = new EpcisEventMapping(
                    place,
                    event.event(),
                    context,
                    Optional.ofNullable(backlog.rests().get(event.key())));
            EpcisPartnerReportRecorder.read(event.id(), mapping).ifPresent(forBrands::add);
            if (EpcisStopRecorder.isReport(mapping.event())) {
                reports.add(mapping);
            } else if (!lots.map(mapping)) {
                mapping.map();
            }
        }
        if (allOrNothing) {
            checkAll(plan);
        }
        boolean refused = allOrNothing && plan.holds().stream().anyMatch(EpcisHoldReason::refuses);
        reports.forEach(report -> report.mapReport(!refused && epcisStopRecorder.hold(report)));
        if (!refused) {
            epcisPartnerReportRecorder.alertBrands(context, forBrands);
        }
        return plan;
    }

    private List<ValidatedEpcisEvent> earlierDeclarations(EpcisMappingContext context, EpcisDocumentOutline outline) {
        return outline.commissioned.isEmpty()
                ? List.of()
                : databases.readOnly(
                        context.self(),
                        () -> epcisEventRepository.declarations(
                                "commissioning", context.now() - CORRECTED_WITHIN.toMillis(), DECLARATIONS_MAX));
    }

    /** Stores the positions among these events, once the shipments of their document are recorded. Returns notes and warnings. */
    public List<EpcisEventFault> addWaypoints(Map<Integer, ValidatedEpcisEvent> events) {
        return epcisWaypointRecorder.add(events);
    }

    /** Whether the serials of these {@linkplain EpcisStepPlan#adoptedBatches batches} are found now. */
    public boolean areIssued(List<BatchRef> batches) {
        return batches.stream().allMatch(epcisSerialAdopter::isIssued);
    }

    /** A fault that only follows from an earlier event is no error: its event waits for that one. */
    private void checkAll(EpcisStepPlan plan) {
        Map<Integer, EpcisHoldReason> found = epcisStepRecorder.check(plan.steps());
        Set<Integer> held = plan.holds().stream()
                .filter(hold -> hold.rest().isEmpty())
                .map(EpcisHoldReason::place)
                .collect(Collectors.toCollection(HashSet::new));
        for (EpcisStepPlan.Planned one : plan.steps()) {
            EpcisHoldReason hold = found.get(one.step().place());
            if (hold != null && held.add(hold.place())) {
                plan.hold(
                        hold.refuses() && one.after().stream().anyMatch(held::contains)
                                ? new EpcisHoldReason(hold.fault(), EpcisHoldReason.Cause.EARLIER_EVENT)
                                : hold);
            }
        }
    }

    /** @param key of the event that is declared wrong */
    private void declare(EpcisEventMapping mapping, String key, EarlierCaptureLeftovers backlog) {
        EpcisMappingContext context = mapping.context();
        Optional<String> alone = databases.readOnly(context.self(), () -> capturedEntryRepository.soleSubmission(key));
        Optional<String> shared =
                databases.readOnly(context.self(), () -> capturedEntryRepository.sharedSubmissions(key));
        AuthorisableAct kind = EpcisActMapping.of(mapping.event()).orElse(AuthorisableAct.OBSERVE);
        if (alone.isEmpty() && shared.isEmpty() && backlog.rests().containsKey(key)) {
            mapping.note(NoMovementReason.DECLARED_WRONG);
        } else if (alone.isEmpty() && shared.isEmpty()) {
            mapping.warn(
                    "epcis.not-corrected",
                    "The declaration is only noted, because no recent record came from its event.");
        } else if (kind == AuthorisableAct.PACK || kind == AuthorisableAct.UNPACK) {
            mapping.mapAs(kind == AuthorisableAct.PACK ? AuthorisableAct.UNPACK : AuthorisableAct.PACK, "");
        } else if (shared.isPresent()) {
            mapping.mapAs(AuthorisableAct.CORRECT, EpcisEventStep.AMONG + shared.get());
        } else {
            correctWhole(mapping, alone.orElseThrow());
        }
    }

    /** It needs none of the goods, so it also works for a case that its sale has emptied. */
    private static void correctWhole(EpcisEventMapping mapping, String submission) {
        EpcisMappingContext context = mapping.context();
        DocumentPackingTracker.Contents named = new EpcClassifier(
                        context.goods(),
                        AuthorisableAct.CORRECT,
                        mapping.event().epcs(EpcisEvent.EPC_FIELDS))
                .named;
        context.plan()
                .correct(new EpcisEventStep(
                        mapping.place(),
                        AuthorisableAct.CORRECT,
                        named.items().stream().map(item -> item.code().value()).toList(),
                        List.copyOf(named.units()),
                        submission,
                        context.place(mapping.event(), named.items()),
                        context.now(),
                        DespatchAdvice.NONE,
                        "",
                        Map.of(),
                        true,
                        false));
    }
}
