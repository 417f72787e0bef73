package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the rules about a round of steps, stage by stage, and gives each step the refusals and findings that concern it. */
@ApplicationScoped
class StepRuleEvaluator {

    private final MovementRules rules;
    private final StepCustodyChecker stepCustodyChecker;
    private final MovementDetailsValidator movementDetailsValidator;
    private final SaleTerritoryChecker saleTerritoryChecker;

    @Inject
    StepRuleEvaluator(
            MovementRules rules,
            StepCustodyChecker stepCustodyChecker,
            MovementDetailsValidator movementDetailsValidator,
            SaleTerritoryChecker saleTerritoryChecker) {
        this.saleTerritoryChecker = saleTerritoryChecker;
        this.rules = rules;
        this.stepCustodyChecker = stepCustodyChecker;
        this.movementDetailsValidator = movementDetailsValidator;
    }

    void judge(MovementDraft draft, IndependentStepGroup round, AuthorisableAct act) {
        int checkedTogether = 0;
        for (MovementRule.Stage stage : MovementRule.Stage.values()) {
            boolean needsState = stage == MovementRule.Stage.CUSTODY || stage == MovementRule.Stage.PACKS;
            List<PlannedStep> open = round.accepted();
            if (stage == MovementRule.Stage.CUSTODY) {
                stepCustodyChecker.check(draft, round);
                checkedTogether = open.size();
            }
            List<MovementRule> asked = rules.of(stage, Movement.Procedure.PLAIN, act);
            if (!asked.isEmpty()) {
                boolean singly = draft.rowsAreRequests
                        && stage == MovementRule.Stage.PACKS
                        && asked.stream().anyMatch(rule -> rule.seesEachRequestAlone(brands(open)));
                IndependentStepGroup.grouped(
                                open.stream()
                                        .filter(one -> one.predictable || !needsState)
                                        .toList(),
                                one -> MovementRuleInput.of(one, stage))
                        .forEach((question, steps) -> (singly ? steps.stream().map(List::of) : Stream.of(steps))
                                .forEach(together ->
                                        decide(draft, round, together, some -> ask(draft, asked, question, some))));
            }
        }
        movementDetailsValidator.check(draft, round);
        // without the refused steps, the others may no longer fill their case
        while (round.accepted().size() < checkedTogether) {
            checkedTogether = round.accepted().size();
            stepCustodyChecker.check(draft, round);
        }
        if (act == AuthorisableAct.SELL) {
            saleTerritoryChecker.check(draft, round.accepted());
        }
    }

    private static Set<OrganisationId> brands(List<PlannedStep> steps) {
        return steps.stream()
                .flatMap(one -> one.goods.stream())
                .map(share -> share.party().tenant())
                .collect(Collectors.toSet());
    }

    private static MovementRuleResult ask(
            MovementDraft draft, List<MovementRule> asked, MovementRuleInput question, List<PlannedStep> steps) {
        MovementRuleResult ruling = question.about(steps, draft.earlier).stream()
                .flatMap(movement -> asked.stream().map(rule -> rule.judge(draft.self, movement)))
                .reduce(MovementRuleResult.of(List.of()), MovementRuleResult::and);
        return question.alreadyHappened() ? ruling.afterTheSale() : ruling;
    }

    /** Asks again without the refused steps, because a rule may stop at its first kind of refusal. */
    private static void decide(
            MovementDraft draft,
            IndependentStepGroup round,
            List<PlannedStep> steps,
            Function<List<PlannedStep>, MovementRuleResult> ask) {
        List<PlannedStep> open = steps;
        while (!open.isEmpty()) {
            MovementRuleResult ruling = ask.apply(open);
            if (ruling.refusals().isEmpty()) {
                keep(round, open, ruling);
                ruling.stops()
                        .forEach(stop -> round.forEachWith(
                                stop.goods(), (one, items) -> one.stopped.add(draft.goods, stop.why(), items)));
                return;
            }
            Set<PlannedStep> refused = new HashSet<>();
            if (open.size() > 1) {
                refuseByItems(round, ruling, refused);
            }
            if (refused.isEmpty()) {
                refuseByProducts(open, ask, refused);
            }
            if (open.stream().noneMatch(refused::contains)) {
                open.forEach(one -> ruling.refusals().forEach(one::refuse));
                return;
            }
            open = open.stream().filter(one -> !refused.contains(one)).toList();
        }
    }

    private static void keep(IndependentStepGroup round, List<PlannedStep> steps, MovementRuleResult ruling) {
        if (!ruling.documents().isEmpty()) {
            steps.forEach(one -> one.keep(ruling.documents()));
        }
        ruling.remarks()
                .forEach(remark ->
                        round.forEachWith(remark.goods(), (one, items) -> one.findings.add(remark.finding())));
    }

    private static void refuseByItems(IndependentStepGroup round, MovementRuleResult ruling, Set<PlannedStep> refused) {
        for (MovementRefusal refusal : ruling.refusals()) {
            refusal.blocked()
                    .ifPresent(blocked -> round.forEachWith(blocked.goods(), (one, items) -> {
                        one.refuse(refusal.about(items));
                        refused.add(one);
                    }));
        }
    }

    /** A refusal that names no items, like a missing authorisation, may concern only some of the products. */
    private static void refuseByProducts(
            List<PlannedStep> steps, Function<List<PlannedStep>, MovementRuleResult> ask, Set<PlannedStep> refused) {
        Collection<List<PlannedStep>> byProducts =
                IndependentStepGroup.grouped(steps, PlannedStep::products).values();
        if (byProducts.size() == 1) {
            return;
        }
        for (List<PlannedStep> some : byProducts) {
            ask.apply(some).refusals().stream()
                    .filter(refusal -> refusal.blocked().isEmpty())
                    .forEach(refusal -> {
                        some.forEach(one -> one.refuse(refusal));
                        refused.addAll(some);
                    });
        }
    }
}
