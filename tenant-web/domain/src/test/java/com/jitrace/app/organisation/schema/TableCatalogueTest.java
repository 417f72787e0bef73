package com.jitrace.app.organisation.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The declarations agree with the migrated databases. */
class TableCatalogueTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Sql OWN_TABLES = Sql.of(
            "SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name NOT LIKE '%schema_history'");

    private final TableCatalogue catalogue = APPLICATION.the(TableCatalogue.class);

    @Test
    void theControlDatabaseHasTheDeclaredTables() {
        assertThat(catalogue.ofControlDatabase())
                .extracting(DatabaseTable::name)
                .containsExactlyInAnyOrderElementsOf(TestSessions.inControlTransaction(OWN_TABLES::texts));
    }

    @Test
    void anOrganisationHasTheDeclaredTablesAndCountsTheChangesOfTheVersionedOnes() {
        OrganisationId brand = TestOrganisation.brand(APPLICATION, "Declared").id();
        List<String> counted =
                TestSessions.inTransaction(brand, Sql.of("SELECT name FROM table_version WHERE name <> '*'")::texts);

        assertThat(catalogue.ofOrganisations())
                .extracting(DatabaseTable::name)
                .containsExactlyInAnyOrderElementsOf(TestSessions.inTransaction(brand, OWN_TABLES::texts));
        assertThat(catalogue.ofOrganisations().stream().flatMap(table -> table.versionName().stream()))
                .containsExactlyInAnyOrderElementsOf(counted);
    }
}
