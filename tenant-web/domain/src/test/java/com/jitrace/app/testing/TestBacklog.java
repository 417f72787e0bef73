package com.jitrace.app.testing;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.chain.entry.DocumentCommitmentStatement;
import com.jitrace.chain.entry.Statement;
import java.util.List;
import java.util.stream.IntStream;

/** Fills a brand's outbox with decisions that stay pending until the test settles. */
public final class TestBacklog {
    /** One more than a page of the outbox has. */
    private static final int DECISIONS = 201;

    private TestBacklog() {}

    /** Adds notes that concern no goods, so that the next decision stands behind a long backlog. */
    public static void fill(OrganisationId brand) {
        add(
                brand,
                IntStream.range(0, DECISIONS)
                        .<Statement>mapToObj(number -> new DocumentCommitmentStatement("%064x".formatted(number)))
                        .toList());
    }

    /** Adds each statement as a decision of its own. */
    public static void add(OrganisationId brand, List<Statement> statements) {
        TestApplication application = TestApplication.running();
        PartyId party = application.the(OrganisationDirectory.class).brandParty(brand);
        Outbox outbox = application.the(Outbox.class);
        application
                .the(Databases.class)
                .inTransaction(
                        brand,
                        () -> statements.stream()
                                .map(statement -> outbox.addAgain(brand, party, statement))
                                .toList());
    }
}
