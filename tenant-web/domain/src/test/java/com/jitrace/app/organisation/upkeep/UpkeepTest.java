package com.jitrace.app.organisation.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.TestReadModels;
import com.jitrace.app.organisation.tenancy.UnfinishedWorkTracker;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An organisation is looked at while it may have work, and then left alone. */
class UpkeepTest {
    private final TestApplication application = TestApplication.running();
    private final Databases databases = application.the(Databases.class);
    private final TestOrganisation brand = TestOrganisation.brand(application, "Looked after");

    @Test
    void anIdleOrganisationIsLeftAloneUntilItIsUsedAgain() {
        assertThat(lookedAtAfter(Duration.ofMinutes(10))).contains(brand.id());
        lookedAtAfter(Duration.ofMinutes(10));
        lookedAtAfter(Duration.ofMinutes(10));
        assertThat(lookedAtAfter(Duration.ofMinutes(10))).doesNotContain(brand.id());

        TestSessions.inTransaction(brand.id(), Sql.of("SELECT 1")::number);
        assertThat(lookedAtAfter(UnfinishedWorkTracker.LOOK_EACH)).contains(brand.id());
    }

    @Test
    void aReadModelThatWasLeftBehindFollowsWithoutANewBlock() {
        long height = height();
        TestReadModels.empty(brand.id());
        assertThat(height()).isZero();

        lookedAtAfter(UnfinishedWorkTracker.LOOK_EACH);
        assertThat(height()).isEqualTo(height);
    }

    private long height() {
        return databases
                .inTransaction(brand.id(), application.the(ReadModelQueries.class)::cursor)
                .height();
    }

    private List<OrganisationId> lookedAtAfter(Duration time) {
        application.clock().move(time);
        return application.upkeep();
    }
}
