package com.jitrace.app.consumer.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.governance.territory.TerritoryDecision;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.AuthorisationIndex;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A distillery in Guangzhou ships to a dealer; times are days. */
class SalesTerritoryFinderTest {
    private static final String GUANGZHOU = "CN-4401";
    private static final String SHENZHEN = "CN-4403";
    private static final String SHANTOU = "CN-4405";
    private static final String CHAOZHOU = "CN-4451";
    private static final String CHAONAN = "CN-440514";
    private static final String CHENGHAI = "CN-440515";
    private static final String GUIYANG = "CN-5201";

    private final List<CertifiedAuthorisation> authorisations = new ArrayList<>();
    private final List<TerritoryDecision> rows = new ArrayList<>();
    private final List<DatedJourneyStep> journey = new ArrayList<>();
    private ItemState.Custody custody = new ItemState.Custody(new PartyId("brand"), new PartyId("dealer"), "CN-GD");
    private long confirmedAt;

    @Test
    void withoutARowTheRegionsOfTheAuthorisationApply() {
        authorise("first", 0, "CN-GD");
        ship(10);

        assertThat(way(30).territory()).containsExactly("CN-GD");
        assertThat(fitting(30, SHANTOU, SHENZHEN, "CN-GD", GUIYANG, "CN-GZ"))
                .containsExactly(SHANTOU, SHENZHEN, "CN-GD");
    }

    @Test
    void aRowNarrowsItToACity() {
        dealerFor(SHANTOU);
        ship(10);

        assertThat(fitting(30, SHANTOU, CHAONAN, "CN-GD", SHENZHEN, CHAOZHOU))
                .containsExactly(SHANTOU, CHAONAN, "CN-GD");
        assertThat(way(30).fit(CheckLocation.located(List.of(CHAOZHOU)))).isEqualTo(ItemExpectedLocation.Fit.NEIGHBOUR);
        assertThat(way(30).fit(CheckLocation.located(List.of(CHAOZHOU, SHANTOU))))
                .isEqualTo(ItemExpectedLocation.Fit.INSIDE);
    }

    @Test
    void onlyATypedCountyIsComparedWithATerritoryOfCounties() {
        dealerFor(CHAONAN);
        ship(10);
        receive(12, "CN-GD", "汕头市");

        assertThat(fitting(30, CHAONAN, CHENGHAI)).containsExactly(CHAONAN);
        assertThat(way(30).fit(CheckLocation.located(List.of(SHANTOU)))).isEqualTo(ItemExpectedLocation.Fit.INSIDE);
        assertThat(way(30).origin()).isEqualTo(SHANTOU);
    }

    @Test
    void oldStockFitsTheTerritoryOfItsShippingDayAndOfToday() {
        dealerFor(SHANTOU);
        moveToGuiyang(20);

        ship(10);
        assertThat(fitting(19, SHANTOU, GUIYANG)).containsExactly(SHANTOU);
        assertThat(fitting(300, SHANTOU, GUIYANG, SHENZHEN)).containsExactly(SHANTOU, GUIYANG);
        assertThat(way(300).origin()).isEqualTo(SHANTOU);

        ship(21);
        assertThat(fitting(30, SHANTOU, GUIYANG)).containsExactly(GUIYANG);
    }

    @Test
    void theDatesOfAuthorisationsCountWithoutRowsToo() {
        authorise("first", 0, "CN-GX").revoke(day(20));
        authorise("second", 20, "CN-GZ");

        ship(10);
        assertThat(way(30).territory()).containsExactlyInAnyOrder("CN-GX", "CN-GZ");
        ship(21);
        assertThat(way(30).territory()).containsExactly("CN-GZ");
    }

    @Test
    void aMoveCountsOnlyWithItsAuthorisation() {
        dealerFor(SHANTOU);
        moveToGuiyang(20);
        ship(25);

        authorisations.getLast().revoke(day(15));
        assertThat(way(30).territory()).as("revoked before it began").containsExactly(SHANTOU);
        authorisations.removeLast();
        assertThat(way(30).territory()).as("never certified").containsExactly(SHANTOU);
    }

    @Test
    void anEndedPartnerKeepsItsLastTerritory() {
        dealerFor(SHANTOU);
        moveToGuiyang(20);
        authorisations.forEach(one -> one.revoke(day(40)));
        ship(45);

        assertThat(way(50).territory()).containsExactly(GUIYANG);
        assertThat(way(50).partnerEnded()).isTrue();
    }

    @Test
    void theSendersCityFitsUntilTheGoodsAreDelivered() {
        dealerFor(SHANTOU);
        ship(10);

        assertThat(fitting(16, GUANGZHOU, SHENZHEN)).containsExactly(GUANGZHOU);
        assertThat(fitting(17, GUANGZHOU)).as("after seven days").isEmpty();
        confirmedAt = day(9);
        assertThat(fitting(12, GUANGZHOU))
                .as("an earlier delivery was confirmed")
                .containsExactly(GUANGZHOU);
        confirmedAt = day(11);
        assertThat(fitting(12, GUANGZHOU)).as("confirmed").isEmpty();
        confirmedAt = 0;
        receive(11, "", "");
        assertThat(fitting(12, GUANGZHOU)).as("received without a place").isEmpty();
        assertThat(way(12).lastPlace()).isEqualTo(GUANGZHOU);
    }

