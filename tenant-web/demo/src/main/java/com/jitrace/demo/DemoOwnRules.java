package com.jitrace.demo;

import com.jitrace.app.extension.editing.RuleSetDraftService;
import com.jitrace.app.extension.editing.RuleSetPublicationService;
import com.jitrace.app.extension.editing.RuleSetService;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Publishes a pack file of the demo as the own fields and rules of the signed-in administrator's brand. */
@ApplicationScoped
class DemoOwnRules {

    private final RuleSetDraftService draftService;
    private final RuleSetPublicationService publicationService;
    private final RuleSetService ruleSetService;

    @Inject
    DemoOwnRules(
            RuleSetDraftService draftService,
            RuleSetPublicationService publicationService,
            RuleSetService ruleSetService) {
        this.draftService = draftService;
        this.publicationService = publicationService;
        this.ruleSetService = ruleSetService;
    }

    void publish(OrganisationId brand, String file, DemoGoodsJourney.ChainWait done) {
        stored(draftService.importFile(DemoResources.bytes(file)));
        if (ruleSetService.overview().needsDryRun()) {
            publicationService.startDryRun();
            done.until(() -> !ruleSetService.overview().needsDryRun());
        }
        // a start that was interrupted has published it already
        if (ruleSetService.overview().draft().isPresent()) {
            stored(publicationService.publish()).submissions().forEach(row -> done.untilFinal(brand, row));
        }
        // reading the versions puts one in force whose note is final
        ruleSetService.overview();
    }

    static SaveResult.Stored stored(SaveResult result) {
        if (result instanceof SaveResult.Stored stored) {
            return stored;
        }
        throw new IllegalStateException("a part of the demo was not stored: " + result);
    }
}
