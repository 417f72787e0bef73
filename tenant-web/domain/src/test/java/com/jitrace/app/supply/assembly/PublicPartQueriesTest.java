package com.jitrace.app.supply.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.TestReadModels;
import com.jitrace.app.supply.assembly.PublicPartView.BuiltIn;
import com.jitrace.app.supply.assembly.PublicPartView.Condition;
import com.jitrace.app.supply.assembly.PublicPartView.Maker;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import java.util.List;
import java.util.Locale;
import org.hibernate.Session;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks on a real database which parts of an item its page shows, and in which condition. */
class PublicPartQueriesTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Databases DATABASES = APPLICATION.the(Databases.class);
    private static final OrganisationId BRAND =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private static final String PARTY = "b".repeat(32);
    private static final String SUPPLIER = "c".repeat(32);
    private static final ProductId GEARBOX = new ProductId("0".repeat(32));
    private static final String SHAFT = "1".repeat(32);
    private static final String SCREW = "2".repeat(32);
    private static final String SEAL = "3".repeat(32);
    private static final String LOT = "7".repeat(32);
    private static final String SCREWS = "8".repeat(32);
    private static final long DAY_1 = 86_400_000;
    private static final long DAY_2 = 2 * DAY_1;
    private static final int SINGLE_ENTRIES = 2_000;
    private static final int ROUNDS = 50;

    private int leaf;
    private int version;

    /**
     * Shafts 0-3 (0 and 1 from the supplier, with a lot) and 6 are in gearbox 4, with 8 screws and a seal. Shaft 5 was taken out, and 7 is in
     * another gearbox.
     */
    @BeforeEach
    void aGearboxIsBuilt() {
        TestReadModels.empty(BRAND);
        write("DELETE FROM bill_line");
        write("DELETE FROM bill_of_material");
        write("DELETE FROM part_hold");
        write("DELETE FROM product");
        product(GEARBOX.value(), "Gearbox");
        product(SHAFT, "Shaft");
        product(SCREW, "Screw");
        product(SEAL, "Seal");
        batch("7F3KQ", SHAFT);
        batch("8F3KQ", SEAL);
        made("7F3KQ", 0, 1, "commission", SUPPLIER);
        made("7F3KQ", 2, 9, "release", PARTY);
        made("8F3KQ", 0, 9, "release", PARTY);
        run("7F3KQ", 0, 1, LOT);
        run("7F3KQ", 2, 9, "");
        in("7F3KQ", 0, 3, 4, DAY_1, 0);
        in("7F3KQ", 5, 5, 4, DAY_1, 99);
        in("7F3KQ", 6, 6, 4, DAY_2, 0);
        in("7F3KQ", 7, 7, 5, DAY_2, 0);
        in("8F3KQ", 0, 0, 4, DAY_1, 0);
        write("INSERT INTO rm_lot (id, product_id, leaf_index) VALUES ('" + SCREWS + "', '" + SCREW + "', 3)");
        write("INSERT INTO rm_stock (lot, holder, qty) VALUES ('" + SCREWS + "', '9F3KQ/4', 8)");
        write(
                "INSERT INTO rm_stock_event (leaf_index, lot, act, author, from_holder, to_holder, qty, block_time) VALUES"
                        + " (40, '" + SCREWS + "', 'assemble', '" + PARTY + "', '" + PARTY + "', '9F3KQ/4', 8, " + DAY_2
                        + ")");
        save(
                line(SHAFT, TracingMode.PIECE, true),
                line(SCREW, TracingMode.LOT, true),
                line(SEAL, TracingMode.PIECE, false));
    }

    @Test
    void shownPartsAreToldByWhatIsInsideNow() {
        assertThat(inside(4))
                .containsExactly(
                        new PublicPartView("Screw", 8, new BuiltIn(DAY_2, DAY_2), Maker.UNTOLD, Condition.IN_ORDER),
                        new PublicPartView("Shaft", 5, new BuiltIn(DAY_1, DAY_2), Maker.BOTH, Condition.IN_ORDER));
        assertThat(inside(5))
                .containsExactly(
                        new PublicPartView("Shaft", 1, new BuiltIn(DAY_2, DAY_2), Maker.BRAND, Condition.IN_ORDER));
        assertThat(inside(6)).as("nothing is in it").isEmpty();
    }

    @Test
    void theNewestBillDecides() {
        save(line(SHAFT, TracingMode.PIECE, false), line(SEAL, TracingMode.PIECE, true));
        assertThat(inside(4)).extracting(PublicPartView::name).containsExactly("Seal");
        assertThat(asks()).isTrue();
        save(line(SHAFT, TracingMode.PIECE, false));
        assertThat(inside(4)).isEmpty();
        assertThat(asks()).as("the page asks nothing where nothing is shown").isFalse();
    }

    @Test
    void aRecallOfAPieceItsLotItsBatchOrItsPartNumberIsSaidUntilItIsLifted() {
        recalled("items", "7F3KQ", 5, 5);
        assertThat(condition(4, "Shaft")).as("the one that was taken out").isEqualTo(Condition.IN_ORDER);
        recalled("lot", LOT, 0, Integer.MAX_VALUE);
        assertThat(condition(4, "Shaft")).isEqualTo(Condition.RECALLED);
        assertThat(condition(5, "Shaft")).as("not of that lot").isEqualTo(Condition.IN_ORDER);
        assertThat(condition(4, "Screw")).isEqualTo(Condition.IN_ORDER);
        write("UPDATE rm_recall SET lifted_at = 1");
        assertThat(condition(4, "Shaft")).isEqualTo(Condition.IN_ORDER);
        recalled("items", "7F3KQ", 6, 9);
        assertThat(condition(4, "Shaft")).isEqualTo(Condition.RECALLED);
        write("UPDATE rm_recall SET lifted_at = 1");
        recalled("batch", "7F3KQ", 0, Integer.MAX_VALUE);
        assertThat(condition(5, "Shaft")).isEqualTo(Condition.RECALLED);
        recalled("lot", SCREWS, 0, Integer.MAX_VALUE);
        assertThat(condition(4, "Screw")).isEqualTo(Condition.RECALLED);
        write("UPDATE rm_recall SET lifted_at = 1");
        recalled("product", SCREW, 0, Integer.MAX_VALUE);
        assertThat(condition(4, "Screw")).isEqualTo(Condition.RECALLED);
        recalled("product", SEAL, 0, Integer.MAX_VALUE);
        assertThat(inside(4)).as("what is not shown changes nothing").hasSize(2);
        assertThat(condition(4, "Shaft")).isEqualTo(Condition.IN_ORDER);
    }

    @Test
    @Tag("mysql")
    void aHoldIsSaidAndARecallComesFirst() {
        held("items", "7F3KQ", 5, 5);
        assertThat(condition(4, "Shaft")).isEqualTo(Condition.IN_ORDER);
        held("items", "7F3KQ", 3, 3);
        assertThat(condition(4, "Shaft")).isEqualTo(Condition.HELD);
        assertThat(condition(5, "Shaft")).isEqualTo(Condition.IN_ORDER);
        held("lot", SCREWS, 0, Integer.MAX_VALUE);
        assertThat(condition(4, "Screw")).isEqualTo(Condition.HELD);
        recalled("product", SHAFT, 0, Integer.MAX_VALUE);
        assertThat(condition(4, "Shaft")).isEqualTo(Condition.RECALLED);
        write("UPDATE part_hold SET lifted_at = 1");
        assertThat(condition(4, "Screw")).isEqualTo(Condition.IN_ORDER);
        held("lot", LOT, 0, Integer.MAX_VALUE);
        write("UPDATE rm_recall SET lifted_at = 1");
        assertThat(condition(4, "Shaft")).isEqualTo(Condition.HELD);
    }

    /** A hundred distant shafts from a batch in which every piece has an entry of its own. */
    @Test
    void manyPartsOfABatchOfManyEntriesAreAskedForInTime() {
        batch("6F3KQ", SHAFT);
        for (int i = 0; i < SINGLE_ENTRIES; i++) {
            made("6F3KQ", i, i, "commission", SUPPLIER);
        }
        for (int i = 0; i < SINGLE_ENTRIES; i += SINGLE_ENTRIES / 100) {
            in("6F3KQ", i, i, 8, DAY_1, 0);
        }
        assertThat(inside(8))
                .containsExactly(new PublicPartView(
                        "Shaft", 100, new BuiltIn(DAY_1, DAY_1), Maker.SUPPLIER, Condition.IN_ORDER));
        System.out.printf(
                Locale.ROOT,
                "shown: 100 pieces out of %,d entries %.1f ms, 5 pieces and 8 counted %.2f ms a question%n",
                SINGLE_ENTRIES,
                millis(8),
                millis(4));
    }

    private static double millis(int index) {
        long begun = System.nanoTime();
        DATABASES.inTransaction(BRAND, () -> {
            for (int i = 0; i < ROUNDS; i++) {
                APPLICATION.the(PublicPartQueries.class).in(GEARBOX, new BatchRef("9F3KQ"), index, new PartyId(PARTY));
            }
            return true;
        });
        return (System.nanoTime() - begun) / 1e6 / ROUNDS;
    }

    private static BillOfMaterialView.Line line(String part, TracingMode tracing, boolean shown) {
        return new BillOfMaterialView.Line(new ProductId(part), 8, tracing, shown);
    }

    private void save(BillOfMaterialView.Line... lines) {
        version++;
        String id = String.format("%032x", version);
        DATABASES.inTransaction(BRAND, () -> {
            APPLICATION
                    .the(BillOfMaterialRepository.class)
                    .keep(
                            new BillOfMaterial(id, GEARBOX, version, PARTY, version),
                            new BillOfMaterialView(GEARBOX, version, List.of(lines)));
            return true;
        });
    }

    private static List<PublicPartView> inside(int index) {
        return DATABASES.inTransaction(
                BRAND,
                () -> APPLICATION
                        .the(PublicPartQueries.class)
                        .in(GEARBOX, new BatchRef("9F3KQ"), index, new PartyId(PARTY)));
    }

    private static Condition condition(int index, String name) {
        return inside(index).stream()
                .filter(part -> part.name().equals(name))
                .findFirst()
                .orElseThrow()
                .condition();
    }

    /** The flag that the page reads before it queries the parts. */
    private static boolean asks() {
        return TestSessions.inTransaction(
                BRAND, session -> (Boolean)
                        session.createNativeQuery("SELECT shows_parts FROM product WHERE id = :id", Boolean.class)
                                .setParameter("id", GEARBOX.value())
                                .getSingleResult());
    }

    private static void write(String sql) {
        TestSessions.inTransaction(BRAND, session -> run(session, sql));
    }

    private static boolean run(Session session, String sql) {
        session.createNativeMutationQuery(sql).executeUpdate();
        return true;
    }

    private static void product(String id, String name) {
        write("INSERT INTO product (id, gtin, name, sheet, sheet_hash, created_at) VALUES ('" + id + "', '"
                + id.substring(0, 14) + "', '" + name + "', '{}', '" + "0".repeat(64) + "', 1)");
    }

    private static void batch(String ref, String product) {
        write(
                "INSERT INTO rm_batch (ref, brand, product_id, licence_id, count, height, block_time, leaf_index) VALUES ('"
                        + ref + "', '" + PARTY + "', '" + product + "', '" + PARTY + "', 10, 1, 1, 1)");
    }

    private void made(String ref, int first, int last, String act, String author) {
        write("INSERT INTO rm_event (leaf_index, part, ref, first_index, last_index, act, author, height, block_time)"
                + " VALUES (" + ++leaf + ", 0, '" + ref + "', " + first + ", " + last + ", '" + act + "', '" + author
                + "', 1, 1)");
    }

    private static void run(String ref, int first, int last, String lot) {
        write("INSERT INTO rm_run (ref, first_index, last_index, status, lot) VALUES ('" + ref + "', " + first + ", "
                + last + ", 'consumed', '" + lot + "')");
    }

    private void in(String ref, int first, int last, int gearbox, long time, int out) {
        int at = ++leaf;
        write("INSERT INTO rm_part (leaf_index, part_ref, part_first, part_last, parent_ref, parent_index, in_leaf,"
                + " in_time, out_leaf) VALUES (" + at + ", '" + ref + "', " + first + ", " + last + ", '9F3KQ', "
                + gearbox + ", " + at + ", " + time + ", " + out + ")");
    }

    private void recalled(String scope, String target, int first, int last) {
        write("INSERT INTO rm_recall (leaf_index, part, scope, target, first_index, last_index, reason, block_time)"
                + " VALUES (" + ++leaf + ", 0, '" + scope + "', '" + target + "', " + first + ", " + last
                + ", 'r', 1)");
    }

    private void held(String scope, String target, int first, int last) {
        write("INSERT INTO part_hold (id, scope, target, first_index, last_index, reason, placed_by, placed_by_name,"
                + " placed_at) VALUES ('" + String.format("%032x", ++leaf) + "', '" + scope + "', '" + target + "', "
                + first + ", " + last + ", 'r', '" + PARTY + "', 'p', 1)");
    }
}
