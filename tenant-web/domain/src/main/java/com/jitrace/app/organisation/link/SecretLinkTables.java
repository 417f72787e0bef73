package com.jitrace.app.organisation.link;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class SecretLinkTables implements TableOwner {
    /** Longer than an exported list of codes, whose links are counted. */
    private static final Duration KEPT_AFTER_EXPIRY = Duration.ofDays(30);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofControlDatabase("secret_link")
                        .withKey("hash")
                        .deletedAfter(KEPT_AFTER_EXPIRY, "expires_at")
                        // anybody can apply, so the links of deleted applications must not pile up
                        .deletedAfter(
                                Duration.ZERO,
                                "created_at",
                                "purpose = 'APPLICATION' AND subject NOT IN (SELECT a.id FROM application a)"),
                DatabaseTable.ofOrganisation("secret_link")
                        .withKey("hash")
                        .deletedAfter(KEPT_AFTER_EXPIRY, "expires_at"));
    }
}
