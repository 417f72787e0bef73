package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.despatch.DespatchRecorder;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.EventRecorder;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Writes the entries of checked steps, with their lots, labels and despatches. */
@ApplicationScoped
class StepWriter {

    private final EventRecorder eventRecorder;
    private final LotRepository lotRepository;
    private final UnitLabelRepository unitLabelRepository;
    private final MovementLotAndFileDeliverer movementLotAndFileDeliverer;
    private final ShipmentPreparer shipmentPreparer;
    private final EventPublisher eventPublisher;

    @Inject
    StepWriter(
            EventRecorder eventRecorder,
            LotRepository lotRepository,
            UnitLabelRepository unitLabelRepository,
            MovementLotAndFileDeliverer movementLotAndFileDeliverer,
            ShipmentPreparer shipmentPreparer,
            EventPublisher eventPublisher) {
        this.eventPublisher = eventPublisher;
        this.shipmentPreparer = shipmentPreparer;
        this.movementLotAndFileDeliverer = movementLotAndFileDeliverer;
        this.eventRecorder = eventRecorder;
        this.lotRepository = lotRepository;
        this.unitLabelRepository = unitLabelRepository;
    }

    /** The work for one transaction of the user's organisation. Call this outside transactions. */
    Supplier<RecordingResult> of(SignedInUser who, ValidatedSteps checked) {
        if (!who.organisation().equals(checked.organisation())) {
            throw new IllegalArgumentException("the steps were checked for another organisation");
        } else if (checked.accepted().stream()
                .anyMatch(step -> step.action() instanceof MovementAction.Unpredictable)) {
            throw new IllegalArgumentException("a list with unpredictable steps can only be checked");
        }
        Map<PartyId, DespatchRecorder.Receiver> advised = shipmentPreparer.addressees(checked.entries());
        Optional<MovementRefusal> withoutFile = movementLotAndFileDeliverer.handOverFiles(checked);
        if (withoutFile.isPresent()) {
            return () -> new RecordingResult.NotRecorded(List.of(withoutFile.get()));
        }
        Map<String, String> opened = movementLotAndFileDeliverer.openLotsOfBrands(checked);
        return () -> write(who, checked, advised, new HashMap<>(opened));
    }

    /**
     * The same for small sales of several users of one organisation, with a decision for each row. It leaves out a sale whose file cannot be handed
     * over.
     */
    Supplier<Map<Integer, RecordingResult.Waiting>> ofSales(
            Map<Integer, ValidatedSteps> byRow, IntFunction<SignedInUser> user) {
        List<Map.Entry<Integer, ValidatedSteps>> sales = byRow.entrySet().stream()
                .filter(sale -> movementLotAndFileDeliverer
                        .handOverFiles(sale.getValue())
                        .isEmpty())
                .toList();
        return () -> {
            List<RecordingResult.Waiting> sent = eventRecorder.sendAll(sales.stream()
                    .map(sale -> Map.entry(
                            user.apply(sale.getKey()), entries(sale.getValue().entries(), new HashMap<>())))
                    .toList());
            Map<Integer, RecordingResult.Waiting> written = new TreeMap<>();
            for (int i = 0; i < sales.size(); i++) {
                written.put(
                        sales.get(i).getKey(),
                        sent.get(i).with(sales.get(i).getValue().findings()));
            }
            return written;
        };
    }

    private RecordingResult write(
            SignedInUser who,
            ValidatedSteps checked,
            Map<PartyId, DespatchRecorder.Receiver> advised,
            Map<String, String> lotIds) {
        List<SelectionBrandShare> received = checked.entries().stream()
                .filter(entry -> entry.action() instanceof MovementAction.Receive
                        && !entry.action().forPartner())
                .map(PlannedEntry::share)
                .toList();
        // a gate may have been opened since the check
        List<MovementRefusal> refusals = eventRecorder.gateRefusals(AuthorisableAct.RECEIVE, received);
        if (!refusals.isEmpty()) {
            return new RecordingResult.NotRecorded(refusals);
        }
        Map<String, String> numbers = new HashMap<>();
        checked.entries()
                .forEach(entry -> entry.label()
                        .ifPresent(label -> numbers.put(entry.share().unit().orElseThrow(), label)));
        unitLabelRepository.keepAll(numbers);
        List<Long> rows = new ArrayList<>();
        for (List<PlannedEntry> ofOneAct : byAct(checked.entries())) {
            rows.addAll(send(who, ofOneAct, advised, lotIds));
        }
        checked.newsForBrands().forEach(eventPublisher::publish);
        Optional<RecordingResult.Unit> unit = checked.entries().reversed().stream()
                .filter(entry -> entry.contents().isPresent()
                        && entry.record() == entry.event().act())
                .findFirst()
                .flatMap(entry -> entry.share().unit())
                .map(id -> new RecordingResult.Unit(
                        id, unitLabelRepository.sscc(id).orElse(id)));
        return new RecordingResult.Waiting(rows, checked.items(), unit, List.of(), checked.findings());
    }

    /** A record has one act, so that it can be listed and corrected as that. */
    private static List<List<PlannedEntry>> byAct(List<PlannedEntry> entries) {
        List<List<PlannedEntry>> all = new ArrayList<>();
        for (PlannedEntry entry : entries) {
            if (all.isEmpty() || all.getLast().getLast().record() != entry.record()) {
                all.add(new ArrayList<>());
            }
            all.getLast().add(entry);
        }
        return all;
    }

    private List<Long> send(
            SignedInUser who,
            List<PlannedEntry> planned,
            Map<PartyId, DespatchRecorder.Receiver> advised,
            Map<String, String> lotIds) {
        if (!(entries(planned, lotIds).send(who) instanceof RecordingResult.Waiting waiting)) {
            throw new IllegalStateException("the read model has lost an authorisation since the steps were checked");
        }
        shipmentPreparer.write(planned, waiting, advised);
        return waiting.outboxIds();
    }

    private EventRecorder.Entries entries(List<PlannedEntry> planned, Map<String, String> lotIds) {
        EventRecorder.Entries entries =
                eventRecorder.begin(planned.getFirst().record().written());

        for (PlannedEntry entry : planned) {
            SelectionBrandShare share = entry.share();
            entries.add(
                    entry.event(),
                    share,
                    entry.pallet(),
                    (same, details) -> entry.statements(details, lot(entry, lotIds)));
        }
        return entries;
    }

    private Optional<LotRepository.Named> lot(PlannedEntry entry, Map<String, String> lotIds) {
        if (!(entry.action() instanceof MovementAction.Release(Optional<String> label, LotDates days))
                || label.isEmpty()) {
            return Optional.empty();
        }
        Set<ProductId> product = entry.share().products();
        String key = MovementDraft.lotKey(product, label.get());
        LotRepository.Named lot = lotIds.containsKey(key)
                ? new LotRepository.Named(lotIds.get(key), Optional.empty())
                : lotRepository.named(product.iterator().next(), label.get());
        lotIds.put(key, lot.id());
        if (entry.share().own()) {
            lotRepository.addDays(lot.id(), days);
        }
        return Optional.of(lot);
    }
}
