package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Provisioning;
import com.jitrace.app.sync.readmodel.ReadModelWriter;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.chain.gateway.ChainGateway;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class BrokenDatabaseTest {
    private final TestApplication application = TestApplication.running();
    private final Projector projector = application.the(Projector.class);
    private final Databases databases = application.the(Databases.class);

    @Test
    void theOthersGoOnAndTheOneThatIsBehindIsNamedOnceAndCatchesUp() {
        OrganisationId first = TestOrganisation.brand(application, "First").id();
        OrganisationId second = TestOrganisation.brand(application, "Second").id();
        // each of them once, because one comes before the other
        breakOneOf(first, second);
        breakOneOf(second, first);
    }

    private void breakOneOf(OrganisationId broken, OrganisationId sound) {
        long head = application.the(ChainGateway.class).head().height();
        for (OrganisationId each : List.of(broken, sound)) {
            application.the(Provisioning.class).emptyReadModel(each);
        }
        change(broken, "update rm_cursor set id = 2");
        Told told = new Told(broken.value());
        Logger log = Logger.getLogger(Projector.class.getName());
        log.addHandler(told);
        try {
            projector.round();
            projector.round();
            projector.catchUp();
            assertThat(height(sound)).isEqualTo(head);
            assertThat(projector.behind()).containsExactly(broken);
            assertThat(told.lines).hasSize(1);
        } finally {
            log.removeHandler(told);
            change(broken, "update rm_cursor set id = 1");
        }
        projector.catchUp();
        assertThat(projector.behind()).isEmpty();
        assertThat(height(broken)).isEqualTo(head);
    }

    private void change(OrganisationId organisation, String sql) {
        assertThat(databases.<Integer>of(
                        organisation,
                        session -> session.createNativeMutationQuery(sql).executeUpdate()))
                .isEqualTo(1);
    }

    private long height(OrganisationId organisation) {
        return databases.of(
                organisation,
                session -> new ReadModelWriter(session).cursorToMove().height());
    }

    /** Keeps the lines that name an organisation. */
    private static final class Told extends Handler {
        private final String name;
        private final List<String> lines = new ArrayList<>();

        Told(String name) {
            this.name = name;
        }

        @Override
        public void publish(LogRecord line) {
            if (line.getMessage().contains(name)) {
                lines.add(line.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
