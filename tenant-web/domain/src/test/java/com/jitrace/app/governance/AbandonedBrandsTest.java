package com.jitrace.app.governance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.chain.entry.CanonicalJson;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AbandonedBrandsTest {
    private final TestApplication application = TestApplication.running();
    private final OrganisationDirectory organisationDirectory = application.the(OrganisationDirectory.class);

    @Test
    void theNextProposalDropsOnlyDatabasesThatNobodyCanGet() {
        OrganisationId abandoned = proposed(organisationDirectory.prepare(), Duration.ofDays(-2));
        OrganisationId justExpired = proposed(organisationDirectory.prepare(), Duration.ofMinutes(-1));
        OrganisationId admitted =
                proposed(TestOrganisation.brand(application, "Admitted").id(), Duration.ofDays(-2));

        TestOrganisation.brand(application, "Next");

        assertThat(products(justExpired)).isZero();
        assertThat(products(admitted)).isZero();
        assertThatThrownBy(() -> products(abandoned)).hasStackTraceContaining("Unknown database");
    }

    private long products(OrganisationId id) {
        return TestSessions.inTransaction(id, Sql.of("SELECT COUNT(*) FROM product")::number);
    }

    private OrganisationId proposed(OrganisationId id, Duration openFor) {
        long now = application.clock().millis();
        GovernanceProposal proposal = new GovernanceProposal(
                        id.value(),
                        GovernanceProposal.Kind.BRAND,
                        "Unsigned",
                        List.of(),
                        CanonicalJson.EMPTY.with("organisation", id.value()))
                .by(TestOrganisation.operator(application).person(Role.OPERATOR), now, now + openFor.toMillis());
        return TestSessions.inControlTransaction(session -> {
            session.persist(proposal);
            return id;
        });
    }
}
