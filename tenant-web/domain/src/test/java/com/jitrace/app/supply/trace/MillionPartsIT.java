package com.jitrace.app.supply.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.lot.MaterialUnitRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.OwnedByOne;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.rules.ReferenceWork;
import com.jitrace.rules.TestSize;
import java.sql.PreparedStatement;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A read model with a million relations between parts and items (a tenth in the small size), in which a lot is followed and a trace is read. There
 * are 100 lots of 9,000 parts; each of 100,000 assemblies has nine parts from other lots than its neighbours', and goes into one of 100,000
 * finished items.
 */
class MillionPartsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Databases DATABASES = APPLICATION.the(Databases.class);
    private static final OrganisationId MAKER =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private static final String PARTY = "b".repeat(32);
    private static final String PARTS = "7F3KQ";
    private static final String ASSEMBLIES = "8F3KQ";
    private static final String FINISHED = "9F3KQ";
    private static final int ITEMS = TestSize.of("parts.items", 100_000, 10_000);
    private static final long RELATIONS = ITEMS * 10L;
    private static final int PARTS_EACH = 9;
    private static final int LOTS = 100;
    private static final int LOT_PARTS = ITEMS * PARTS_EACH / LOTS;
    private static final int ROUNDS = 7;

    private static final ReadModelQueries model = APPLICATION.the(ReadModelQueries.class);
    private static WhereUsedFinder spread;
    private static AssemblyLinkFinder kinship;

    @BeforeAll
    static void start() {
        OwnedByOne references = new OwnedByOne(DATABASES, MAKER);
        spread = new WhereUsedFinder(
                DATABASES,
                references,
                model,
                APPLICATION.the(MaterialUnitRepository.class),
                APPLICATION.the(PartQueries.class));
        kinship = new AssemblyLinkFinder(
                DATABASES,
                references,
                APPLICATION.the(MaterialUnitRepository.class),
                APPLICATION.the(PartQueries.class));
        TestSessions.inTransaction(MAKER, session -> fill(session));
        // updates the table statistics, which the server would do only some seconds after so many new rows
        TestSessions.inTransaction(MAKER, session -> {
            session.doWork(connection -> {
                try (Statement statement = connection.createStatement()) {
                    statement.execute("ANALYZE TABLE rm_part, rm_run");
                }
            });
            return true;
        });
        // Hibernate's first query loads its parser, which a server has done at its start
        long relations = TestSessions.inTransaction(
                MAKER,
                session -> session.createQuery("select count(*) from InstalledPartRange", Long.class)
                        .getSingleResult());
        assertThat(relations).isEqualTo(RELATIONS);
    }

    /** Part i of a lot is in assembly (i * 11 + lot), which scatters the parts of a lot over the assemblies and the table. */
    private static boolean fill(Session session) {
        session.doWork(connection -> {
            try (PreparedStatement run = connection.prepareStatement(
                            "INSERT INTO rm_run (ref, first_index, last_index, status, custodian, lot) VALUES"
                                    + " (?,?,?,?,?,?)");
                    PreparedStatement part = connection.prepareStatement(
                            "INSERT INTO rm_part (leaf_index, part_ref, part_first, part_last, parent_ref,"
                                    + " parent_index, in_leaf, in_author, in_time) VALUES (?,?,?,?,?,?,?,?,1)")) {
                for (int lot = 0; lot < LOTS; lot++) {
                    row(run, PARTS, lot * LOT_PARTS, (lot + 1) * LOT_PARTS - 1, "consumed", "", lotId(lot));
                    run.addBatch();
                }
                row(run, ASSEMBLIES, 0, ITEMS - 1, "consumed", "", "");
                run.addBatch();
                for (int item = 0; item < ITEMS; item++) {
                    row(run, FINISHED, item, item, item % 2 == 0 ? "sold" : "released", PARTY, "");
                    run.addBatch();
                }
                run.executeBatch();
                for (int lot = 0; lot < LOTS; lot++) {
                    for (int i = 0; i < LOT_PARTS; i++) {
                        int index = lot * LOT_PARTS + i;
                        row(part, PARTS, index, ASSEMBLIES, (int) ((i * 11L + lot) % ITEMS));
                        part.addBatch();
                    }
                    part.executeBatch();
                }
                for (int item = 0; item < ITEMS; item++) {
                    row(part, ASSEMBLIES, item, FINISHED, ITEMS - 1 - item);
                    part.addBatch();
                }
                part.executeBatch();
            }
        });
        return true;
    }

    private static void row(
            PreparedStatement run, String ref, int first, int last, String status, String who, String lot)
            throws java.sql.SQLException {
        run.setString(1, ref);
        run.setInt(2, first);
        run.setInt(3, last);
        run.setString(4, status);
        run.setString(5, who);
        run.setString(6, lot);
    }

    private static void row(PreparedStatement part, String ref, int index, String parentRef, int parentIndex)
            throws java.sql.SQLException {
        long leaf = (ref.equals(PARTS) ? 0 : 10_000_000L) + index + 1;
        part.setLong(1, leaf);
        part.setString(2, ref);
        part.setInt(3, index);
        part.setInt(4, index);
        part.setString(5, parentRef);
        part.setInt(6, parentIndex);
        part.setLong(7, leaf);
        part.setString(8, PARTY);
    }

    private static String lotId(int lot) {
        return String.format("%032x", lot + 1);
    }

    @Test
    void aLotIsFollowedIntoEveryItemOnBothLevels() {
        followALot();
    }

    @Test
    void aWalkForwardFromALotEndsWithItsFirstPage() {
        walkForward();
    }

    @Test
    void aWalkBackFromAFinishedItemFindsItsAssemblyAndParts() {
        walkBack();
    }

    @Test
    @Tag("benchmark")
    void aLotIsFollowedInTime() {
        String what = "a lot of " + LOT_PARTS + " parts is followed";
        ReferenceWork.atMost(what, worstMillis(what, MillionPartsIT::followALot), 7);
    }

    @Test
    @Tag("benchmark")
    void theFirstPageOfAWalkIsReadInTime() {
        String forward = "forward from a lot";
        ReferenceWork.atMost(forward, worstMillis(forward, MillionPartsIT::walkForward), 13, 7);
        String back = "back from a finished item";
        ReferenceWork.atMost(back, worstMillis(back, MillionPartsIT::walkBack), 3);
    }

    private static void followALot() {
        FaultImpactSummary reach = spread.reach(MAKER, origin(57));
        assertThat(reach.parts()).isEqualTo(LOT_PARTS);
        assertThat(reach.items()).isEqualTo(2L * LOT_PARTS);
        assertThat(reach.finished()).isEqualTo(LOT_PARTS);
        assertThat(reach.byStatus().get("consumed")).isEqualTo(LOT_PARTS);
        assertThat(reach.byStatus().getOrDefault("sold", 0L) + reach.byStatus().getOrDefault("released", 0L))
                .isEqualTo(LOT_PARTS);
        assertThat(reach.sealed()).isZero();
        assertThat(reach.held()).isEqualTo(Map.of(PARTY, reach.byStatus().getOrDefault("released", 0L)));
        assertThat(reach.cut()).isFalse();
    }

    private static void walkForward() {
        walk(origin(57).items(), kinship::uses, Trace.NODES_MAX);
    }

    private static void walkBack() {
        // the item, its assembly and nine parts
        walk(List.of(new ItemNumberRange(new BatchRef(FINISHED), 4_711, 4_711)), kinship::parts, 1 + 1 + PARTS_EACH);
    }

    private static void walk(List<ItemNumberRange> from, AssemblyGraphSearch.Neighbours neighbours, int nodes) {
        AssemblyGraphSearch walk = AssemblyGraphSearch.from(from, neighbours, Trace.NODES_MAX);
        DATABASES.inTransaction(MAKER, () -> {
            for (AssemblyGraphSearch.Step step : walk.steps()) {
                ItemNumberRange items = ((AssemblyGraphSearch.Near) step.found()).items();
                assertThat(model.state(items.ref(), items.first()).status()).isNotEmpty();
            }
            return true;
        });
        assertThat(walk.steps()).hasSize(nodes);
    }

    private static double worstMillis(String what, Runnable work) {
        long[] millis = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long begin = System.nanoTime();
            work.run();
            millis[round] = (System.nanoTime() - begin) / 1_000_000;
        }
        long first = millis[0];
        Arrays.sort(millis);
        System.out.printf(
                "%,d relations, %s: first %d ms, median %d ms, worst %d ms%n",
                RELATIONS, what, first, millis[ROUNDS / 2], millis[ROUNDS - 1]);
        return (double) millis[ROUNDS - 1];
    }

    private static TraceOrigin origin(int lot) {
        return new TraceOrigin(
                "lot",
                lotId(lot),
                List.of(new ItemNumberRange(new BatchRef(PARTS), lot * LOT_PARTS, (lot + 1) * LOT_PARTS - 1)));
    }
}
