package com.jitrace.app.web.rest.year;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.hiddencode.OpenedItemSettingService;
import com.jitrace.app.goods.custody.VisibleItemService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.insight.stock.GoodsFilter;
import com.jitrace.app.insight.stock.GoodsListQueries;
import com.jitrace.app.insight.stock.GoodsRow;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single stories of the book of stock and sales, which a seeded year is unlikely to tell. */
class DealersFiguresIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Ledger cellar");
    private static final String ANNA = dealer("汕头账本商行", "广东省汕头市");
    private static final String BERT = dealer("深圳账本商行", "广东省深圳市");
    private static final Map<String, String> NAMES = Map.of(ANNA, "Anna", BERT, "Bert", BRAND.party, "brand");

    private final String product = BRAND.product("Bottle");
    private final Batch bottles = BRAND.released(product, 12);

    private static String dealer(String name, String territory) {
        Body partner = Body.of("name", name).and("preset", "DISTRIBUTOR").and("places", List.of(territory));
        return BRAND.admin.record("tiers", partner).getString("party");
    }

    @Test
    void reportedSalesAndOpeningsAreTheDealersOnEachPage() {
        ship(ANNA);
        record("partner-sales", bottles.items(0, 4).in("汕头市"));
        open(0);
        open(5);

        assertThat(figures("holder")).containsExactly("Anna: shipped 12, sold 6, opened 2, unsold 6");
        assertThat(BRAND.organisation.as(
                        Role.BRAND_USER,
                        () -> APPLICATION.the(VisibleItemService.class).find(bottles.code(1))))
                .map(item -> item.state().custodian())
                .as("the seller on the item's page")
                .contains(new PartyId(ANNA));
        JsonObject reach = BRAND.admin
                .post("recalls/simulations", Body.of("product", product))
                .expect(200)
                .object();
        assertThat(List.of(reach.getInt("onTheWay"), reach.getJsonObject("sold").getInt("CN-GD")))
                .containsExactly(6, 6);
        record("partner-sales", bottles.items(5, 6).in("汕头市"));
        assertThat(figures("holder"))
                .as("an opened bottle is sold once")
                .containsExactly("Anna: shipped 12, sold 7, opened 2, unsold 5");
    }

    @Test
    void aDealerKeepsItsOpeningsWhenItsStockMovesOnUnlessTheOpeningIsWithdrawn() {
        ship(ANNA);
        open(0);
        open(1);
        record("partner-transfers", bottles.all().and("to", BERT));
        assertThat(figures("holder"))
                .containsExactly("Anna: shipped 12, passedOn 10, sold 2, opened 2", "Bert: shipped 10, unsold 10");

        BRAND.organisation.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION.the(OpenedItemSettingService.class).withdraw(new BatchRef(bottles.ref()), 0));
        APPLICATION.settleAndPublish();
        assertThat(figures("holder"))
                .containsExactly("Anna: shipped 12, passedOn 11, sold 1, opened 1", "Bert: shipped 11, unsold 11");
    }

    @Test
    void aShipmentThatIsRecordedLateBringsTheOpeningToItsDealer() {
        String left = APPLICATION.clock().instant().toString();
        APPLICATION.clock().move(Duration.ofMinutes(5));
        open(0);
        assertThat(figures("holder")).containsExactly("brand: sold 1, opened 1, unsold 11");

        Stream<String> rows = bottles.codes().stream().map(code -> String.join(",", code, ANNA, left));
        String file = BRAND.admin
                .csv(
                        "imports?act=ship",
                        Stream.concat(Stream.of("code,to,time"), rows).toArray(String[]::new))
                .expect(201)
                .object()
                .getString("id");
        record("imports/" + file + "/commits", Body.EMPTY);
        assertThat(figures("holder")).containsExactly("Anna: shipped 12, sold 1, opened 1, unsold 11");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "partner-transfers | Anna: shipped 12, passedOn 6, unsold 6; Bert: shipped 6, unsold 6",
                "partner-returns | Anna: shipped 12, returned 6, unsold 6; brand: unsold 6",
                "partner-sales | Anna: shipped 12, sold 6, unsold 6"
            })
    void aCaseOffItsPalletCountsOnceAndNotAtAllWhenItsRecordIsTakenBack(String path, String expected) {
        String first = "F" + bottles.ref() + "01";
        String second = "F" + bottles.ref() + "02";
        record("packings", bottles.items(0, 5).and("sscc", first));
        record("packings", bottles.items(6, 11).and("sscc", second));
        record("packings", Body.codes(first, second));
        ship(ANNA);

        int mistake = record(
                path,
                path.equals("partner-transfers")
                        ? Body.codes(first).and("to", BERT)
                        : Body.codes(first).in("汕头市"));
        assertThat(String.join("; ", figures("holder"))).isEqualTo(expected);
        record("corrections", Body.of("submission", mistake));
        assertThat(figures("holder")).containsExactly("Anna: shipped 12, unsold 12");
    }

    @Test
    void aSaleThatIsReportedLateCountsOnItsDayAlsoAfterARebuild() {
        Batch old = BRAND.adopted(BRAND.gtin("Aged bottle"), Body.EMPTY, List.of("AGED7Q2M9X41", "AGED3H8W5T77"));
        record("releases", old.all());
        record("shipments", old.all().and("to", ANNA));
        LocalDate day = LocalDate.ofInstant(APPLICATION.clock().instant(), ZoneOffset.UTC)
                .minusDays(45);
        record("partner-sales", old.items(0, 0).in("汕头市").and("at", day + "T04:00:00Z"));
        int mistake = record("partner-sales", old.items(1, 1).in("汕头市").and("at", day.minusDays(3) + "T04:00:00Z"));
        record("corrections", Body.of("submission", mistake));

        Supplier<List<String>> days = () -> rows("day&days=90", old.product());
        assertThat(days.get())
                .hasSize(2)
                .startsWith(day + ": sold 1")
                .last()
                .asString()
                .endsWith(": shipped 2");
        List<String> before = days.get();
        BRAND.assertRebuildsTheSame();
        assertThat(days.get()).isEqualTo(before);
    }

    @Test
    void pricesHaveOneCurrencyValueTheGoodsAndStayPrivate() {
        String path = "products/" + product + "/price";
        ship(ANNA);
        BRAND.user.post(path, "{\"amount\":1499.57,\"currency\":\"cny\"}").expect(204);

        assertThat(BRAND.user.read(path).toString()).isEqualTo("{\"amount\":1499.57,\"currency\":\"CNY\"}");
        assertThat(BRAND.user
                        .list("numbers?by=holder&product=" + product)
                        .getFirst()
                        .getJsonNumber("shippedValue")
                        .bigDecimalValue())
                .isEqualByComparingTo("17994.84");
        assertThat(bottles.verdict(0).toString()).doesNotContain("1499.57", "149957");
        assertThat(BRAND.user
                        .post(
                                "products/" + BRAND.product("Glass") + "/price",
                                Body.of("amount", 5).and("currency", "EUR"))
                        .expect(400)
                        .text())
                .contains("Your other prices are in CNY");
        Stream.of("0", "1.005", "1e9")
                .forEach(amount -> BRAND.user
                        .post(path, "{\"amount\":" + amount + ",\"currency\":\"CNY\"}")
                        .expect(400));
        BRAND.user.send("DELETE", path).expect(204);
        BRAND.user.get(path).expect(404);
    }

    @Test
    void theListOfGoodsFindsALotAndCountsItsOpenedItems() {
        Batch dated = BRAND.issued(product, 3);
        record("releases", dated.all().and("lot", "LEDGER-7"));
        open(0);

        Function<String, List<GoodsRow>> found = text -> BRAND.organisation.as(
                Role.BRAND_USER,
                () -> APPLICATION
                        .the(GoodsListQueries.class)
                        .page(new GoodsFilter(text, ProductId.NONE, "", "", GoodsFilter.Stage.CURRENT), 1)
                        .rows());
        assertThat(found.apply("LEDGER-7"))
                .map(row -> row.group().ref().value())
                .containsExactly(dated.ref());
        assertThat(found.apply(bottles.ref())).map(GoodsRow::opened).containsExactly(1);
    }

    private void ship(String dealer) {
        record("shipments", bottles.all().and("to", dealer));
    }

    private static int record(String path, Body body) {
        APPLICATION.clock().move(Duration.ofSeconds(30));
        Reply accepted = BRAND.admin.post(path, body).expect(202);
        BRAND.admin.certified(accepted);
        return accepted.object().getJsonArray("submissions").getInt(0);
    }

    private void open(int bottle) {
        APPLICATION.clock().move(Duration.ofSeconds(30));
        BRAND.organisation.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION.the(OpenedItemSettingService.class).setWatched(new ProductId(product), true));
        new CountyBuyers(BRAND).checkAndOpen(bottles, bottle, "CN-4405", "CN-440514");
        APPLICATION.settleAndPublish();
    }

    private List<String> figures(String by) {
        return rows(by, product);
    }

    /** Each row with the measures that are not zero. */
    private static List<String> rows(String by, String ofProduct) {
        return BRAND.user.list("numbers?by=" + by + "&product=" + ofProduct).stream()
                .map(row -> NAMES.getOrDefault(row.getString("key"), row.getString("key")) + ": "
                        + Stream.concat(
                                        Stream.of("shipped", "passedOn", "returned", "sold", "opened")
                                                .map(measure -> measure + " " + row.getInt(measure)),
                                        Stream.of("unsold " + (row.getInt("stock") + row.getInt("onTheWay"))))
                                .filter(figure -> !figure.endsWith(" 0"))
                                .collect(Collectors.joining(", ")))
                .sorted()
                .toList();
    }
}
