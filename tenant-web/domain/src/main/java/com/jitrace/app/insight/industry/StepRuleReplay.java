package com.jitrace.app.insight.industry;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.PackItemView;
import com.jitrace.app.goods.context.PackContextHistoryEditor;
import com.jitrace.app.goods.context.PackContextPurpose;
import com.jitrace.app.goods.context.PackItemContextFactory;
import com.jitrace.app.goods.context.SimilarItemGroup;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.spi.Act;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.ProcessStep;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Asks packs and own rules about a final step again. */
@ApplicationScoped
class StepRuleReplay {
    /**
     * @param after the goods as the step left them
     * @param before the same item for the rules, with the step's circumstances
     */
    record Replayed(ItemJourneyStep event, SimilarItemGroup goods, PackItemView after, PackItemView before) {
        ProcessStep step() {
            return after.context().steps().getLast();
        }
    }

    private final Databases databases;
    private final PackItemContextFactory packItemContextFactory;

    @Inject
    StepRuleReplay(Databases databases, PackItemContextFactory packItemContextFactory) {
        this.databases = databases;
        this.packItemContextFactory = packItemContextFactory;
    }

    /** With the own rules that were in force before each step on the chain. */
    List<Replayed> of(OrganisationId brand, PartyId brandParty, List<ItemJourneyStep> steps) {
        Map<ItemJourneyStep.Id, BrandOwnRulePack> inForce = databases.readOnly(
                brand,
                () -> steps.stream()
                        .collect(Collectors.toMap(ItemJourneyStep::id, step -> packItemContextFactory.ownRules(step))));
        return of(brand, brandParty, steps, step -> inForce.getOrDefault(step.id(), BrandOwnRulePack.NONE));
    }

    /** One for each step, pack and group of goods, with today's values of product and lot. */
    List<Replayed> of(
            OrganisationId brand,
            PartyId brandParty,
            List<ItemJourneyStep> steps,
            Function<ItemJourneyStep, BrandOwnRulePack> own) {
        Function<ItemJourneyStep, PackContextPurpose> queries = step -> new PackContextPurpose(
                        PackContextPurpose.Purpose.RULES,
                        brandParty,
                        "",
                        Instant.ofEpochMilli(step.happenedAt()),
                        step.region(),
                        "")
                .withOwn(Optional.of(own.apply(step)).filter(rules -> judges(rules, step)));
        return databases.readOnly(brand, () -> {
            Map<ItemJourneyStep.Id, List<SimilarItemGroup>> groups = packItemContextFactory.after(queries, steps);
            return steps.stream()
                    .flatMap(step -> groups.getOrDefault(step.id(), List.of()).stream()
                            .flatMap(group -> {
                                Set<String> markets = packItemContextFactory.markets(
                                        step.toParty(), Instant.ofEpochMilli(step.happenedAt()));
                                return group.packs().stream().map(item -> replayed(group, item, step, markets));
                            }))
                    .toList();
        });
    }

    static boolean judges(BrandOwnRulePack rules, ItemJourneyStep step) {
        return switch (step.act()) {
            case "observe" -> !step.doc().isEmpty() && !rules.file().steps().isEmpty();
            case "assemble" -> rules.concerns(step.id().part() > 0 ? "build-in" : "assemble");
            case "disassemble" -> rules.concerns(step.id().part() > 0 ? "take-out" : "disassemble");
            // the chain has a part that stays at a gate, and goods that the brand takes back, as such shipments
            case "ship" -> !step.isToItself() && step.sender().equals(step.author()) && rules.concerns("ship");
            default -> rules.concerns(step.act());
        };
    }

    private static Replayed replayed(
            SimilarItemGroup group, PackItemView after, ItemJourneyStep step, Set<String> markets) {
        ItemContext before = PackContextHistoryEditor.beforeLast(
                after.context(), PackItemContextFactory.status(step.prior().status()));
        return new Replayed(
                step,
                group,
                after,
                after.withContext(before)
                        .askedAt(checkpoint(after.context().steps().getLast(), before), markets));
    }

    /** The chain does not say who asked, but a supplier's part comes to the brand through a gate. */
    private static Circumstances.Checkpoint checkpoint(ProcessStep step, ItemContext before) {
        if (step.is(Act.RECEIVE)
                && step.by().isBrand()
                && before.last("commission")
                        .filter(made -> !made.by().isBrand())
                        .isPresent()) {
            return Circumstances.Checkpoint.GATE;
        }
        return step.is(Act.RELEASE) && before.last("assemble").isPresent()
                ? Circumstances.Checkpoint.FINAL_CHECK
                : Circumstances.Checkpoint.NONE;
    }
}
