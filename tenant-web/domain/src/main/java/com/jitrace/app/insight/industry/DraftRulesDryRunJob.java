package com.jitrace.app.insight.industry;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.editing.RuleSetPublicationService;
import com.jitrace.app.extension.ruleset.RuleDryRunResult;
import com.jitrace.app.extension.ruleset.RuleSetDraft;
import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.goods.context.PackContextPurpose;
import com.jitrace.app.goods.context.PackItemContextFactory;
import com.jitrace.app.goods.context.SimilarItemGroup;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Values;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Replays the brand's recent steps against its draft and the version in force, and looks for the stock that the draft would stop. */
@ApplicationScoped
class DraftRulesDryRunJob implements JobHandler {
    private static final Duration PERIOD = Duration.ofDays(90);
    private static final int STEPS_MAX = 10_000;
    private static final int STEPS_AT_ONCE_MAX = 100;
    private static final int STOCK_RUNS_MAX = 10_000;

    private final Databases databases;
    private final Clock clock;
    private final OrganisationDirectory organisationDirectory;
    private final RuleSetRepository ruleSets;
    private final StepRuleReplay stepRuleReplay;
    private final PackItemContextFactory packItemContextFactory;
    private final ReadModelQueries readModelQueries;
    private final ItemEventRepository itemEventRepository;

    @Inject
    DraftRulesDryRunJob(
            Databases databases,
            Clock clock,
            OrganisationDirectory organisationDirectory,
            RuleSetRepository ruleSets,
            StepRuleReplay stepRuleReplay,
            PackItemContextFactory packItemContextFactory,
            ReadModelQueries readModelQueries,
            ItemEventRepository itemEventRepository) {
        this.databases = databases;
        this.clock = clock;
        this.organisationDirectory = organisationDirectory;
        this.ruleSets = ruleSets;
        this.stepRuleReplay = stepRuleReplay;
        this.packItemContextFactory = packItemContextFactory;
        this.readModelQueries = readModelQueries;
        this.itemEventRepository = itemEventRepository;
    }

    @Override
    public String kind() {
        return RuleSetPublicationService.DRY_RUN;
    }

    @Override
    public JobResult run(JobRun run) {
        OrganisationId brand = run.organisation();
        RuleSetDraft stored = databases.readOnly(brand, ruleSets::draft);
        if (stored.isEmpty()) {
            return new JobResult.NotDone("own-rules.no-draft", "");
        }
        BrandOwnRulePack draft = new BrandOwnRulePack(0, 0, stored.getFile().orElseThrow());
        BrandOwnRulePack inForce =
                databases.readOnly(brand, packItemContextFactory::packs).own();
        PartyId party = organisationDirectory.brandParty(brand);
        long since = clock.millis() - PERIOD.toMillis();
        List<ItemJourneyStep> steps = databases.readOnly(brand, () -> itemEventRepository.newest(STEPS_MAX)).stream()
                .filter(step -> step.blockTime() >= since)
                .toList();
        List<ItemRun> stock = databases.readOnly(brand, () -> readModelQueries.unsold(STOCK_RUNS_MAX));
        RuleDryRunTally tally = new RuleDryRunTally();
        int done = 0;
        while (done < steps.size()) {
            run.progress(done, steps.size() + stock.size());
            List<ItemJourneyStep> some = steps.subList(done, Math.min(steps.size(), done + STEPS_AT_ONCE_MAX));
            fire(
                    brand,
                    party,
                    some,
                    draft,
                    (rule, one) -> tally.countStep(
                            rule,
                            one.event().entry(),
                            one.goods().name(),
                            one.step().name()));
            fire(
                    brand,
                    party,
                    some,
                    inForce,
                    (rule, one) -> tally.countStepNow(rule, one.event().entry()));
            done += some.size();
        }
        for (Map.Entry<BatchRef, List<ItemRun>> batch : stock.stream()
                .collect(Collectors.groupingBy(ItemRun::ref, TreeMap::new, Collectors.toList()))
                .entrySet()) {
            run.progress(done, steps.size() + stock.size());
            countStock(brand, party, draft, batch.getKey(), batch.getValue(), tally);
            done += batch.getValue().size();
        }
        RuleDryRunResult result = tally.result(
                draft,
                steps.stream().map(ItemJourneyStep::entry).distinct().count(),
                steps.size() < STEPS_MAX && stock.size() < STOCK_RUNS_MAX);
        return databases.inTransaction(brand, () -> {
            RuleSetDraft current = ruleSets.lockDraft();
            if (!current.getContent().equals(stored.getContent())) {
                return new JobResult.NotDone("own-rules.changed-meanwhile", "");
            }
            current.noteDryRun(result);
            return new JobResult.Finished(Optional.empty(), "");
        });
    }

    private void fire(
            OrganisationId brand,
            PartyId party,
            List<ItemJourneyStep> steps,
            BrandOwnRulePack rules,
            BiConsumer<String, StepRuleReplay.Replayed> fired) {
        List<ItemJourneyStep> judged = steps.stream()
                .filter(step -> StepRuleReplay.judges(rules, step))
                .toList();
        for (StepRuleReplay.Replayed one : stepRuleReplay.of(brand, party, judged, step -> rules)) {
            if (one.before().pack().isOwn()) {
                rules.pack()
                        .checkStep(
                                one.step(), one.before().context(), one.before().circumstances())
                        .forEach(finding -> fired.accept(finding.text().key(), one));
            }
        }
    }

    /** As if the brand packed the items, sent them to a new partner, sold them or built them in. */
    private void countStock(
            OrganisationId brand,
            PartyId party,
            BrandOwnRulePack draft,
            BatchRef ref,
            List<ItemRun> runs,
            RuleDryRunTally tally) {
        Set<String> counted = draft.file().rules().stream()
                .filter(RuleDryRunResult::countsStock)
                .map(draft.pack()::code)
                .collect(Collectors.toSet());
        if (counted.isEmpty()) {
            return;
        }
        PackContextPurpose query = PackContextPurpose.of(PackContextPurpose.Purpose.RULES, party, clock.instant())
                .withOwn(Optional.of(draft));
        List<IndexSpan> spans = runs.stream().map(one -> one.run().span()).toList();
        ProcessStep.Party by = new ProcessStep.Party(party.value(), "", true);
        for (SimilarItemGroup group : databases.readOnly(brand, () -> packItemContextFactory.of(query, ref, spans))) {
            group.packs().stream()
                    .filter(item -> item.pack().isOwn())
                    .flatMap(item -> RuleDryRunResult.STEPS_OF_STOCK.stream()
                            .map(name -> new ProcessStep(name, query.now(), "", "", by, Optional.empty(), Values.NONE))
                            .flatMap(step ->
                                    draft.pack().checkStep(step, item.context(), item.circumstances()).stream()))
                    .map(finding -> finding.text().key())
                    .filter(counted::contains)
                    .distinct()
                    .forEach(rule ->
                            tally.countStock(rule, group.name(), group.run().count()));
        }
    }
}
