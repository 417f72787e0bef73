package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** CSV files of movements are checked, then recorded. */
class MovementFilesIT {
    private static final int ROWS = 20;
    private static final String LONG_CITY = "H".repeat(81);
    private static final Body LEAVE_OUT = Body.of("leaveOut", true);
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner SHOP = BRAND.partner();

    private final Batch wine = BRAND.released(BRAND.product("Listed wine"), ROWS);

    @Test
    void aFileOfSalesShowsExactlyItsFaults() {
        DryRun run = salesWithSevenFaults();
        assertThat(run.result().getInt("rows")).isEqualTo(ROWS);
        assertThat(run.result().getInt("good")).isEqualTo(ROWS - 7);
        List<String> faults = Reply.rows(run.result(), "faults").stream()
                .map(fault -> fault.getInt("row") + " "
                        + Stream.of("column", "value", "code", "suggestion")
                                .map(fault::getString)
                                .collect(Collectors.joining(" ")))
                .toList();
        assertThat(faults).hasSize(7);
        assertThat(faults.get(0)).isEqualTo("2 code " + wine.mistyped(1) + " CODE_MISTYPED " + wine.code(1));
        assertThat(faults.get(1)).isEqualTo("4 code " + Batch.UNKNOWN_CODE + " CODE_UNKNOWN ");
        assertThat(faults.get(2)).isEqualTo("6 code " + wine.code(0) + " CODE_TWICE 1");
        assertThat(faults.get(3)).matches("8 region DE-HHH REGION_UNKNOWN .*DE-HH.*");
        assertThat(faults.get(4)).isEqualTo("10 city " + LONG_CITY + " CITY_TOO_LONG " + LONG_CITY.substring(1));
        assertThat(faults.get(5)).isEqualTo("12 time yesterday TIME_FORM ");
        assertThat(faults.get(6)).startsWith("20  " + wine.code(19) + ",DE-HH list.cells code,region,city,time");

        assertThat(SHOP.distributor
                        .get(run.path() + "/bad-rows.csv")
                        .expect(200)
                        .text()
                        .lines())
                .hasSize(8);
        assertThat(SHOP.distributor.list("people/security-log"))
                .extracting(event -> event.getString("kind") + " " + event.getString("subject"))
                .containsOnlyOnce("EXPORT bad-rows.csv " + run.result().getString("sha256"));
        assertThat(BRAND.admin.get(run.path()).status())
                .as("another organisation's import")
                .isEqualTo(404);
    }

    @Test
    void theGoodRowsAreRecordedOnceHoweverOftenTheFileIsSent() {
        DryRun run = salesWithSevenFaults();
        run.commit(Body.EMPTY).expect(422);
        JsonObject receipt = SHOP.distributor.certified(run.commit(LEAVE_OUT));
        assertThat(receipt.getInt("items")).isEqualTo(ROWS - 7);
        assertThat(receipt.getBoolean("again")).isFalse();
        List<JsonObject> submissions = SHOP.distributor.list("submissions");
        for (DryRun again : List.of(run, DryRun.of(SHOP.distributor, "sell", sales()))) {
            JsonObject later = again.commit(LEAVE_OUT).expect(202).object();
            assertThat(later.getBoolean("again")).isTrue();
            assertThat(later.getJsonArray("submissions")).isEqualTo(receipt.getJsonArray("submissions"));
        }
        assertThat(SHOP.distributor.list("submissions")).isEqualTo(submissions);
        assertThat(wine.state(2)).isEqualTo("SOLD");
        assertThat(wine.state(1)).isEqualTo("OPEN");
    }

    private DryRun salesWithSevenFaults() {
        SHOP.holds(wine.all());
        return DryRun.of(SHOP.distributor, "sell", sales());
    }

    private String[] sales() {
        Map<Integer, String> special = Map.of(
                0, "code,region,city,time",
                2, wine.mistyped(1) + ",DE-HH,Hamburg,",
                4, Batch.UNKNOWN_CODE + ",DE-HH,Hamburg,",
                6, wine.code(0) + ",DE-HH,Hamburg,",
                8, wine.code(7) + ",DE-HHH,Hamburg,",
                10, wine.code(9) + ",DE-HH," + LONG_CITY + ",",
                12, wine.code(11) + ",DE-HH,Hamburg,yesterday",
                20, wine.code(19) + ",DE-HH");
        return IntStream.rangeClosed(0, ROWS)
                .mapToObj(row -> special.containsKey(row) ? special.get(row) : wine.code(row - 1) + ",DE-HH,Hamburg,")
                .toArray(String[]::new);
    }

    @Test
    void aFilePacksItemsInCasesAndCasesOnAPallet() {
        String firstCase = "395060000000000245";
        String secondCase = "395060000000000252";
        String pallet = "395060000000000269";
        DryRun run = DryRun.of(
                BRAND.admin,
                "pack",
                "code,into",
                firstCase + "," + pallet,
                "(00)" + secondCase + "," + pallet,
                wine.code(0) + "," + firstCase,
                wine.code(1) + "," + firstCase,
                wine.code(2) + "," + secondCase,
                wine.code(3) + "," + secondCase);
        assertThat(run.faults()).isEmpty();
        BRAND.admin.certified(run.commit(Body.EMPTY));
        assertThat(BRAND.admin.read("units/" + pallet).getInt("items")).isEqualTo(4);
        assertThat(BRAND.admin.read("units/" + firstCase).getInt("items")).isEqualTo(2);
        assertThat(BRAND.admin.post("packings", Body.codes(wine.code(0))).faultsWithSubjects())
                .containsExactly(wine.ref() + "/0 capture.packed");
    }
}
