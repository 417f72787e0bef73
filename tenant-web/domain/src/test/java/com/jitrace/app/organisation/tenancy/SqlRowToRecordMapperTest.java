package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.testing.TestSessions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class SqlRowToRecordMapperTest {
    private record Member(
            OrganisationId id,
            Organisation.Kind kind,
            long createdAt,
            boolean ended,
            Optional<String> domain,
            Optional<Integer> sites) {}

    private record Total(long items) {}

    private record Holding(PartyId party, Optional<ProductId> product, BatchRef ref) {}

    @Test
    void componentsTakeTheColumnsOfTheirNames() {
        OrganisationId id = new OrganisationId("a".repeat(32));
        Sql query = Sql.of(
                "SELECT 7 AS created_at, 'x' AS other, NULL AS sites, 'BRAND' AS kind, 1 = 1 AS ended, 'a.example' AS domain, ? AS id",
                id.value());
        assertThat(read(query, Member.class))
                .containsExactly(
                        new Member(id, Organisation.Kind.BRAND, 7, true, Optional.of("a.example"), Optional.empty()));
    }

    @Test
    void idsAreBoundAndReadWithTheirTypes() {
        Holding holding = new Holding(
                new PartyId("a".repeat(32)), Optional.of(new ProductId("b".repeat(32))), new BatchRef("7F3KQ"));
        Sql query = Sql.of(
                "SELECT ? AS party, ? AS product, ? AS ref",
                holding.party(),
                holding.product().orElseThrow(),
                holding.ref());

        assertThat(read(query, Holding.class)).containsExactly(holding);
    }

    @Test
    void anIdThatTheColumnCannotHoldFindsNothing() {
        Sql query = Sql.of("SELECT COUNT(*) AS items FROM party WHERE id = ?", new PartyId("茅台"));

        assertThat(read(query, Total.class)).containsExactly(new Total(0));
    }

    @Test
    void aMissingColumnIsNamed() {
        assertThatThrownBy(() -> read(Sql.of("SELECT 1 AS item"), Total.class))
                .hasMessageStartingWith("Total.items has no column");
    }

    @Test
    void nullIsNotReadAsZero() {
        assertThatThrownBy(() -> read(Sql.of("SELECT NULL AS items"), Total.class))
                .hasMessageStartingWith("Total.items is NULL");
    }

    private static <R extends Record> List<R> read(Sql query, Class<R> type) {
        return TestSessions.readOnlyControl(session -> query.list(session, type));
    }
}
