package com.jitrace.app.extension.editing;

import com.jitrace.app.extension.PackCursorRepository;
import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.extension.ruleset.RuleSetVersion;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.spi.packfile.PackFile;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Puts a published version in force when its note is final. A refused one becomes the draft again, unless there is a newer draft. */
@ApplicationScoped
public class RuleSetNoteTask implements ScheduledTask {
    private final Databases databases;
    private final RuleSetRepository ruleSets;
    private final RuleSetNoteRepository notes;
    private final PackCursorRepository packCursorRepository;

    @Inject
    RuleSetNoteTask(
            Databases databases,
            RuleSetRepository ruleSets,
            RuleSetNoteRepository notes,
            PackCursorRepository packCursorRepository) {
        this.databases = databases;
        this.ruleSets = ruleSets;
        this.notes = notes;
        this.packCursorRepository = packCursorRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> ruleSets.pending().isPresent() ? 0 : NEVER;
    }

    @Override
    public void run(OrganisationId brand) {
        if (databases.readOnly(brand, ruleSets::pending).isEmpty()) {
            return;
        }
        databases.inTransaction(brand, () -> {
            boolean hasDraft = !ruleSets.lockDraft().content().isEmpty();
            ruleSets.pending().ifPresent(version -> {
                PackFile file = ruleSets.file(version.number()).orElseThrow().file();
                if (notes.isRefused(version.outboxId())) {
                    ruleSets.settle(version.number(), RuleSetVersion.VersionState.REFUSED, 0);
                    if (!hasDraft) {
                        ruleSets.storeDraft(Optional.of(file));
                    }
                }
                notes.leafIndex(version.outboxId()).ifPresent(leafIndex -> {
                    ruleSets.settle(version.number(), RuleSetVersion.VersionState.APPLIED, leafIndex);
                    packCursorRepository.follow(file, leafIndex);
                });
            });
            return true;
        });
    }
}
