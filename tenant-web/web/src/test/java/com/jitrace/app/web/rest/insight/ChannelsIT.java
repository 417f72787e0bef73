package com.jitrace.app.web.rest.insight;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.flow.ChannelExportService;
import com.jitrace.app.channel.flow.ChannelMapFilter;
import com.jitrace.app.channel.flow.ChannelTableKind;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sums of a brand whose Sichuan distributor sells into Guangdong. Its checks are made once, and the tests only read. */
class ChannelsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String SICHUAN = "CN-SC";
    private static final String GUANGDONG = "CN-GD";
    private static final String BEIJING = "CN-BJ";
    private static final String NETWORK = "2001:db8:";
    private static final TestBrand BRAND = TestBrand.fresh("Channels");
    private static final TestPartner WEST = distributor("=West, \"Shu\"", SICHUAN);
    private static final TestPartner SOUTH = distributor("South", GUANGDONG);
    private static final Batch SPRING = received(WEST, "Spring", SICHUAN);
    private static final Batch AUTUMN = received(SOUTH, "Autumn", GUANGDONG);
    private static final AtomicInteger SUBNETS = new AtomicInteger();

    private static TestPartner distributor(String name, String region) {
        TestPartner partner = BRAND.newPartner(name);
        partner.authorise(TestPartner.scope("receive", "sell").and("regions", List.of(region)));
        return partner;
    }

    private static Batch received(TestPartner partner, String product, String region) {
        Batch bottles = BRAND.released(BRAND.product(product), 10);
        partner.expects(bottles.all());
        partner.distributor.record("receipts", bottles.all().in(region));
        return bottles;
    }

    @BeforeAll
    static void checkOnTwoDays() {
        WEST.distributor.record("sales", SPRING.items(9, 9).in(SICHUAN));
        check(AUTUMN, 0, BEIJING, phone());
        APPLICATION.deliverEvents();
        APPLICATION.clock().move(Duration.ofDays(1));
        APPLICATION.settleAndPublish();

        IntStream.of(0, 0, 1, 2, 7, 8).forEach(index -> check(SPRING, index, GUANGDONG, phone()));
        check(SPRING, 0, BEIJING, phone());
        check(SPRING, 3, "", phone().withGuess(GUANGDONG));
        check(SPRING, 4, "", phone());
        check(SPRING, 9, GUANGDONG, phone());
        // the place that a consumer adds replaces the guess
        CheckVisitorData atHome = phone().withGuess(BEIJING);
        check(SPRING, 5, "", atHome);
        check(SPRING, 5, SICHUAN, atHome);
        APPLICATION.deliverEvents();
    }

    @Test
    void regionsCountEachCheckOnceAndNoSoldItemAsOutside() {
        assertThat(rows("places", "place checks named guessed outside outsideGuessed"))
                .containsExactly("CN-GD 8 7 1 6 1", "CN-BJ 2 2 0 2 0", " 1 0 0 0 0", "CN-SC 1 1 0 0 0");
    }

    @Test
    void flowsLeadFromThePartnerToTheCheck() {
        assertThat(rows("flows", "from to outside outsideGuessed"))
                .containsExactly("CN-SC CN-GD 6 1", "CN-GD CN-BJ 1 0", "CN-SC CN-BJ 1 0");
    }

    @Test
    void theRankingCountsAnItemAtTwoPlacesOnceAndNoPartnerOnOneSourcesWord() {
        assertThat(rows("partners", "party outside outsideGuessed placedItems topPlaces"))
                .containsExactly(party(WEST) + " 6 1 7 [CN-GD,CN-BJ]");
    }

    @Test
    void theTrendHasEachDayOfThePeriod() {
        LocalDate today = LocalDate.ofInstant(APPLICATION.clock().instant(), ZoneOffset.UTC);
        assertThat(rows("days?days=3", "day checks named guessed outside"))
                .containsExactly(today.minusDays(2) + " 0 0 0 0", today.minusDays(1) + " 1 1 0 1", today + " 11 9 1 6");
    }

    @Test
    void filtersNarrowTheSums() {
        assertThat(rows("partners?days=1", "party")).containsExactly(party(WEST));
        assertThat(rows("places?product=" + AUTUMN.product(), "place checks")).containsExactly("CN-BJ 1");
        assertThat(rows("places?partner=" + party(WEST), "place checks outside"))
                .containsExactly("CN-GD 6 6", "CN-BJ 1 1", "CN-SC 1 0");
        assertThat(rows("flows?place=cn-gd", "from to")).containsExactly("CN-SC CN-GD");
        assertThat(rows("places?place=CN", "place")).containsExactly(GUANGDONG, BEIJING, SICHUAN);
        assertThat(rows("places?place=%E9%85%92&product=%E9%85%92&partner=%27", "place"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "367", "week"})
    void aWrongPeriodIsRefused(String days) {
        Reply refusal = BRAND.user.get("channels/days?days=" + days);
        assertThat(refusal.status()).isBetween(400, 422);
        assertThat(refusal.text()).contains("FIELD_FORM", "days");
    }

    @ParameterizedTest
    @ValueSource(strings = {"places", "cities", "flows", "city-flows", "partners", "days"})
    void theBrandsAuditorReadsThemButNoPartnerClerkOrVisitor(String table) {
        String path = "channels/" + table;
        assertThat(ApiClient.of(BRAND.organisation.person(Role.AUDITOR)).list(path))
                .isEqualTo(BRAND.user.list(path));
        WEST.distributor.get(path).expect(403);
        BRAND.clerk.get(path).expect(403);
        ApiClient.VISITOR.get(path).expect(401);
    }

    @Test
    void anotherBrandAndAPartnersAuditorSeeNothingOfThem() {
        for (ApiClient other :
                List.of(TestBrand.shared().admin, ApiClient.of(WEST.organisation.person(Role.AUDITOR)))) {
            assertThat(other.list("channels/places?product=" + SPRING.product()))
                    .isEmpty();
            assertThat(other.list("channels/partners?partner=" + party(WEST))).isEmpty();
        }
    }

    @Test
    void theFilesHaveTheSameFiguresAndNamesStayText() {
        assertThat(csv(ChannelTableKind.PARTNERS, Language.ENGLISH).get(1))
                .startsWith("\"'" + WEST.organisation.name().replace("\"", "\"\"")
                        + "\",6,1,7,86,\"Guangdong, China; Beijing, China\",");
        assertThat(csv(ChannelTableKind.PLACES, Language.ENGLISH))
                .startsWith(
                        "\uFEFFRegion,Region code,Checks,Place named,Place guessed,Items outside their territory,Of them by a guess",
                        "\"Guangdong, China\",CN-GD,8,7,1,6,1")
                .contains("Place unknown,\"\",1,0,0,0,0");
        assertThat(csv(ChannelTableKind.FLOWS, Language.CHINESE).get(1)).matches(".*四川.*,CN-SC,.*广东.*,CN-GD,6,1");
        assertThat(csv(ChannelTableKind.DAYS, Language.ENGLISH))
                .hasSize(31)
                .last()
                .asString()
                .endsWith(",11,9,1,6,1");
    }

    @Test
    void aGuessNeverChangesAnAnswer() {
        CheckVisitorData notCounted = new CheckVisitorData(NETWORK + ":1", "", false);
        Verdict guessed = check(SPRING, 3, "", notCounted.withGuess(GUANGDONG));
        Verdict neverChecked = check(SPRING, 6, "", notCounted);
        assertThat(guessed.state()).isEqualTo(neverChecked.state());
        assertThat(guessed.reasons()).isEqualTo(check(SPRING, 3, "", notCounted).reasons());
        assertThat(check(SPRING, 3, GUANGDONG, notCounted).state())
                .as("the same place, named")
                .isNotEqualTo(guessed.state());
    }

    @Test
    void noTableOfTheBrandHasAnAddress() {
        assertThat(columnsWith(BEIJING)).as("the search finds what is there").contains("item_sighting.place");
        assertThat(columnsWith(NETWORK)).isEmpty();
    }

    private static List<String> columnsWith(String text) {
        return TestSessions.inTransaction(
                BRAND.organisation.id(),
                session -> Sql.of(
                                "SELECT table_name, column_name FROM information_schema.columns WHERE table_schema = DATABASE()")
                        .list(session, row -> List.of(row.getString(1), row.getString(2)))
                        .stream()
                        .filter(column -> Sql.of(
                                                "SELECT COUNT(*) FROM `" + column.getFirst() + "` WHERE CAST(`"
                                                        + column.getLast() + "` AS BINARY) LIKE ?",
                                                Sql.containing(text))
                                        .number(session)
                                > 0)
                        .map(column -> String.join(".", column))
                        .toList());
    }

    private static CheckVisitorData phone() {
        return new CheckVisitorData(
                NETWORK + Integer.toHexString(SUBNETS.incrementAndGet()) + "::1", "Mozilla/5.0 (phone)", true);
    }

    private static Verdict check(Batch batch, int index, String region, CheckVisitorData visit) {
        return APPLICATION
                .the(VerdictService.class)
                .check(Optional.empty(), batch.code(index), CheckLocation.named(region), visit);
    }

    private static String party(TestPartner partner) {
        return partner.organisation.party(BRAND.organisation).value();
    }

    /** These fields of each row, separated by spaces. */
    private static List<String> rows(String path, String fields) {
        return BRAND.user.list("channels/" + path).stream()
                .map(row -> Stream.of(fields.split(" ", -1))
                        .map(field -> String.valueOf(row.get(field)).replace("\"", ""))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private static List<String> csv(ChannelTableKind table, Language language) {
        ChannelMapFilter all = new ChannelMapFilter(ChannelMapFilter.USUAL_DAYS, ProductId.NONE, "", "");
        return BRAND.organisation
                .as(
                        Role.BRAND_USER,
                        () -> APPLICATION.the(ChannelExportService.class).csv(table, all, language))
                .lines()
                .toList();
    }
}
