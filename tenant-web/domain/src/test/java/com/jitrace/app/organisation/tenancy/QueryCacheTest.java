package com.jitrace.app.organisation.tenancy;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.sql.PreparedStatement;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.hibernate.Session;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueryCacheTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final OrganisationId ONE =
            TestOrganisation.brand(APPLICATION, "Cached").id();
    private static final Sql COLOURS = Sql.of("SELECT colour FROM brand_colour");

    private final QueryCache.Query<List<String>> query = new QueryCache.Query<>("brand_colour");
    private final Databases databases = APPLICATION.the(Databases.class);
    private final QueryCache cache = APPLICATION.the(QueryCache.class);

    @BeforeEach
    void cacheOneColour() {
        commit("REPLACE INTO brand_colour (id, colour) VALUES (1, '#111111')");
        assertThat(read()).containsExactly("#111111");
    }

    @Test
    void aChangeOfAnotherTableCostsNoNewQuery() {
        commit("DELETE FROM brand_words");
        assertThat(APPLICATION.count(this::read).statements())
                .isEqualTo(APPLICATION.count(() -> {}).statements());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE brand_colour SET colour = '#222222'",
                "update brand_colour c1_0 set colour = '#222222'",
                "delete c1_0 from brand_colour c1_0",
                "DELETE FROM brand_colour WHERE id = 1",
                "INSERT INTO brand_colour (id, colour) VALUES (1, '') ON DUPLICATE KEY UPDATE colour = '#222222'",
                "UPDATE rm_cursor r JOIN brand_colour c ON c.id = r.id SET c.colour = '#222222'",
                "DELETE c FROM rm_cursor r JOIN brand_colour c ON c.id = r.id"
            })
    void aCommittedChangeShowsAtOnce(String change) {
        commit(change);
        assertThat(read()).doesNotContain("#111111");
    }

    @Test
    void aChangeByAnotherNodeShowsAfterASecond() {
        changeAsAnotherNode();
        assertThat(read()).containsExactly("#111111");
        APPLICATION.clock().move(QueryCache.AGE_MAX);
        assertThat(read()).containsExactly("#333333");
    }

    @Test
    void anUnchangedTableIsNotReadAgainAfterASecond() {
        APPLICATION.clock().move(QueryCache.AGE_MAX);
        read();
        pastThisNode("UPDATE brand_colour SET colour = '#444444'");

        APPLICATION.clock().move(QueryCache.AGE_MAX);

        assertThat(read()).containsExactly("#111111");
    }

    @Test
    void aCommitOutdatesTheResultsOfOtherNodes() {
        QueryCache otherNode = new QueryCache(APPLICATION.clock(), APPLICATION.the(Session.class));
        Supplier<List<String>> there =
                () -> otherNode.get(query, List.of(), () -> COLOURS.texts(APPLICATION.the(Session.class)));
        assertThat(databases.readOnly(ONE, there)).containsExactly("#111111");

        commit("UPDATE brand_colour SET colour = '#222222'");
        APPLICATION.clock().move(QueryCache.AGE_MAX);

        assertThat(databases.readOnly(ONE, there)).containsExactly("#222222");
    }

    @Test
    void aQueryWithAnUnlistedTableIsReadAgainAfterASecond() {
        QueryCache.Query<List<String>> busy = new QueryCache.Query<>("brand_colour", "outbox");
        Supplier<List<String>> colours =
                () -> cache.get(busy, List.of(), () -> COLOURS.texts(APPLICATION.the(Session.class)));
        databases.readOnly(ONE, colours);
        pastThisNode("UPDATE brand_colour SET colour = '#444444'");

        APPLICATION.clock().move(QueryCache.AGE_MAX);

        assertThat(databases.readOnly(ONE, colours)).containsExactly("#444444");
    }

    @Test
    void aTransactionAlwaysReads() {
        changeAsAnotherNode();
        assertThat(TestSessions.<List<String>>inTransaction(ONE, this::colours)).containsExactly("#333333");
    }

    @Test
    void whatIsReadDuringACommitIsNotUsedAfterIt() {
        TestSessions.readOnly(ONE, session -> {
            cache.committing(session, Set.of("brand_colour"), () -> {
                colours(session);
                changeAsAnotherNode();
                assertThat(colours(session)).containsExactly("#333333");
            });
            return assertThat(cache.ifPresent(query, List.of())).isEmpty();
        });
    }

    @Test
    void oneOrganisationIsToldNothingOfAnother() {
        OrganisationId other = TestOrganisation.brand(APPLICATION, "Not cached").id();
        read();
        assertThat(TestSessions.<List<String>>readOnly(other, this::colours)).isEmpty();
    }

    private List<String> read() {
        return TestSessions.readOnly(ONE, this::colours);
    }

    private List<String> colours(Session session) {
        return cache.get(query, List.of(), () -> COLOURS.texts(session));
    }

    private void commit(String change) {
        TestSessions.inTransaction(ONE, session -> {
            Sql.of(change).execute(session);
            return true;
        });
    }

    private void changeAsAnotherNode() {
        pastThisNode("UPDATE brand_colour SET colour = '#333333'");
        pastThisNode("UPDATE table_version SET version = version + 1 WHERE name = 'brand_colour'");
    }

    private void pastThisNode(String sql) {
        TestSessions.inTransaction(
                ONE,
                session -> session.doReturningWork(connection -> {
                    try (PreparedStatement change = connection.prepareStatement(sql)) {
                        return change.executeUpdate();
                    }
                }));
    }
}
