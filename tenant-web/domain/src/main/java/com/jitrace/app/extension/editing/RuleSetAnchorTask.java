package com.jitrace.app.extension.editing;

import com.jitrace.app.extension.PackStepCursorRepository;
import com.jitrace.app.extension.ruleset.RuleSetDraft;
import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.spi.packfile.PackFile;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Puts a published version in force when its note is final. A refused one becomes the draft again, unless there is a newer draft. */
@ApplicationScoped
public class RuleSetAnchorTask implements ScheduledTask {
    private final Databases databases;
    private final RuleSetRepository ruleSets;
    private final RuleSetAnchorRepository ruleSetAnchorRepository;
    private final PackStepCursorRepository packStepCursorRepository;

    @Inject
    RuleSetAnchorTask(
            Databases databases,
            RuleSetRepository ruleSets,
            RuleSetAnchorRepository ruleSetAnchorRepository,
            PackStepCursorRepository packStepCursorRepository) {
        this.databases = databases;
        this.ruleSets = ruleSets;
        this.ruleSetAnchorRepository = ruleSetAnchorRepository;
        this.packStepCursorRepository = packStepCursorRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> ruleSets.hasPending() ? 0 : NEVER;
    }

    @Override
    public void run(OrganisationId brand) {
        if (!databases.readOnly(brand, ruleSets::hasPending)) {
            return;
        }
        databases.inTransaction(brand, () -> {
            RuleSetDraft draft = ruleSets.lockDraft();
            ruleSets.pending().ifPresent(version -> {
                PackFile file = version.getFile();
                if (ruleSetAnchorRepository.isRefused(version.getOutboxId())) {
                    version.refuse();
                    if (draft.isEmpty()) {
                        draft.replace(file);
                    }
                }
                ruleSetAnchorRepository.leafIndex(version.getOutboxId()).ifPresent(leafIndex -> {
                    version.applyAfter(leafIndex);
                    packStepCursorRepository.follow(file, leafIndex);
                });
            });
            return true;
        });
    }
}
