package com.jitrace.app.web.rest.label;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.insight.stock.PrintedLotNumberLookup;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The lot on a label is the item's lot, and a recall or hold either reaches goods or is refused. */
class PrintedLotsIT {

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Tea garden");

    private final Batch tea = BRAND.issued(BRAND.product("Oolong"), 10);

    @Test
    void eachWayOfReleasingGivesThePrintedLot() {
        print(tea.items(0, 3), "A");
        print(tea.items(4, 8), "B");
        Batch leaves = BRAND.released(BRAND.product("Leaves"), 1);
        Body line = Body.of("part", leaves.product()).and("quantity", 1).and("tracing", "PIECE");

        BRAND.user.record("releases", Body.codes(tea.code(0)));
        BRAND.user.record("releases", tea.items(2, 5));
        BRAND.user.record("releases", Body.codes(tea.code(1), tea.code(6), tea.code(9)));
        BRAND.user.record("releases", tea.items(7, 7).and("lot", lot("b")));
        BRAND.admin
                .post("assemblies/bills/" + tea.product(), Body.of("lines", List.of(line)))
                .expect(201);
        BRAND.admin.record("assemblies", Body.of("item", tea.code(8)).and("parts", leaves.codes()));

        BRAND.approved("recalls", recall(Body.of("lot", lot("B"))));
        assertThat(recalled()).containsExactly(4, 5, 6, 7, 8);
        BRAND.approved("recalls", recall(Body.of("lot", lot("A"))));
        assertThat(recalled()).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8);
    }

    @Test
    void anotherLotThanThePrintedOneIsRefusedUntilItsOrderIsWithdrawn() {
        String order = print(tea.items(0, 3), "A");
        Body release = tea.items(3, 4).and("lot", lot("B"));

        Reply refused = BRAND.user.post("releases", release);
        assertThat(refused.faults()).containsExactly("capture.other-printed-lot");
        assertThat(refused.text()).contains("printed with the lot " + lot("A") + ", not " + lot("B"));

        BRAND.user.send("POST", order + "/withdrawals").expect(200);
        BRAND.user.record("releases", release);
    }

    @Test
    void theNewestOrderCounts() {
        print(tea.items(0, 3), "A");
        APPLICATION.clock().move(Duration.ofSeconds(1));
        print(tea.items(2, 3), "B");

        BRAND.user.record("releases", tea.all());

        BRAND.approved("recalls", recall(Body.of("lot", lot("A"))));
        assertThat(recalled()).containsExactly(0, 1);
    }

    @Test
    void labelsThatArePrintedAfterTheReleaseGiveTheirLotToItemsWithoutOne() {
        BRAND.user.record("releases", tea.items(0, 4));
        BRAND.user.record("releases", tea.items(5, 5).and("lot", lot("B")));

        print(tea.items(2, 7), "A");

        assertThat(BRAND.admin.get("notices").text()).contains("print.lot-assigned");
        BRAND.approved("recalls", recall(Body.of("lot", lot("A"))));
        assertThat(recalled()).containsExactly(2, 3, 4);
    }

    @Test
    void theMigrationRepairsItemsThatLostTheirPrintedLotAndWarnsOfItsRecall() throws IOException {
        BRAND.approve(BRAND.user
                .post("print-orders", tea.items(0, 5).and("format", "CSV"))
                .object()
                .getString("approval"));
        BRAND.user.record("releases", tea.items(0, 3));
        BRAND.user.record("releases", tea.items(9, 9).and("lot", lot("A")));
        BRAND.approved("recalls", recall(Body.of("lot", lot("A"))));
        execute(Sql.of("UPDATE print_order SET lot = ? WHERE ref = ?", lot("A"), tea.ref()));
        assertThat(recalled()).containsExactly(9);

        try (InputStream migration =
                Objects.requireNonNull(getClass().getResourceAsStream("/db/organisation/V180__printed_lots.sql"))) {
            execute(Sql.of(new String(migration.readAllBytes(), StandardCharsets.UTF_8)));
        }
        // a start wakes the listeners; here another event does
        BRAND.user.post("print-orders", tea.items(9, 9).and("format", "CSV")).expect(202);
        APPLICATION.settleAndPublish();

        assertThat(recalled()).containsExactly(0, 1, 2, 3, 9);
        assertThat(BRAND.admin.get("notices").text()).contains("print.recalled-lot-assigned");
    }

    @Test
    void aRowOfGoodsSaysThatItsLotDoesNotCoverAllItems() {
        BRAND.user.record("releases", tea.items(0, 1).and("lot", "A"));
        BRAND.user.record("releases", tea.items(2, 9));

        Map<GoodsSumKey, Set<String>> lots = BRAND.organisation.as(
                Role.BRAND_USER,
                () -> APPLICATION
                        .the(PrintedLotNumberLookup.class)
                        .among(
                                List.of(new GoodsSumKey(
                                        new BatchRef(tea.ref()),
                                        new PartyId(BRAND.party),
                                        PartyId.NONE,
                                        "",
                                        "released")),
                                APPLICATION.the(GoodsNameQueries.class).products(List.of(new BatchRef(tea.ref())))));

        assertThat(lots.values()).containsExactly(Set.of("A", PrintedLotNumberLookup.NO_LOT));
    }

    @Test
    void aRecallOrHoldThatWouldReachNothingIsRefused() {
        print(tea.all(), "A");
        String lotId = BRAND.organisation.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION
                        .the(Databases.class)
                        .inTransaction(
                                BRAND.organisation.id(),
                                () -> APPLICATION
                                        .the(LotRepository.class)
                                        .of(new ProductId(tea.product()))
                                        .getFirst()
                                        .id()));

        assertThat(BRAND.admin.post("recalls", recall(Body.of("lot", lot("A")))).faults())
                .containsExactly("recall.empty-lot");
        assertThat(BRAND.admin
                        .post("recalls", recall(Body.of("product", BRAND.product("Planned"))))
                        .faults())
                .containsExactly("recall.empty-product");
        assertThat(Stream.of(
                                Body.of("lot", lotId),
                                Body.of("lot", "0".repeat(32)),
                                tea.items(0, 0).and("batch", "ZZZZ1"),
                                tea.items(10, 11))
                        .flatMap(goods -> BRAND.user.post("holds", goods.and("reason", "Smell")).faults().stream()))
                .containsExactly("hold.empty-lot", "hold.unknown-lot", "hold.unknown-batch", "hold.beyond-batch");
        assertThat(BRAND.user.list("holds")).isEmpty();
    }

    @Test
    void aRecallOfALotCanKeepToOneProduct() {
        Batch coffee = BRAND.issued(BRAND.product("Coffee"), 1);
        BRAND.user.record("releases", coffee.all().and("lot", lot("A")));
        BRAND.user.record("releases", tea.items(0, 1).and("lot", lot("A")));

        BRAND.approved("recalls", recall(Body.of("lot", lot("A")).and("product", tea.product())));

        assertThat(recalled()).containsExactly(0, 1);
        assertThat(coffee.state(0)).isEqualTo("OPEN");
    }

    @Test
    void theNewsOfAnApprovedRecallNameItsProductAndLot() {
        BRAND.user.record("releases", tea.all().and("lot", lot("A")));
        String product = BRAND.admin.read("products/" + tea.product()).getString("name");

        BRAND.approved("recalls", recall(tea.items(2, 4)));
        BRAND.approved("recalls", recall(Body.of("lot", lot("A"))));

        assertThat(BRAND.organisation.as(Role.BRAND_ADMIN, APPLICATION.the(UserNotificationReader.class)::unseen))
                .map(news -> news.sentence(Texts.in(Language.ENGLISH)))
                .contains(
                        product + " (" + lot("A") + ") · Approved: Recall " + tea.ref() + " 3–5",
                        product + " · Approved: Recall " + lot("A"));
    }

    @Test
    void onePersonCannotTakeGoodsOutOfAHeldLot() {
        BRAND.user.record("releases", tea.all().and("lot", lot("A")));
        String hold = BRAND.user
                .post("holds", Body.of("lot", lot("A")).and("reason", "Smell"))
                .object()
                .getString("hold");
        Body other = tea.items(0, 1).and("lot", lot("B"));

        assertThat(BRAND.user.post("lots/assignments", other).faults()).containsExactly("capture.lot-held");

        BRAND.admin.post("holds/" + hold + "/lifts", Body.EMPTY).expect(204);
        BRAND.user.record("lots/assignments", other);
    }

    @Test
    void onePersonCannotPutGoodsIntoARecalledLot() {
        BRAND.user.record("releases", tea.items(0, 1).and("lot", lot("A")));
        BRAND.user.record("releases", tea.items(2, 9));
        BRAND.approved("recalls", recall(Body.of("lot", lot("A"))));

        assertThat(BRAND.user
                        .post("lots/assignments", tea.items(2, 9).and("lot", lot("a")))
                        .faults())
                .containsExactly("capture.into-recalled-lot");
        APPLICATION.settleAndPublish();
        assertThat(recalled()).containsExactly(0, 1);
    }

    /** A number that no other test's product has. */
    private String lot(String letter) {
        return tea.ref() + "-" + letter;
    }

    /** Returns the path of the approved order. */
    private String print(Body items, String letter) {
        BRAND.admin
                .post("lots", Body.of("product", tea.product()).and("lot", lot(letter)))
                .expect(200);
        APPLICATION.settleAndPublish();
        JsonObject asked = BRAND.user
                .post("print-orders", items.and("format", "CSV").and("lot", lot(letter)))
                .expect(202)
                .object();
        BRAND.approve(asked.getString("approval"));
        APPLICATION.settleAndPublish();
        return "print-orders/" + asked.getString("id");
    }

    private static Body recall(Body goods) {
        return goods.and("reason", "Mould").and("remedy", "Return it");
    }

    private List<Integer> recalled() {
        return IntStream.range(0, 10)
                .filter(item -> tea.state(item).equals("RECALLED"))
                .boxed()
                .toList();
    }

    private static void execute(Sql statement) {
        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            statement.execute(session);
            return true;
        });
    }
}
