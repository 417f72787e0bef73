package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackItemView;
import com.jitrace.app.goods.context.PackItemContextFactory;
import com.jitrace.app.goods.context.SimilarItemGroup;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.AcceptedItemSteps;
import com.jitrace.app.goods.movement.MovementDetailsInput;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.ProcessStep;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds to what packs see of items the things that no table has yet: the earlier steps of the same list, and the days that a release states.
 *
 * @param author the party that records the list
 */
record PlannedStepPackContexts(MovementDetailsInput input, PartyId author, PartyId brandParty) {

    List<SimilarItemGroup> of(SimilarItemGroup group) {
        ItemStateRun run = group.run();
        return input
                .earlier()
                .of(List.of(new BatchItems(group.ref().value(), IndexRanges.of(run.first(), run.last()))))
                .stream()
                .map(part -> {
                    ItemState state = after(run.state(), part.value());
                    return new SimilarItemGroup(
                            group.ref(),
                            new ItemStateRun(part.first(), part.last(), state),
                            group.packs().stream()
                                    .map(item -> item.withContext(context(item, state, part.value())))
                                    .toList());
                })
                .toList();
    }

    private ItemState after(ItemState certified, AcceptedItemSteps.History history) {
        ItemState state = certified;
        for (AcceptedItemSteps.Done step : history.steps()) {
            state = switch (step.action().act()) {
                case RELEASE, RETURN -> state.withStatus(ItemState.RELEASED).withCustodian(author);
                case SELL -> state.withStatus(ItemState.SOLD);
                default -> state;
            };
        }
        return state;
    }

    private ItemContext context(PackItemView item, ItemState state, AcceptedItemSteps.History history) {
        ItemContext known = item.context();
        LotDates days = history.release().map(MovementAction.Release::days).orElse(input.days());
        List<ProcessStep> steps = Stream.concat(
                        known.steps().stream(), history.steps().stream().map(step -> step(item.pack(), step)))
                .toList();
        return new ItemContext(
                known.product(),
                known.lot()
                        .map(lot -> new ItemContext.Lot(
                                lot.label(),
                                lot.made().or(days::made),
                                lot.expires().or(days::expires),
                                lot.bestBefore().or(days::bestBefore),
                                lot.values())),
                PackItemContextFactory.status(state.status()),
                known.flags(),
                steps,
                known.passport(),
                known.settings(),
                known.now(),
                known.today());
    }

    private ProcessStep step(PackDescription pack, AcceptedItemSteps.Done step) {
        StepPackValuesDocument document = step.document();
        return new ProcessStep(
                pack.businessStep(document.step())
                        .map(BusinessStep::id)
                        .orElse(step.action().act().written()),
                Instant.ofEpochMilli(step.at()),
                step.where().map(PlaceInput::region).orElse(""),
                step.where().map(PlaceInput::city).orElse(""),
                party(author),
                switch (step.action()) {
                    case MovementAction.Ship ship -> Optional.of(party(ship.to()));
                    case MovementAction.Transfer transfer -> Optional.of(party(author));
                    default -> Optional.empty();
                },
                pack.stepValues(document));
    }

    private ProcessStep.Party party(PartyId id) {
        return new ProcessStep.Party(id.value(), "", id.equals(brandParty));
    }
}
