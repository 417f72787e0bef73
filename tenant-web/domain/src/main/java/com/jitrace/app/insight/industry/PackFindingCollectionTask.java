package com.jitrace.app.insight.industry;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.PackCaller;
import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.extension.PackStepCursorRepository;
import com.jitrace.app.extension.editing.RuleSetAnchorTask;
import com.jitrace.app.goods.context.SimilarItemGroup;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.spi.packfile.Facts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets packs react to final steps, and stores what they find. Their rules are asked once more, so that the brand also hears of warnings that a partner
 * saw, and of steps that came by another node of the chain. It is a scheduled task, because a subscriber would cost each sale of each brand a transaction.
 */
@ApplicationScoped
public class PackFindingCollectionTask implements ScheduledTask {
    private static final int STEPS_PER_TRANSACTION_MAX = 100;
    /** Then other organisations' scheduled tasks get their turn. */
    private static final Duration TURN_MAX = Duration.ofSeconds(5);

    private record Found(ItemJourneyStep step, SimilarItemGroup goods, PackFinding finding) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final StepRuleReplay stepRuleReplay;
    private final PackCaller packCaller;
    private final EventPublisher eventPublisher;
    private final RuleSetAnchorTask ruleSetAnchorTask;
    private final PackStepCursorRepository packStepCursorRepository;
    private final PackFindingRepository packFindingRepository;
    private final ItemEventRepository itemEventRepository;

    @Inject
    PackFindingCollectionTask(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            StepRuleReplay stepRuleReplay,
            PackCaller packCaller,
            EventPublisher eventPublisher,
            RuleSetAnchorTask ruleSetAnchorTask,
            PackStepCursorRepository packStepCursorRepository,
            PackFindingRepository packFindingRepository,
            ItemEventRepository itemEventRepository) {
        this.ruleSetAnchorTask = ruleSetAnchorTask;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.stepRuleReplay = stepRuleReplay;
        this.packCaller = packCaller;
        this.eventPublisher = eventPublisher;
        this.packStepCursorRepository = packStepCursorRepository;
        this.packFindingRepository = packFindingRepository;
        this.itemEventRepository = itemEventRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> packStepCursorRepository
                        .position()
                        .filter(last -> !itemEventRepository.after(last, 1).isEmpty())
                        .isPresent()
                ? 0
                : NEVER;
    }

    @Override
    public void run(OrganisationId brand) {
        long begun = System.nanoTime();
        boolean more = true;
        while (more && System.nanoTime() - begun < TURN_MAX.toNanos()) {
            more = databases
                    .readOnly(brand, packStepCursorRepository::position)
                    .map(last -> reviewAfter(brand, last))
                    .orElse(false);
        }
    }

    /** False when there were no further steps. */
    private boolean reviewAfter(OrganisationId brand, ItemJourneyStep.Id last) {
        List<ItemJourneyStep> steps =
                databases.readOnly(brand, () -> itemEventRepository.after(last, STEPS_PER_TRANSACTION_MAX));
        if (steps.isEmpty()) {
            return false;
        }
        // these steps may follow a note that has not put its version in force yet
        ruleSetAnchorTask.run(brand);
        PartyId brandParty = organisationDirectory.brandParty(brand);
        List<Found> found = new ArrayList<>();
        for (StepRuleReplay.Replayed one : stepRuleReplay.of(brand, brandParty, steps)) {
            review(one).forEach(finding -> found.add(new Found(one.event(), one.goods(), finding)));
        }
        return databases.inTransaction(brand, () -> {
            if (packStepCursorRepository.move(last, steps.getLast().id())) {
                found.forEach(one -> store(one));
            }
            return true;
        });
    }

    /** A pack that reacts has said what the brand should hear. */
    private List<PackFinding> review(StepRuleReplay.Replayed one) {
        boolean failedAtPartner = one.after().pack().isOwn()
                && !one.step().by().isBrand()
                && "no".equals(one.step().values().byId().get(Facts.PASSED));
        List<PackFinding> reactions =
                failedAtPartner ? List.of(BrandOwnRulePack.NOT_PASSED) : packCaller.reactTo(one.after());
        if (!reactions.isEmpty()) {
            return reactions;
        }
        return packCaller.checkStepAndRelease(one.before(), one.step()).stream()
                .filter(finding -> !finding.isNote())
                .toList();
    }

    private void store(Found found) {
        PackFinding finding = found.finding();
        ItemJourneyStep step = found.step();
        packFindingRepository.add(
                step, finding, found.goods().name(), found.goods().run().count());
        eventPublisher.publish(new StepFlaggedEvent(
                step.entry(),
                finding.pack(),
                finding.code(),
                finding.severity().name(),
                found.goods().name(),
                finding.text().english()));
    }
}
