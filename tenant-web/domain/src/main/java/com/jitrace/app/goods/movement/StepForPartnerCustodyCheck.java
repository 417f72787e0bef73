package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.ChainRefusalPredictor;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.sync.chainstatus.ChainRulesVersion;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.MovementOnBehalfDetector;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the custody for steps that a brand records {@linkplain MovementAction#forPartner for its partners}. */
@ApplicationScoped
class StepForPartnerCustodyCheck {
    private final Databases databases;
    private final PartnerGoodsQueries queries;
    private final MovementQueries movementQueries;
    private final ChainRulesVersion rules;
    private final IdGenerator idGenerator;

    @Inject
    StepForPartnerCustodyCheck(
            Databases databases,
            PartnerGoodsQueries queries,
            MovementQueries movementQueries,
            ChainRulesVersion rules,
            IdGenerator idGenerator) {
        this.databases = databases;
        this.queries = queries;
        this.movementQueries = movementQueries;
        this.rules = rules;
        this.idGenerator = idGenerator;
    }

    /** The validators let a brand order any shipment, so this is checked also while the state of the goods is not sure. */
    void check(MovementDraft draft, List<PlannedStep> steps) {
        Set<PartyId> holders = steps.stream()
                .flatMap(one -> draft.goods.states(one.items()).stream())
                .map(part -> draft.goods.bestKnownCustody(part.value()).holder())
                .collect(Collectors.toSet());
        Set<PartyId> silent = databases.readOnly(draft.self, () -> queries.silentAmong(holders));
        for (PlannedStep one : steps) {
            if (!one.goods.stream().allMatch(SelectionBrandShare::own)) {
                one.refuse(new MovementRefusal("", "capture.only-own-goods"));
            } else if (!rules.haveBrandPowers()) {
                one.refuse(new MovementRefusal("", ChainRulesVersion.TOO_OLD));
            } else {
                one.moved.forEach(share -> check(draft, one, share, silent));
                draft.mayBeOutdated |= !one.isAccepted();
            }
        }
        numberNewCases(draft, steps);
    }

    /** Notes to whose stock these returns go. A partner that has begun to record takes its goods back itself. */
    void findSellers(MovementDraft draft, List<PlannedStep> returns) {
        List<BatchItems> items = SelectionBrandShare.itemsOf(returns.stream()
                .flatMap(one -> one.goods.stream())
                .filter(SelectionBrandShare::own)
                .toList());
        if (items.isEmpty()) {
            return;
        }
        Map<PartyId, List<ItemValueMap.Part<List<ItemJourneyStep>>>> bySeller = IndependentStepGroup.grouped(
                databases.readOnly(draft.self, () -> movementQueries.journeys(items)),
                part -> new MovementOnBehalfDetector(part.value()).reportedSeller());
        Set<PartyId> sellers =
                bySeller.keySet().stream().filter(seller -> !seller.isEmpty()).collect(Collectors.toSet());
        if (!sellers.isEmpty()) {
            databases
                    .readOnly(draft.self, () -> queries.silentAmong(sellers))
                    .forEach(seller -> bySeller.getOrDefault(seller, List.of())
                            .forEach(part -> draft.reportedSellers.put(
                                    part.ref(), part.first(), part.last(), Optional.of(seller))));
        }
    }

    private static void check(MovementDraft draft, PlannedStep one, SelectionBrandShare share, Set<PartyId> silent) {
        ChainRefusalPredictor check =
                new ChainRefusalPredictor(draft.goods, share.party().id(), true);
        PartyId addressee = one.action() instanceof MovementAction.Ship ship ? ship.to() : PartyId.NONE;
        check.itemsOfPartner(share.items(), silent::contains, addressee)
                .forEach(blocked -> one.refuse(blocked.refusal()));
        share.unit()
                .flatMap(unit -> check.unitOfPartner(unit, silent::contains, addressee))
                .ifPresent(blocked -> one.refuse(StepCustodyChecker.asNamed(one, blocked.refusal())));
    }

    /** Nothing can be taken off a pallet that is in transit, so a case is packed anew, under its old number. */
    private void numberNewCases(MovementDraft draft, List<PlannedStep> steps) {
        List<String> cases = steps.stream()
                .filter(PlannedStep::isAccepted)
                .flatMap(one -> SelectionBrandShare.unitsOf(one.moved).stream())
                .filter(unit -> !draft.goods.around(unit).isEmpty())
                .flatMap(unit -> withInnerUnits(draft.goods, unit))
                .filter(unit -> !draft.repacked.containsKey(unit))
                .distinct()
                .toList();
        Map<String, String> numbers =
                cases.isEmpty() ? Map.of() : databases.readOnly(draft.self, () -> queries.numbers(cases));
        for (String unit : cases) {
            String id = idGenerator.next();
            draft.repacked.put(unit, id);
            Optional.ofNullable(numbers.get(unit))
                    .or(() -> Optional.ofNullable(draft.labels.get(unit)))
                    .ifPresent(number -> draft.labels.put(id, number));
        }
    }

    private static Stream<String> withInnerUnits(PendingGoodsState goods, String unit) {
        return Stream.concat(Stream.of(unit), goods.unitsIn(unit).flatMap(inner -> withInnerUnits(goods, inner)));
    }
}
