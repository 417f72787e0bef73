package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.custody.GoodsInCustodyService;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.insight.stock.GoodsFilter;
import com.jitrace.app.insight.stock.GoodsListQueries;
import com.jitrace.app.insight.stock.GoodsRow;
import com.jitrace.app.insight.stock.UnitListQueries;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.tenancy.PagedRows;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.DatabaseWork;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A brand with much data: lists come in pages, and the everyday requests cost the database no more than when it had little. */
class LargeListsIT {
    private static final int ORDERS = 3_000;
    private static final int GROUPS = 10 * ORDERS;
    private static final int DEALERS = 6;
    /** For other query plans and for rows that a query looks past. A query without its index reads a hundred scans, or thousands of goods. */
    private static final int MORE_ROWS_MAX = 30;

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Large works");
    private static final Batch PARTS = BRAND.released(BRAND.product("Bolt"), 110);
    private static final TestGate GATE = TestGate.open(BRAND, PARTS.product());

    private static DatabaseWork earlyVerdict;
    private static DatabaseWork earlyScan;
    private static DatabaseWork earlyPage;

    @BeforeAll
    static void countWithLittleDataAndAddMuch() {
        TestPartner supplier = BRAND.newPartner("Forge");
        supplier.authorise(TestPartner.scope("receive", "ship"));
        supplier.holds(PARTS.all());
        supplier.delivers(PARTS.all());
        // an item that has moved alone is read from the tables, not from a cache
        GATE.scan(PARTS.code(101));
        GATE.scan(PARTS.code(105));
        earlyVerdict = verdict(101);
        earlyScan = scan(102);
        earlyPage = page();
        List<Body> scans = PARTS.codes().subList(0, 100).stream()
                .map(code -> Body.of("code", code))
                .toList();
        for (int first = 0; first < scans.size(); first += 50) {
            BRAND.clerk
                    .post(GATE.scans(), Body.of("scans", scans.subList(first, first + 50)))
                    .expect(200);
        }
        APPLICATION.settleAndPublish();
        addOrders();
    }

    @Test
    void aFileOfNewLotsDoesNotSearchTheOldOnesForEachRow() {
        int rows = 100;
        String gtin = BRAND.issued(BRAND.product("Daily bread"), 1).gtin();
        Function<String, String[]> file = letter -> Stream.concat(
                        Stream.of("gtin,lot"),
                        IntStream.range(0, rows).mapToObj(day -> gtin + "," + letter + "-" + day))
                .toArray(String[]::new);
        BRAND.admin.csv("lots/imports", file.apply("A")).expect(200);
        APPLICATION.settleAndPublish();

        DatabaseWork second = APPLICATION.count(
                () -> BRAND.admin.csv("lots/imports", file.apply("B")).expect(200));
        BRAND.admin.csv("lots/imports", file.apply("ａ")).expect(200);

        assertThat(second.rowsRead()).isLessThan(20L * rows);
        assertThat(BRAND.admin.list("lots?limit=500&q=" + gtin)).hasSize(2 * rows);
    }

