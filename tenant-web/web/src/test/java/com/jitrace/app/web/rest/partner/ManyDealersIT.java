package com.jitrace.app.web.rest.partner;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.TestSize;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Imports a list of 10,000 dealers, and compares that brand's everyday requests with those of a brand that has ten. */
@Tag("benchmark")
class ManyDealersIT {
    private static final int DEALERS = TestSize.of("dealers", 10_000, 1_000);
    private static final int FEW = 10;
    private static final int ROUNDS = TestSize.of("rounds", 400, 100);
    private static final Duration IMPORT_MAX = Duration.ofMinutes(2);
    private static final double RATIO_MAX = 1.2;
    private static final List<String> CITIES = List.of(
            "广东省汕头市", "广东省深圳市", "广东省汕头市潮南区", "河南省郑州市", "河南省洛阳市、开封市", "湖南省长沙市", "四川省成都市", "江苏省南京市", "山东省济南市", "贵州省");
    private static final TestApplication APPLICATION = TestApplication.running();

    private record Distiller(TestBrand brand, Batch bottles, List<String> dealers) {
        static Distiller of(TestBrand brand) {
            return new Distiller(
                    brand,
                    brand.released(brand.product("Baijiu"), 2 * ROUNDS),
                    brand.admin.list("partners").stream()
                            .map(row -> row.getString("party"))
                            .toList());
        }

        void ship(int item) {
            brand.admin
                    .post(
                            "shipments",
                            bottles.items(item, item)
                                    .and("to", dealers.get(item % dealers.size()))
                                    .in("CN-SC"))
                    .expect(202);
        }

        void page(int item) {
            ApiClient.VISITOR
                    .get("/01/" + bottles.gtin() + "/21/" + bottles.code(item))
                    .expect(200);
        }

        /** The last ten, because a full page of 50 would measure the size of a page. */
        void list() {
            assertThat(brand.admin.list("tiers?offset=" + (dealers.size() - FEW)))
                    .hasSize(FEW);
        }
    }

    @Test
    void tenThousandDealersMakeNoDatabaseAndSlowNothingDown() throws SQLException {
        TestBrand small = TestBrand.licensed("Small distiller", 10_000, Duration.ofDays(30));
        TestBrand large = TestBrand.licensed("Large distiller", 10_000, Duration.ofDays(30));
        upload(small, FEW);
        long databases = databases();

        Duration taken = upload(large, DEALERS);

        System.out.printf(Locale.ROOT, "dealers: %,d imported and certified in %d s%n", DEALERS, taken.toSeconds());
        assertThat(databases()).isEqualTo(databases);
        assertThat(large.admin.list("tiers"))
                .hasSize(DEALERS)
                .allMatch(row -> !row.getJsonArray("territory").isEmpty());
        assertThat(taken).isLessThanOrEqualTo(IMPORT_MAX);
        System.out.printf(
                Locale.ROOT,
                "dealers: the same file again in %d s%n",
                upload(large, DEALERS).toSeconds());

        Distiller few = Distiller.of(small);
        Distiller many = Distiller.of(large);
        assertThat(many.dealers()).hasSize(DEALERS);
        compare("a shipment", many::ship, few::ship);
        APPLICATION.settleAndPublish();
        compare("a verdict", many.bottles()::verdict, few.bottles()::verdict);
        compare("an item's page", many::page, few::page);
        compare("the list of partners", round -> many.list(), round -> few.list());
    }

    private static Duration upload(TestBrand brand, int dealers) {
        Stream<String> rows = IntStream.range(0, dealers)
                .mapToObj(dealer -> "D%05d,示例商贸%d号,联系人%d,0000-%07d,示例路%d号,业务%d部,%s"
                        .formatted(
                                dealer,
                                dealer,
                                dealer,
                                dealer,
                                dealer,
                                dealer % 50,
                                CITIES.get(dealer % CITIES.size())));
        String[] file =
                Stream.concat(Stream.of("经销商编号,经销商名称,联系人,电话,地址,业务员,销售区域"), rows).toArray(String[]::new);
        long start = System.nanoTime();
        brand.admin.csv("tiers/imports", file).expect(200);
        APPLICATION.settleAndPublish();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    /** The brands take turns, so that a busy moment hits both. The first half of the rounds warms up. */
    private static void compare(String what, IntConsumer withMany, IntConsumer withFew) {
        List<Long> many = new ArrayList<>();
        List<Long> few = new ArrayList<>();
        for (int round = 0; round < 2 * ROUNDS; round++) {
            if (round % 2 == 0) {
                many.add(nanos(withMany, round));
            }
            few.add(nanos(withFew, round));
            if (round % 2 == 1) {
                many.add(nanos(withMany, round));
            }
        }
        Ratio.atMost(what + ", in ms", medianMillis(many), medianMillis(few), RATIO_MAX);
    }

    private static long nanos(IntConsumer request, int round) {
        long start = System.nanoTime();
        request.accept(round);
        return System.nanoTime() - start;
    }

    private static double medianMillis(List<Long> nanos) {
        return nanos.stream().skip(ROUNDS).sorted().toList().get(ROUNDS / 2) / 1e6;
    }

    private static long databases() throws SQLException {
        try (Connection server = APPLICATION.connectAsAdministrator();
                ResultSet count =
                        server.createStatement().executeQuery("SELECT COUNT(*) FROM information_schema.schemata")) {
            count.next();
            return count.getLong(1);
        }
    }
}