    @Test
    void aDealerCannotWidenItsTerritoryByAReceipt() {
        dealerFor(SHANTOU);
        ship(10);

        for (String city : List.of("汕头市", "", "深圳市")) {
            receive(12, "CN-GD", city);
            assertThat(fitting(13, SHANTOU, SHENZHEN, GUANGZHOU)).as(city).containsExactly(SHANTOU);
        }
    }

    @Test
    void aWarehouseOutsideTheSellingTerritoryCountsByItsCity() {
        authorise("selling", 0, "CN-GZ");
        authorisations.add(new CertifiedAuthorisation(
                "storing",
                new PartyId("brand"),
                new PartyId("dealer"),
                List.of("receive"),
                List.of("*"),
                List.of("CN-GD"),
                0,
                day(365)));
        ship(10);
        receive(12, "CN-GD", "Shantou");

        assertThat(fitting(30, SHANTOU, "CN-GD", SHENZHEN)).containsExactly(SHANTOU, "CN-GD");
    }

    @Test
    void anArrowStartsAtTheDealer() {
        dealerFor(CHAOZHOU, SHANTOU);
        ship(10);
        assertThat(way(11).origin()).as("on the way").isEqualTo(SHANTOU);
        receive(12, "CN-GD", "");
        assertThat(way(13).origin()).as("received without a city").isEqualTo(SHANTOU);
        receive(12, "CN-GD", "潮州市");
        assertThat(way(13).origin()).isEqualTo(CHAOZHOU);
    }

    @Test
    void theMarketsFollowTheAuthorisationsDatesAndProducts() {
        authorise("first", 0, "CN-GD");
        authorise("later", 20, "CN-GZ");
        authorisations.add(new CertifiedAuthorisation(
                "wine",
                new PartyId("brand"),
                new PartyId("other"),
                List.of("sell"),
                List.of("wine"),
                List.of("FR"),
                0,
                day(25)));
        AuthorisationIndex index = new AuthorisationIndex(authorisations);

        assertThat(index.sellingRegions(new ProductId("baijiu"), day(20) - 1)).containsExactly("CN-GD");
        assertThat(index.sellingRegions(new ProductId("baijiu"), day(20))).containsExactlyInAnyOrder("CN-GD", "CN-GZ");
        assertThat(index.sellingRegions(new ProductId("wine"), day(25))).contains("FR");
        assertThat(index.sellingRegions(new ProductId("wine"), day(25) + 1)).doesNotContain("FR");
    }

    private CertifiedAuthorisation authorise(String id, int from, String region) {
        authorisations.add(new CertifiedAuthorisation(
                id,
                new PartyId("brand"),
                new PartyId("dealer"),
                List.of("receive", "sell"),
                List.of("*"),
                List.of(region),
                day(from),
                day(365)));
        return authorisations.getLast();
    }

    private void dealerFor(String... areas) {
        authorise("first", 0, "CN-GD");
        rows.add(new TerritoryDecision(new PartyId("dealer"), "first", Set.of(areas), 0, Set.of()));
    }

    private void moveToGuiyang(int from) {
        authorise("second", from, "CN-GZ");
        rows.add(new TerritoryDecision(new PartyId("dealer"), "second", Set.of(GUIYANG), day(from), Set.of("first")));
    }

    private void ship(int on) {
        journey.add(step(on, "ship", "brand", "dealer", "CN-GD", "广州市"));
    }

    private void receive(int on, String region, String city) {
        journey.add(step(on, "receive", "dealer", "", region, city));
        custody = new ItemState.Custody(new PartyId("dealer"), PartyId.NONE, region);
    }

    private DatedJourneyStep step(int on, String act, String author, String to, String region, String city) {
        ItemJourneyStep event = new ItemJourneyStep(
                        new ItemJourneyStep.Id(journey.size(), 0),
                        new BatchRef("7F3KQ"),
                        0,
                        0,
                        act,
                        new PartyId(author),
                        new PartyId(to))
                .at(new ItemJourneyStep.Circumstances(0, "CN", region, ""), 1, day(on));
        return new DatedJourneyStep(event, city, author.equals("brand"), LocalDate.ofEpochDay(on));
    }

    private List<String> fitting(int today, String... typed) {
        ItemExpectedLocation way = way(today);
        return List.of(typed).stream()
                .filter(area -> way.fit(CheckLocation.named(area)) == ItemExpectedLocation.Fit.INSIDE)
                .toList();
    }

    private ItemExpectedLocation way(int today) {
        return new SalesTerritoryFinder(
                        new PartyId("brand"), new ProductId("baijiu"), Optional.empty(), authorisations, day(today))
                .wayOf(
                        ItemState.UNTOLD.withStatus(ItemState.RELEASED).withCustody(custody),
                        journey,
                        false,
                        GoodsMarkKind.NONE,
                        new SalesTerritoryFinder.Holder(
                                PartnerTerritory.of(authorisations, rows), confirmedAt, false, false));
    }

    private static long day(int number) {
        return Duration.ofDays(number).toMillis();
    }
}
