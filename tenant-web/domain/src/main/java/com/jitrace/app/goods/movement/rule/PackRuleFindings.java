package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.BrandPackSettings;
import com.jitrace.app.extension.PackCaller;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackFieldSet;
import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.extension.PackItemView;
import com.jitrace.app.extension.PackReleaseRules;
import com.jitrace.app.goods.context.PackItemContextFactory;
import com.jitrace.app.goods.context.SimilarItemGroup;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementDetailsInput;
import com.jitrace.app.goods.movement.MovementRuleResult;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.BilingualText;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.ProcessStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what packs say about the shares of one movement. */
final class PackRuleFindings {
    /** Of all values of a step; its document must fit into one row. */
    private static final int VALUE_CHARACTERS_MAX = 10_000;

    private final Movement movement;
    private final MovementDetailsInput input;
    private final PackCaller packCaller;
    private final OnwardMovementCheck onwardMovementCheck;
    private final Predicate<BatchRef> isGuessable;
    private final Set<MovementRefusal> refusals = new LinkedHashSet<>();
    private final List<MovementRuleResult.Remark> remarks = new ArrayList<>();
    private final Map<OrganisationId, Map<String, String>> values = new HashMap<>();
    private final Set<String> takenNames = new HashSet<>();
    private final Map<List<Object>, List<PackFinding>> answers = new HashMap<>();

    /** @param isGuessable of a batch */
    PackRuleFindings(
            Movement movement,
            PackCaller packCaller,
            OnwardMovementCheck onwardMovementCheck,
            Predicate<BatchRef> isGuessable) {
        this.onwardMovementCheck = onwardMovementCheck;
        this.movement = movement;
        this.input = movement.input();
        this.packCaller = packCaller;
        this.isGuessable = isGuessable;
    }

    void refuseFor(BrandPackSettings missing) {
        refuse(BilingualText.of(PackCaller.NOT_CHECKED, missing.pack()));
    }

    void add(SelectionBrandShare share, PlannedGoodsReader.Found goods) {
        if (isBusinessStep() && !mayRecord(share, goods.groups())) {
            return;
        }
        for (SimilarItemGroup group : goods.groups()) {
            if (!group.packs().isEmpty() && lacksEarlierSteps(group)) {
                refusals.add(
                        blocked(MovementRefusalReason.TOO_MANY_STEPS, group, "").withArguments(ItemContext.STEPS_MAX));
                continue;
            }
            for (PackItemView item : group.packs()) {
                List<PackFinding> answer = answers.computeIfAbsent(
                        List.of(
                                item.pack().id(),
                                share.party().id(),
                                name(item.pack(), share),
                                item.context(),
                                item.circumstances()),
                        first -> ask(item, share, goods.brandParty()));
                answer.forEach(finding -> add(share, group, item, finding));
            }
        }
    }

    /** A step that the packs do not see could be the one that stops the goods. */
    private boolean lacksEarlierSteps(SimilarItemGroup group) {
        BatchItems items = new BatchItems(
                group.ref().value(),
                IndexRanges.of(group.run().first(), group.run().last()));
        return input.earlier().of(List.of(items)).stream()
                .anyMatch(part -> !part.value().isComplete());
    }

    private void add(SelectionBrandShare share, SimilarItemGroup group, PackItemView item, PackFinding finding) {
        boolean notChecked = finding.code().equals(PackCaller.NOT_CHECKED);
        if (finding.stops() || (notChecked && onwardMovementCheck.takesOnward(movement, share, items(group)))) {
            refusals.add(blocked(MovementRefusalReason.PACK_RULE, group, finding.code())
                    .withArguments(finding.text()));
        } else if (!item.enabled().onlyStops()) {
            remarks.add(new MovementRuleResult.Remark(finding, items(group)));
        }
    }

