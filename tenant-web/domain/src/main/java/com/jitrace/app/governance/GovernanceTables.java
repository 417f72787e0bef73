package com.jitrace.app.governance;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class GovernanceTables implements TableOwner {
    private static final Duration APPLICATION_KEPT = Duration.ofDays(365);

    private static final Duration UNVALIDATED_KEPT = Duration.ofDays(30);

    /** In canonical JSON, which the functions of the database for JSON would not keep. */
    private static final String TEXT = "\"([^\"\\\\]|\\\\.)*\"";

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("applicant_mailbox"),
                DatabaseTable.ofControlDatabase("application")
                        .deletedAfter(APPLICATION_KEPT, "created_at", "state = 'DECLINED'")
                        .deletedAfter(APPLICATION_KEPT, "term_from", "state <> 'PROPOSED'")
                        .deletedAfter(UNVALIDATED_KEPT, "term_from", "state = 'OPEN' AND proved_at = 0"),
                DatabaseTable.ofControlDatabase("partner_request"),
                DatabaseTable.ofControlDatabase("proposal")
                        .erasedAfter(
                                APPLICATION_KEPT,
                                "expires_at",
                                "kind = 'BRAND' AND content LIKE '%\"login\":%'",
                                "content = REGEXP_REPLACE(content, ?, '')",
                                "\"(contact|login)\":" + TEXT + ","),
                DatabaseTable.ofControlDatabase("proposal_signature"),
                DatabaseTable.ofOrganisation("sent_proposal"));
    }
}
