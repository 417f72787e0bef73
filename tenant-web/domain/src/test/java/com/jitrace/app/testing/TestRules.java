package com.jitrace.app.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.extension.editing.RuleSetAnchorTask;
import com.jitrace.app.extension.editing.RuleSetDraftService;
import com.jitrace.app.extension.editing.RuleSetPublicationService;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.table.SaveResult;
import java.nio.charset.StandardCharsets;

/** Puts a brand's pack file in force as its administrator would. */
public final class TestRules {
    private TestRules() {}

    /** Imports it, tries it and publishes it, unless it is in force. */
    public static void publish(SignedInUser administrator, String json) {
        TestApplication application = TestApplication.running();
        assertThat(application.as(
                        administrator,
                        () -> application
                                .the(RuleSetDraftService.class)
                                .importFile(json.getBytes(StandardCharsets.UTF_8))))
                .isInstanceOf(SaveResult.Stored.class);
        RuleSetPublicationService publication = application.the(RuleSetPublicationService.class);
        if (application.as(administrator, publication::startDryRun).isEmpty()) {
            return;
        }
        application.settleAndPublish();
        assertThat(application.as(administrator, publication::publish)).isInstanceOf(SaveResult.Stored.class);
        application.settleAndPublish();
        application.the(RuleSetAnchorTask.class).run(administrator.organisation());
    }
}