    /** Each has a product of its own and lies in ten groups, one of them in the brand's stock. The use cases would take minutes for it. */
    private static void addOrders() {
        String groups = """
                (SELECT seq AS i, seq MOD 10 AS k, CONCAT('U', LPAD(seq DIV 10, 4, '0')) AS ref, MD5(seq DIV 10) AS product,
                   IF(seq MOD 10 = 0, '%s', MD5(seq MOD 299)) AS holder FROM seq_0_to_%d) g""".formatted(BRAND.party, GROUPS - 1);
        String steps = """
                INSERT INTO product (id, gtin, name, sheet, sheet_hash, created_at)
                SELECT g.product, LPAD(i, 14, '0'), g.ref, p.sheet, '', i FROM %1$s, product p WHERE k = 0;
                INSERT INTO code_batch (ref, product_id, gtin, count, licence_id, root, wrapped_key, outbox_id, ordered_by, ordered_at, state)
                SELECT g.ref, g.product, gtin, 200, licence_id, root, wrapped_key, outbox_id, ordered_by, i, state FROM %1$s, code_batch WHERE k = 0;
                INSERT INTO rm_batch
                SELECT g.ref, brand, g.product, licence_id, 200, 1, i, 1000000 + i FROM %1$s, rm_batch WHERE k = 0;
                INSERT INTO rm_run (ref, first_index, last_index, status, custodian, addressee, place, unit)
                SELECT ref, k * 20, k * 20 + 19, 'released', holder, '', 'DE-HH', '' FROM %1$s;
                INSERT INTO rm_event (leaf_index, part, ref, first_index, last_index, act, author, region, height, block_time)
                SELECT 1000000 + i, 0, ref, k * 20, k * 20 + 19, 'receive', holder, 'DE-HH', 1, i FROM %1$s;
                INSERT INTO rm_holding (ref, custodian, addressee, place, status, product_id, items, since, due, usual_millis)
                SELECT ref, holder, '', 'DE-HH', 'released', product, 20, i, 0, 0 FROM %1$s""".formatted(groups);
        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            Stream.of(steps.split(";")).forEach(step -> Sql.of(step).execute(session));
            return Sql.of("ANALYZE TABLE product, code_batch, rm_batch, rm_run, rm_event, rm_holding")
                    .texts(session);
        });
    }

    @Test
    void aVerdictCostsNoMoreWithMuchData() {
        assertNoDearer("verdict", earlyVerdict, verdict(105), MORE_ROWS_MAX);
    }

    @Test
    void aGateScanCostsNoMoreWithMuchData() {
        assertNoDearer("gate scan", earlyScan, scan(106), MORE_ROWS_MAX);
    }

    @Test
    void aPageOfGoodsReadsItsRowsAndThoseThatItCounts() {
        assertNoDearer(
                "page of goods", earlyPage, page(), PagedRows.ROWS_MAX + PagedRows.COUNTED_ROWS_MAX + MORE_ROWS_MAX);
    }

    @Test
    void theListsOfShippedGoodsNeedNoMoreStatementsForMoreDealersAndCases() {
        TestBrand brand = TestBrand.fresh("Distiller with dealers");
        Batch bottles = brand.released(brand.product("Baijiu"), 2 * DEALERS);
        brand.admin
                .csv(
                        "tiers/imports",
                        Stream.concat(
                                        Stream.of("经销商编号,经销商名称,销售区域"),
                                        IntStream.range(0, DEALERS)
                                                .mapToObj(number -> "D%d,示例商贸%d号,广东省深圳市".formatted(number, number)))
                                .toArray(String[]::new))
                .expect(200);
        APPLICATION.settleAndPublish();
        List<JsonObject> dealers = brand.admin.list("partners");
        IntConsumer shipCase = number -> {
            String label = Sscc.withCheck("39506007%09d".formatted(number)).value();
            brand.admin.record(
                    "packings", bottles.items(2 * number, 2 * number + 1).and("sscc", label));
            brand.admin.record(
                    "shipments",
                    Body.of("unit", label).and("to", dealers.get(number).getString("party")));
        };

        shipCase.accept(0);
        List<Long> withOne = statementsOfShippedGoods(brand, 1);
        IntStream.range(1, DEALERS).forEach(shipCase);

        assertThat(statementsOfShippedGoods(brand, DEALERS)).isEqualTo(withOne);
        assertThat(brand.admin.get("stock").rows("underWay")).allSatisfy(run -> {
            assertThat(run.getString("sscc")).startsWith("39506007%09d".formatted(run.getInt("first") / 2));
            assertThat(run.getJsonNumber("since").longValue()).isPositive();
        });
    }

    /** Each list is read once before, which fills the caches. */
    private static List<Long> statementsOfShippedGoods(TestBrand brand, int cases) {
        UnitListQueries units = APPLICATION.the(UnitListQueries.class);
        return Stream.<Supplier<List<?>>>of(
                        () -> brand.admin.get("stock").rows("underWay"),
                        () -> brand.admin.get("transports/shipments").rows(),
                        () -> brand.organisation.as(
                                Role.BRAND_ADMIN,
                                () -> units.page(ListQuery.FIRST_PAGE).rows()))
                .map(list -> {
                    Runnable read = () -> assertThat(list.get()).hasSize(cases);
                    read.run();
                    return APPLICATION.count(read).statements();
                })
                .toList();
    }

    private static void assertNoDearer(String what, DatabaseWork early, DatabaseWork late, int moreRowsMax) {
        System.out.println(what + " with little data: " + early + "; with much: " + late);
        assertThat(late.statements()).as("statements").isPositive().isLessThanOrEqualTo(early.statements());
        assertThat(late.rowsRead()).as("rows read").isPositive().isLessThanOrEqualTo(early.rowsRead() + moreRowsMax);
    }

    /** Each count follows a request of the same kind, which fills the caches. */
    private static DatabaseWork verdict(int item) {
        // pending decisions of another test would cost a query
        APPLICATION.settle();
        PARTS.verdict(item);
        return APPLICATION.count(() -> assertThat(PARTS.acts(item)).contains("ship", "receive"));
    }

    private static DatabaseWork scan(int item) {
        GATE.scan(PARTS.code(item));
        return APPLICATION.count(() -> TestGate.assertDecision(GATE.scan(PARTS.code(item + 1)), "ACCEPT"));
    }

    private static DatabaseWork page() {
        goods(1);
        return APPLICATION.count(() -> assertThat(goods(1).rows()).isNotEmpty());
    }

    private static PagedRows<GoodsRow> goods(int page) {
        GoodsFilter current = GoodsFilter.of(GoodsFilter.Stage.CURRENT);
        return BRAND.organisation.as(
                Role.BRAND_ADMIN, () -> APPLICATION.the(GoodsListQueries.class).page(current, page));
    }

    @Test
    void thePagesOfGoodsFollowEachOtherAndSayThatTheListIsCut() {
        assertThat(Stream.of(1, 2, 3).flatMap(page -> goods(page).rows().stream()))
                .hasSize(3 * PagedRows.ROWS_MAX)
                .doesNotHaveDuplicates();
        PagedRows<?> last = goods(Integer.MAX_VALUE);
        assertThat(last.last()).isEqualTo(PagedRows.COUNTED_ROWS_MAX);
        assertThat(last.isCut()).isTrue();
    }

    @Test
    void noListOfTheInterfaceIsCutInSilence() {
        assertThat(ORDERS)
                .isGreaterThan(ProductCatalogue.ROWS_MAX)
                .isGreaterThan(CodeOrderService.ROWS_MAX)
                .isGreaterThan(GoodsInCustodyService.ROWS_MAX);
        assertThat(follow("products", Reply::rows)).hasSize(ORDERS + 1).doesNotHaveDuplicates();
        assertThat(follow("batches", Reply::rows)).hasSize(ORDERS + 1).doesNotHaveDuplicates();
        assertThat(follow("stock", page -> page.rows("stock")))
                .filteredOn(lot -> !lot.getString("batch").equals(PARTS.ref()))
                .hasSize(ORDERS)
                .doesNotHaveDuplicates();
    }

    @Test
    void aClientChoosesShorterPagesAndAWrongNumberIsRefused() {
        Reply two = BRAND.admin.get("batches?offset=1&limit=2");
        assertThat(two.rows()).isEqualTo(BRAND.admin.list("batches?limit=3").subList(1, 3));
        assertThat(two.header("Link")).isEqualTo("</api/v1/batches?offset=3&limit=2>; rel=\"next\"");
        assertThat(BRAND.admin.get("batches?limit=0").problem(400)).isEqualTo("FIELD_FORM");
    }

    /** The rows of this page and of those that its links lead to. */
    private static List<JsonObject> follow(String path, Function<Reply, List<JsonObject>> rowsOf) {
        Reply page = BRAND.admin.get(path).expect(200);
        List<JsonObject> rows = new ArrayList<>(rowsOf.apply(page));
        String next = page.header("Link");
        if (!next.isEmpty()) {
            rows.addAll(follow(next.substring(1, next.indexOf('>')), rowsOf));
        }
        return rows;
    }
}