    MovementRuleResult ruling() {
        if (refusals.stream().allMatch(refusal -> input.alreadyHappened() && refusal.isStop())) {
            new TreeMap<>(input.values()).forEach((name, value) -> {
                if (!value.isBlank() && !takenNames.contains(name)) {
                    refuse(BilingualText.of("packs.unknown-field", name));
                }
            });
        }
        if (input.values().values().stream().mapToLong(String::length).sum() > VALUE_CHARACTERS_MAX) {
            refuse(BilingualText.of("packs.values-too-long", VALUE_CHARACTERS_MAX));
        }
        return new MovementRuleResult(
                List.copyOf(refusals),
                remarks,
                values.entrySet().stream()
                        .filter(brand -> isBusinessStep() || !brand.getValue().isEmpty())
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                brand -> new StepPackValuesDocument(step(brand.getKey()), brand.getValue()))),
                List.of());
    }

    private boolean isBusinessStep() {
        return !input.businessStep().isEmpty();
    }

    private String step(OrganisationId brand) {
        return isBusinessStep()
                ? BrandOwnRulePack.untagged(input.businessStep(), brand)
                : movement.act().written();
    }

    /** The chain takes an observation from any authorised partner, so custody is checked here. */
    private boolean mayRecord(SelectionBrandShare share, List<SimilarItemGroup> groups) {
        if (groups.stream()
                        .filter(group -> businessStep(share, group).isPresent())
                        .mapToInt(group -> group.run().count())
                        .sum()
                < share.count()) {
            refusals.add(new MovementRefusal("", "packs.no-step"));
            return false;
        }
        for (SimilarItemGroup group : groups) {
            ItemState state = group.run().state();
            if (state.status().equals(ItemState.SOLD)
                    && businessStep(share, group).orElseThrow().afterSale()) {
                withoutPossession(share, group).ifPresent(refusals::add);
            } else if (!isHeld(share, state)) {
                refusals.add(blocked(
                        share.own() && state.status().equals(ItemState.SOLD)
                                ? MovementRefusalReason.SOLD
                                : MovementRefusalReason.NOT_HELD,
                        group,
                        ""));
            }
        }
        return refusals.isEmpty();
    }

    /** The custodian of a sold item is its seller. */
    private Optional<MovementRefusal> withoutPossession(SelectionBrandShare share, SimilarItemGroup sold) {
        if (share.own()) {
            return Optional.empty();
        } else if (isGuessable.test(sold.ref())
                && !sold.run().state().custodian().equals(share.party().id())) {
            return Optional.of(blocked(MovementRefusalReason.GUESSABLE_SERIAL, sold, ""));
        }
        return input.scanned().contains(sold.ref(), sold.run().span())
                ? Optional.empty()
                : Optional.of(new MovementRefusal("", "packs.scan-sold"));
    }

    /** The rule for custody has refused goods that are not released or received, unless that step is pending. */
    private static boolean isHeld(SelectionBrandShare share, ItemState state) {
        return switch (PackItemContextFactory.status(state.status())) {
            case ISSUED -> share.own();
            case RELEASED ->
                share.party()
                        .id()
                        .value()
                        .equals(
                                state.addressee().isEmpty()
                                        ? state.custodian().value()
                                        : state.addressee().value());
            default -> false;
        };
    }

    private Optional<BusinessStep> businessStep(SelectionBrandShare share, SimilarItemGroup group) {
        return group.packs().stream()
                .flatMap(item ->
                        item.enabled().inputs().businessStep(step(share.party().tenant())).stream())
                .findFirst();
    }

    private List<PackFinding> ask(PackItemView item, SelectionBrandShare share, PartyId brandParty) {
        if (!item.pack().isOwn()
                && movement.act() == AuthorisableAct.RELEASE
                && movement.procedure() == Movement.Procedure.ASSEMBLY
                && PackReleaseRules.needValues(item.pack())) {
            return List.of();
        }
        OrganisationId brand = share.party().tenant();
        // only plain steps have a form for the brand's own fields
        boolean hasForm = item.pack().isOwn()
                ? movement.procedure() == Movement.Procedure.PLAIN
                : !item.enabled().onlyStops();
        PackFieldSet fields = item.enabled().inputs().stepFields(hasForm ? step(brand) : "");
        Map<String, String> typed = typed(fields, brand);
        Map<String, BilingualText> faults = fields.faults(typed);
        if (!faults.isEmpty()) {
            faults.values().forEach(this::refuse);
            return List.of();
        }
        values.computeIfAbsent(brand, first -> new HashMap<>()).putAll(typed);
        ProcessStep step = new ProcessStep(
                name(item.pack(), share),
                item.context().now(),
                movement.where().map(PlaceInput::region).orElse(""),
                movement.where().map(PlaceInput::city).orElse(""),
                new ProcessStep.Party(share.party().id().value(), "", share.own()),
                Optional.of(movement.addressee())
                        .filter(to -> !to.isEmpty())
                        .map(to -> new ProcessStep.Party(to.value(), "", to.equals(brandParty))),
                fields.values(typed));
        item.enabled()
                .own()
                .filter(own -> hasForm)
                .ifPresent(own -> keep(brand, own.result(step, item.context(), input.failed())));
        // only a gate can send back what it has not let in
        List<PackFinding> findings =
                movement.act() == AuthorisableAct.RECEIVE && movement.procedure() != Movement.Procedure.GATE
                        ? packCaller.checkStep(item, step)
                        : packCaller.checkStepAndRelease(item, step);
        return hasForm
                        && item.enabled()
                                .own()
                                .filter(own -> input.failed() || !own.pack().passes(step, item.context()))
                                .isPresent()
                ? Stream.concat(Stream.of(BrandOwnRulePack.NOT_PASSED), findings.stream())
                        .toList()
                : findings;
    }

    /** The pack's share of the typed values. */
    private Map<String, String> typed(PackFieldSet fields, OrganisationId brand) {
        Map<String, String> named = new HashMap<>();
        input.values().forEach((name, value) -> {
            String local = BrandOwnRulePack.untagged(name, brand);
            if (fields.pack().owns(local) && !value.isBlank()) {
                named.put(local, value);
                takenNames.add(name);
            }
        });
        return fields.canonical(named);
    }

    /** One document serves all goods of a step, so they must have one result. */
    private void keep(OrganisationId brand, Map<String, String> result) {
        Map<String, String> kept = values.computeIfAbsent(brand, first -> new HashMap<>());
        result.forEach((name, value) -> {
            if (!kept.computeIfAbsent(name, first -> value).equals(value)) {
                refusals.add(new MovementRefusal("", "own-rules.mixed-results"));
            }
        });
    }

    private String name(PackDescription pack, SelectionBrandShare share) {
        if ((movement.act() == AuthorisableAct.ASSEMBLE || movement.act() == AuthorisableAct.DISASSEMBLE)
                && !share.equals(movement.shares().getFirst())) {
            return movement.act() == AuthorisableAct.ASSEMBLE ? "build-in" : "take-out";
        }
        return pack.businessStep(step(share.party().tenant()))
                .map(BusinessStep::id)
                .orElse(movement.act().written());
    }

    private static MovementRefusal blocked(MovementRefusalReason why, SimilarItemGroup group, String other) {
        return MovementObstacle.of(why, items(group), other).refusal();
    }

    private static ItemRangeOrUnit items(SimilarItemGroup group) {
        return ItemRangeOrUnit.items(
                group.ref(), group.run().first(), group.run().last());
    }

    private void refuse(BilingualText words) {
        refusals.add(new MovementRefusal("", "packs.said").withArguments(words));
    }
}
