package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.movement.command.CorrectGoodsCommand;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.EventRecorder;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ShipStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plans corrections of own records. The first record stays on the chain; a further entry restores the state before it, for the goods that no
 * later entry has touched.
 */
@ApplicationScoped
class CorrectionPlanner {
    private final OwnCertifiedEntryFinder ownCertifiedEntryFinder;
    private final MovementRules rules;
    private final EventRecorder eventRecorder;
    private final SelectionResolver resolver;
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final MovementQueries movementQueries;
    private final UnitRepository unitRepository;

    @Inject
    CorrectionPlanner(
            OwnCertifiedEntryFinder ownCertifiedEntryFinder,
            MovementRules rules,
            EventRecorder eventRecorder,
            SelectionResolver resolver,
            UnitOfWork unitOfWork,
            Databases databases,
            MovementQueries movementQueries,
            UnitRepository unitRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.resolver = resolver;
        this.ownCertifiedEntryFinder = ownCertifiedEntryFinder;
        this.rules = rules;
        this.eventRecorder = eventRecorder;
        this.movementQueries = movementQueries;
        this.unitRepository = unitRepository;
    }

    MovementPlan correct(SignedInUser who, long submission, Optional<PlaceInput> where) {
        OrganisationId self = who.organisation();
        Optional<Outbox.Certified> found = ownCertifiedEntryFinder.find(self, submission);
        if (found.isEmpty()) {
            return MovementPlan.refused("", "capture.unknown-submission");
        }
        Outbox.Certified certified = found.get();
        if (certified.statements().stream().anyMatch(CorrectStatement.class::isInstance)) {
            return MovementPlan.refused("", "capture.not-correctable");
        } else if (!isForPartners(certified)) {
            return correct(who, certified, ownCertifiedEntryFinder.reversals(self, certified), where);
        }
        ItemSet named = ownCertifiedEntryFinder.items(self, certified);
        Set<String> entries = entries(certified).collect(Collectors.toSet());
        LatestItemSteps last = databases
                .readOnly(self, () -> new LatestItemSteps(movementQueries.journeys(named.items())))
                .that(step -> entries.contains(step.entry()));
        if (!last.canBeCorrected(unitOfWork.now())) {
            return refusedAsFinal(last);
        }
        List<CorrectionImpact> reversals = new ArrayList<>(
                databases.readOnly(self, () -> last.reversals(unitRepository)).orElse(List.of()));
        reversals.add(
                new CorrectionImpact(certified.entry(0), Optional.empty(), ItemSet.NONE, named.without(last.items())));
        return correct(who, certified, reversals, where);
    }

    private static MovementPlan refusedAsFinal(LatestItemSteps last) {
        return MovementPlan.refused(
                "", last.hasReturnToPartner() ? "capture.returned-to-partner" : "capture.not-correctable-now");
    }

    /** Whether a brand moved goods in a partner's place. The swaps of workshops have such orders too. */
    private static boolean isForPartners(Outbox.Certified record) {
        return record.statements().stream()
                        .anyMatch(one ->
                                one instanceof ShipStatement ship && ship.from().isPresent())
                && record.statements().stream().noneMatch(AssemblyStatement.class::isInstance);
    }

    private static Stream<String> entries(Outbox.Certified record) {
        return IntStream.range(0, record.statements().size())
                .mapToObj(index -> record.entry(index).toString());
    }

    private MovementPlan correct(
            SignedInUser who,
            Outbox.Certified certified,
            List<CorrectionImpact> reversals,
            Optional<PlaceInput> where) {
        List<EventGoods> goods =
                reversals.stream().flatMap(one -> one.goods().stream()).toList();
        List<SelectionBrandShare> shares = ownCertifiedEntryFinder.shares(who.organisation(), certified, goods);
        if (shares.isEmpty()) {
            return MovementPlan.refused(
                    "", reversals.isEmpty() || !goods.isEmpty() ? "capture.not-correctable" : "capture.moved-on");
        }
        return plan(who, reversals, shares, where);
    }

    MovementPlan correct(SignedInUser who, CorrectGoodsCommand command) {
        OrganisationId self = who.organisation();
        ResolvedSelection named = resolver.asItems(self, command.goods());
        if (!named.refusals().isEmpty()) {
            return new MovementPlan.Refused(named.refusals());
        } else if (named.shares().stream()
                        .map(share -> share.party().id())
                        .distinct()
                        .count()
                != 1) {
            return MovementPlan.refused("", "capture.one-brand");
        }
        PartyId party = named.shares().getFirst().party().id();
        LatestItemSteps last = databases.readOnly(
                self, () -> new LatestItemSteps(movementQueries.journeys(SelectionBrandShare.itemsOf(named.shares()))));
        if (!last.allAre(step -> step.author().equals(party))) {
            return MovementPlan.refused("", "capture.moved-on");
        } else if (!last.allAre(isMeant(self, command))) {
            return MovementPlan.refused(
                    "", command.submissions().isEmpty() ? CorrectGoodsCommand.NO_SHIPMENT : "capture.moved-on");
        } else if (!last.canBeCorrected(unitOfWork.now())) {
            return refusedAsFinal(last);
        }
        return databases
                .readOnly(self, () -> last.reversals(unitRepository))
                .map(reversals -> plan(who, reversals, named.shares(), command.where()))
                .orElseGet(() -> MovementPlan.refused("", "capture.part-of-unit"));
    }

    private Predicate<ItemJourneyStep> isMeant(OrganisationId self, CorrectGoodsCommand command) {
        Set<String> entries = command.submissions().stream()
                .flatMap(id -> ownCertifiedEntryFinder.find(self, id).stream())
                .flatMap(CorrectionPlanner::entries)
                .collect(Collectors.toSet());
        return command.submissions().isEmpty()
                ? step -> step.act().equals(AuthorisableAct.SHIP.written()) && step.happenedAt() <= command.notAfter()
                : step -> entries.contains(step.entry());
    }

    private MovementPlan plan(
            SignedInUser who,
            List<CorrectionImpact> reversals,
            List<SelectionBrandShare> shares,
            Optional<PlaceInput> where) {
        EventGoods first = shares.getFirst().goods();
        List<MovementRefusal> refusals = rules.firstRefusals(
                who.organisation(), Movement.of(Movement.Procedure.CORRECTION, AuthorisableAct.CORRECT, where, shares));
        SelectionBrandShare all = SelectionBrandShare.together(first, shares)
                .of(first, reversals.stream().mapToInt(CorrectionImpact::items).sum());
        return MovementPlan.unless(refusals, () -> {
            RecordingResult recorded = eventRecorder.write(
                    who,
                    eventRecorder.now(AuthorisableAct.CORRECT, where),
                    List.of(all),
                    (share, details) -> reversals.stream()
                            .flatMap(one -> one.statements(details).stream())
                            .toList());
            return recorded instanceof RecordingResult.Waiting waiting ? waiting.without(movedOn(reversals)) : recorded;
        });
    }

    private static List<ItemRangeOrUnit> movedOn(List<CorrectionImpact> reversals) {
        return reversals.stream().map(CorrectionImpact::movedOn).reduce(ItemSet.NONE, ItemSet::or).stretches().stream()
                .map(some -> ItemRangeOrUnit.items(some.ref(), some.first(), some.last()))
                .toList();
    }
}
