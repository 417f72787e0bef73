package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.despatch.DespatchRecorder;
import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.movement.step.ManufacturerSupplyPort;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** What shipments need beside their entries: a despatch for their numbers, and a supply if the addressee is another brand than that of the goods. */
@ApplicationScoped
class ShipmentPreparer {
    private final OrganisationDirectory organisationDirectory;
    private final SelectionResolver resolver;
    private final ManufacturerSupplyPort supplies;
    private final DespatchRecorder despatchRecorder;

    @Inject
    ShipmentPreparer(
            OrganisationDirectory organisationDirectory,
            SelectionResolver resolver,
            ManufacturerSupplyPort supplies,
            DespatchRecorder despatchRecorder) {
        this.despatchRecorder = despatchRecorder;
        this.organisationDirectory = organisationDirectory;
        this.resolver = resolver;
        this.supplies = supplies;
    }

    /** The same steps, with a supply in place of each shipment to another brand. */
    List<MovementStep> recognise(OrganisationId self, List<MovementStep> steps) {
        Map<PartyId, Optional<Party>> byAddressee = new HashMap<>();
        return steps.stream()
                .map(step -> step.action() instanceof MovementAction.Ship ship && !ship.forPartner()
                        ? byAddressee
                                .computeIfAbsent(ship.to(), to -> asSupplierOf(self, to))
                                .filter(party -> isOfOtherBrands(party, step.goods()))
                                .map(party -> new MovementStep(
                                        step.row(),
                                        new MovementAction.Supply(party.id(), ship.advice()),
                                        step.goods(),
                                        step.where(),
                                        step.at(),
                                        step.values()))
                                .orElse(step)
                        : step)
                .toList();
    }

    private Optional<Party> asSupplierOf(OrganisationId self, PartyId addressee) {
        return organisationDirectory
                .partyById(addressee)
                .filter(to ->
                        to.tenant().equals(to.organisation()) && !to.tenant().equals(self))
                .flatMap(brand -> organisationDirectory.findParty(self, brand.tenant(), PartyScope.NOT_DECLINED))
                .filter(supplies::hasApprovedSources);
    }

    private boolean isOfOtherBrands(Party supplier, GoodsSelection goods) {
        List<SelectionBrandShare> shares =
                resolver.resolve(supplier.organisation(), goods).shares();
        return !shares.isEmpty()
                && shares.stream().noneMatch(share -> share.party().id().equals(supplier.id()));
    }

    void check(IndependentStepGroup round) {
        List<PlannedStep> all = round.accepted().stream()
                .filter(one -> one.action() instanceof MovementAction.Supply)
                .toList();
        for (List<PlannedStep> alike : IndependentStepGroup.grouped(
                        all, one -> List.of(one.action(), one.step.where(), one.products()))
                .values()) {
            MovementAction.Supply supply =
                    (MovementAction.Supply) alike.getFirst().action();
            List<MovementRefusal> refusals = new ArrayList<>(DespatchRecorder.refusals(supply.advice()));
            refusals.addAll(alike.getFirst()
                    .step
                    .where()
                    .map(where -> supplies.refusals(
                            supply, where, ItemListJoiner.joined(alike.stream().flatMap(one -> one.items().stream()))))
                    .orElse(List.of(new MovementRefusal("", "supply.needs-place"))));
            alike.forEach(one -> refusals.forEach(one::refuse));
        }
    }

    /** Of the shipments that have numbers; call it outside transactions. */
    Map<PartyId, DespatchRecorder.Receiver> addressees(List<PlannedEntry> entries) {
        Map<PartyId, DespatchRecorder.Receiver> advised = new HashMap<>();
        for (PlannedEntry entry : entries) {
            if (entry.action() instanceof MovementAction.Ship ship
                    && ship.advice().hasNumber()) {
                advised.computeIfAbsent(ship.to(), despatchRecorder::addressee);
            }
        }
        return advised;
    }

    void write(
            List<PlannedEntry> entries, RecordingResult.Waiting sent, Map<PartyId, DespatchRecorder.Receiver> advised) {
        Map<EventGoods, DespatchRecorder.Addressed> advices = new LinkedHashMap<>();
        for (PlannedEntry entry : entries) {
            if (entry.action() instanceof MovementAction.Ship ship
                    && ship.advice().hasNumber()) {
                advices.put(
                        entry.share().goods(),
                        new DespatchRecorder.Addressed(
                                entry.share().party(), Objects.requireNonNull(advised.get(ship.to())), ship.advice()));
            }
        }
        despatchRecorder.note(sent, advices);
        beginSupplies(entries, sent.outboxIds());
    }

    private void beginSupplies(List<PlannedEntry> entries, List<Long> rows) {
        List<PlannedEntry> all = entries.stream()
                .filter(one -> one.action() instanceof MovementAction.Supply)
                .toList();
        IndependentStepGroup.grouped(
                        all,
                        one -> Map.entry(
                                (MovementAction.Supply) one.action(),
                                one.event().where().orElseThrow()))
                .forEach((shipment, alike) -> supplies.begin(
                        shipment.getKey(),
                        shipment.getValue(),
                        SelectionBrandShare.itemsOf(
                                alike.stream().map(PlannedEntry::share).toList()),
                        rows));
    }
}
