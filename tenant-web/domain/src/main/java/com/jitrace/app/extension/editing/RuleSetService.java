package com.jitrace.app.extension.editing;

import com.jitrace.app.extension.ruleset.PublishedRuleSet;
import com.jitrace.app.extension.ruleset.RuleDryRunResult;
import com.jitrace.app.extension.ruleset.RuleSetDraft;
import com.jitrace.app.extension.ruleset.RuleSetRepository;
import com.jitrace.app.extension.ruleset.RuleSetVersion;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.spi.packfile.PackFile;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the signed-in brand's versions and its draft. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class RuleSetService {
    private static final int VERSIONS_MAX = 50;

    /**
     * @param published the version in force, or a newer one that waits for the chain
     * @param versions the newest ones first
     * @param products names by GTIN: of the products in the edited rules, and of those that a form offers
     */
    public record Overview(
            PackFile published,
            Optional<PackFile> draft,
            Optional<RuleDryRunResult> dryRun,
            List<RuleSetVersion> versions,
            Map<String, String> products) {
        /** What the forms change. */
        public PackFile edited() {
            return draft.orElse(published);
        }

        public boolean needsDryRun() {
            return dryRun.isEmpty()
                    && draft.filter(file -> RuleSetPublicationService.needsDryRun(file, published))
                            .isPresent();
        }
    }

    private final UnitOfWork unitOfWork;
    private final RuleSetRepository ruleSets;
    private final RuleSetAnchorTask ruleSetAnchorTask;
    private final RuleProductResolver ruleProductResolver;

    @Inject
    RuleSetService(
            UnitOfWork unitOfWork,
            RuleSetRepository ruleSets,
            RuleSetAnchorTask ruleSetAnchorTask,
            RuleProductResolver ruleProductResolver) {
        this.ruleProductResolver = ruleProductResolver;
        this.ruleSetAnchorTask = ruleSetAnchorTask;
        this.unitOfWork = unitOfWork;
        this.ruleSets = ruleSets;
    }

    /** Does not wait for the next maintenance to put a version in force whose note is final. */
    public Overview overview() {
        ruleSetAnchorTask.run(unitOfWork.user().organisation());
        return unitOfWork.inTransaction(() -> {
            RuleSetDraft draft = ruleSets.draft();
            PackFile published =
                    ruleSets.newest().map(PublishedRuleSet::getFile).orElse(PackFile.EMPTY);
            return new Overview(
                    published,
                    draft.getFile(),
                    draft.getDryRun(),
                    ruleSets.versions(VERSIONS_MAX),
                    ruleProductResolver.names(draft.getFile().orElse(published)));
        });
    }

    /** The JSON of a version as its note commits to it; of the draft for the number 0. */
    public Optional<String> export(int number) {
        return unitOfWork.readOnly(() -> number == 0 ? ruleSets.draft().getContent() : ruleSets.contentOf(number));
    }
}
