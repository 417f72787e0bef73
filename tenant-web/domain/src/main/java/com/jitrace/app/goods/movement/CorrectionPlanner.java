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
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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
    private final MovementQueries movementQueries;
    private final UnitRepository unitRepository;

    @Inject
    CorrectionPlanner(
            OwnCertifiedEntryFinder ownCertifiedEntryFinder,
            MovementRules rules,
            EventRecorder eventRecorder,
            SelectionResolver resolver,
            UnitOfWork unitOfWork,
            MovementQueries movementQueries,
            UnitRepository unitRepository) {
        this.unitOfWork = unitOfWork;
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
        List<CorrectionImpact> reversals = ownCertifiedEntryFinder.reversals(self, certified);
        List<EventGoods> goods =
                reversals.stream().flatMap(one -> one.goods().stream()).toList();
        List<SelectionBrandShare> shares = ownCertifiedEntryFinder.shares(self, certified, goods);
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
        String party = named.shares().getFirst().party().id();
        LatestItemSteps last = unitOfWork.readDatabaseOf(
                self, () -> movementQueries.lastSteps(SelectionBrandShare.itemsOf(named.shares())));
        if (!last.allAre(step -> step.author().equals(party))) {
            return MovementPlan.refused("", "capture.moved-on");
        } else if (!last.allAre(isMeant(self, command))) {
            return MovementPlan.refused(
                    "", command.submissions().isEmpty() ? CorrectGoodsCommand.NO_SHIPMENT : "capture.moved-on");
        } else if (!last.canBeCorrected(unitOfWork.now())) {
            return MovementPlan.refused("", "capture.not-correctable-now");
        }
        return unitOfWork
                .readDatabaseOf(self, () -> last.reversals(unitRepository))
                .map(reversals -> plan(who, reversals, named.shares(), command.where()))
                .orElseGet(() -> MovementPlan.refused("", "capture.part-of-unit"));
    }

    private Predicate<ItemJourneyStep> isMeant(OrganisationId self, CorrectGoodsCommand command) {
        Set<String> entries = command.submissions().stream()
                .flatMap(id -> ownCertifiedEntryFinder.find(self, id).stream())
                .flatMap(record -> IntStream.range(0, record.statements().size())
                        .mapToObj(index -> record.entry(index).toString()))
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
                    (share, details) -> statements(reversals, details));
            return recorded instanceof RecordingResult.Waiting waiting ? waiting.without(movedOn(reversals)) : recorded;
        });
    }

    private static List<Statement> statements(List<CorrectionImpact> reversals, EventDetails details) {
        return reversals.stream()
                .<Statement>flatMap(
                        one -> one.goods().map(goods -> new CorrectStatement(goods, one.entry(), details)).stream())
                .toList();
    }

    private static List<ItemRangeOrUnit> movedOn(List<CorrectionImpact> reversals) {
        return reversals.stream().map(CorrectionImpact::movedOn).reduce(ItemSet.NONE, ItemSet::or).stretches().stream()
                .map(some -> ItemRangeOrUnit.items(
                        some.ref(), some.span().first(), some.span().last()))
                .toList();
    }
}
