package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.OutboxSender;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.chain.gateway.ChainGateway;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
        TestOrganisation first = TestOrganisation.brand(application, "First");
        TestOrganisation second = TestOrganisation.brand(application, "Second");
        // each of them once, because one comes before the other
        breakOneOf(first, second, 1);
        breakOneOf(second, first, 2);
    }

    private void breakOneOf(TestOrganisation one, TestOrganisation other, int item) {
        long head = certifyAProductOf(List.of(one, other), item);
        OrganisationId broken = one.id();
        OrganisationId sound = other.id();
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
        assertThat(TestSessions.<Integer>inTransaction(
                        organisation,
                        session -> session.createNativeMutationQuery(sql).executeUpdate()))
                .isEqualTo(1);
    }

    private long height(OrganisationId organisation) {
        return databases.inTransaction(
                organisation,
                () -> application.the(ReadModelQueries.class).cursor().height());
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

    /** Returns the height of the block, which is not projected yet. */
    private long certifyAProductOf(List<TestOrganisation> brands, int item) {
        for (TestOrganisation brand : brands) {
            ProductForm form = new ProductForm(brand.gtin(item), "Tea", "", Map.of(), List.of(), List.of(), List.of());
            brand.as(
                    Role.BRAND_ADMIN,
                    () -> application.the(ProductService.class).take(form));
            application.the(OutboxSender.class).round(brand.id());
        }
        application.certify();
        return application.the(ChainGateway.class).head().height();
    }
}
