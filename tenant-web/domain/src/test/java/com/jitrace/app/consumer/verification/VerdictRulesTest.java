package com.jitrace.app.consumer.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.scananalysis.CodeCopyMark;
import com.jitrace.app.consumer.scananalysis.ScoreCause;
import com.jitrace.app.consumer.scananalysis.SourceNetworkCheckCounts;
import com.jitrace.app.consumer.scananalysis.SuspicionLevel;
import com.jitrace.app.consumer.scananalysis.SuspicionScore;
import com.jitrace.app.consumer.unsealing.SealStatus;
import com.jitrace.app.consumer.verification.Verdict.Answer;
import com.jitrace.app.consumer.verification.Verdict.Question;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Produces each state by its real cause, and checks the order of precedence. */
class VerdictRulesTest {
    private static final RecallInForce RECALL = new RecallInForce("batch", "7F3KQ", "glass", "bring it back");
    private static final Verdict.Sale SALE = new Verdict.Sale("2026-11-23", "Hamburg", "DE-HH");
    private static final CheckHistory WORN = new CheckHistory(
            12,
            List.of("DE-HH", "DE-BE"),
            "2026-10",
            CheckHistory.NONE.sinceSale(),
            new SuspicionScore(
                    Map.of(ScoreCause.READER, 60.0), SuspicionScore.ZERO.day(), List.of(), 2, 0, SuspicionLevel.AMBER),
            CodeCopyMark.NONE,
            0,
            SourceNetworkCheckCounts.NONE);
    private static final long NOW = 1_790_000_000_000L;

    private String status = ItemState.RELEASED;
    private Optional<Verdict.Sale> sale = Optional.empty();
    private Optional<RecallInForce> recall = Optional.empty();
    private List<DatedJourneyStep> journey = List.of(step("release", "FR-GES"));
    private List<CertifiedAuthorisation> sellers = List.of();
    private CheckHistory history = CheckHistory.NONE;
    private Optional<ProductData> sheet = Optional.empty();
    private List<PublicPartView> inside = List.of();
    private String holder = "brand";
    private GoodsMarkKind goodsMark = GoodsMarkKind.NONE;
    private List<String> homes = List.of();
    private boolean doubted;
    private boolean missing;
    private boolean retired;
    private long age;

    @Test
    void anItemThatWasOnlyIssuedIsNotReleased() {
        status = ItemState.ISSUED;
        assertThat(judge("").state()).isEqualTo(VerdictState.NOT_RELEASED);
        status = "";
        assertThat(judge("").state())
                .as("the brand's model has not come to its batch yet")
                .isEqualTo(VerdictState.NOT_RELEASED);
    }

    @Test
    void aPartThatWasBuiltIntoSomethingIsNotOfferedAlone() {
        status = ItemState.CONSUMED;
        assertThat(judge("").state()).isEqualTo(VerdictState.MISMATCH);
        assertThat(judge("").reasons())
                .anyMatch(reason ->
                        reason.answer() == Answer.DIFFERS && reason.detail().equals("status.consumed"));
    }

    @Test
    void noGreenWhileThePlaceIsOpen() {
        assertThat(judge("").state()).isEqualTo(VerdictState.OPEN);
    }

    @Test
    void thePlaceWhereTheItemWasLastRecordedFits() {
        journey = List.of(step("release", "FR-GES"), step("receive", "DE-HH"));
        heldIn("SE");
        assertThat(judge("DE-HH").state()).isEqualTo(VerdictState.MATCH);
        assertThat(judge("FR-GES").state()).isEqualTo(VerdictState.MISMATCH);
    }

    @Test
    void aRegionWhereASellerIsAuthorisedFits() {
        sellers = List.of(new CertifiedAuthorisation(
                "a",
                new PartyId("b"),
                new PartyId("c"),
                List.of("sell"),
                List.of("*"),
                List.of("SE"),
                0,
                Long.MAX_VALUE));
        assertThat(judge("SE-AB").state()).isEqualTo(VerdictState.MATCH);
        assertThat(judge("US-NY").state()).isEqualTo(VerdictState.OPEN);
    }

    @Test
    void aRegionWhereTheBrandNamesAVendorFits() {
        journey = List.of(step("release", ""));
        sheet = Optional.of(new ProductData(
                "Red", "", Map.of(), List.of(), List.of(), List.of(new ProductData.Vendor("Shop", "JP-13", "", ""))));
        assertThat(judge("JP-13").state()).isEqualTo(VerdictState.MATCH);
        assertThat(judge("US-NY").state()).isEqualTo(VerdictState.OPEN);
    }

    @Test
    void nothingRecordedAboutPlacesLeavesTheCheckOpen() {
        journey = List.of(step("release", ""));
        assertThat(judge("US-NY").state()).isEqualTo(VerdictState.OPEN);
    }

    @Test
    void aSoldItemMayBeAnywhere() {
        status = ItemState.SOLD;
        sale = Optional.of(SALE);
        assertThat(judge("").state()).isEqualTo(VerdictState.SOLD);
        assertThat(judge("DE-HH").state()).isEqualTo(VerdictState.SOLD);
        assertThat(judge("US-NY").state()).isEqualTo(VerdictState.SOLD);
        assertThat(said("US-NY", Question.PLACE)).isEqualTo("NOT_CHECKED place.sold-elsewhere");
    }

    @Test
    void aPartnersItemIsJudgedByThatPartnersTerritory() {
        sellers = List.of(seller("sichuan", "CN-SC", "CN-CQ"), seller("guangdong", "CN-GD"), seller("tokyo", "JP-13"));
        holder = "sichuan";
        journey = List.of(step("receive", "CN-SC"));

        assertThat(said("CN-CQ", Question.PLACE)).isEqualTo("FITS place.market");
        assertThat(judge("CN-GD").state()).isEqualTo(VerdictState.MISMATCH);
        assertThat(List.of("CN-GD", "CN-BJ", "JP-13"))
                .as("another dealer's region, the same country, a market abroad")
                .allSatisfy(region -> assertThat(said(region, Question.PLACE)).isEqualTo("DIFFERS place.other-region"));
        assertThat(said("US-NY", Question.PLACE)).isEqualTo("DIFFERS place.elsewhere");
    }

    @Test
    void aNationwideOnlineShopCoversItsCountryForItemsAtTheBrand() {
        sheet = Optional.of(new ProductData(
                "Red", "", Map.of(), List.of(), List.of(), List.of(new ProductData.Vendor("Shop", "CN", "", ""))));
        assertThat(judge("CN-BJ").state()).isEqualTo(VerdictState.MATCH);
        assertThat(judge("JP-13").state()).isEqualTo(VerdictState.OPEN);

        sellers = List.of(seller("sichuan", "CN-SC"));
        holder = "sichuan";
        assertThat(said("CN-BJ", Question.PLACE)).isEqualTo("DIFFERS place.other-region");
    }

    @Test
    void missingGoodsAndThoseOfAnEndedPartnerAreNeverGreen() {
        holder = "former";
        assertThat(judge("FR-GES").state()).isEqualTo(VerdictState.OPEN);
        assertThat(said("FR-GES", Question.STATUS)).isEqualTo("NOT_CHECKED status.partner-ended");

        missing = true;
        assertThat(judge("FR-GES").state()).isEqualTo(VerdictState.MISMATCH);
        assertThat(said("", Question.STATUS)).isEqualTo("DIFFERS status.missing");
    }

    @ParameterizedTest
    @CsvSource({
        "ALERT, 1, NONE,            OPEN,     NOT_CHECKED history.often",
        "AMBER, 1, NONE,            REPEATED, DIFFERS history.repeated",
        "AMBER, 2, NONE,            REPEATED, DIFFERS history.second-claims",
        "RED,   2, NONE,            REPEATED, DIFFERS history.widespread",
        "NONE,  0, COPIED,          REPEATED, DIFFERS history.copied",
        "RED,   0, SHOWN_IN_PUBLIC, OPEN,     NOT_CHECKED history.public",
        "ALERT, 0, EXPLAINED,       OPEN,     NOT_CHECKED history.often",
        "AMBER, 0, EXPLAINED,       REPEATED, DIFFERS history.repeated"
    })
    void theHistoryFollowsTheLevelAndTheBrandsMark(
            SuspicionLevel level, int secondClaims, CodeCopyMark mark, VerdictState state, String reason) {
        SuspicionScore score =
                new SuspicionScore(WORN.score().points(), SuspicionScore.ZERO.day(), List.of(), 2, secondClaims, level);
        history = new CheckHistory(
                12, List.of(), "2026-10", WORN.sinceSale(), score, mark, 0, SourceNetworkCheckCounts.NONE);

        assertThat(judge("FR-GES").state()).isEqualTo(state);
        assertThat(said("FR-GES", Question.HISTORY)).isEqualTo(reason);
    }

    @Test
    void theBrandsOwnStockFitsInItsHomeMarket() {
        sellers = List.of(seller("abroad", "ES"));
        assertThat(judge("FR-IDF").state()).isEqualTo(VerdictState.MATCH);
        journey = List.of(step("release", ""));
        assertThat(judge("FR-IDF").state()).isEqualTo(VerdictState.OPEN);
        homes = List.of("FR");
        assertThat(judge("FR-IDF").state()).isEqualTo(VerdictState.MATCH);
    }

    @ParameterizedTest
    @CsvSource({"ES-CT,ES-B,MATCH", "IT-MI,IT-25,MATCH", "ES,ES,MATCH", "ES-CT,ES-M,MISMATCH", "ES,FR,MISMATCH"})
    void aTerritoryCoversItsProvinces(String territory, String place, VerdictState state) {
        heldIn(territory);
        assertThat(judge(place).state()).isEqualTo(state);
    }

    @Test
    void nothingIsGreenAgainstACountAnAlertOrALoss() {
        history = checked(9, CodeCopyMark.NONE);
        assertThat(judge("FR-GES").state()).isEqualTo(VerdictState.MATCH);
        history = checked(10, CodeCopyMark.NONE);
        assertThat(judge("FR-GES").state()).isEqualTo(VerdictState.OPEN);
        history = checked(10, CodeCopyMark.EXPLAINED);
        assertThat(judge("FR-GES").state()).isEqualTo(VerdictState.MATCH);
        doubted = true;
        assertThat(said("FR-GES", Question.HISTORY)).isEqualTo("NOT_CHECKED history.under-review");
        goodsMark = GoodsMarkKind.LOST;
        assertThat(judge("FR-GES").state()).isEqualTo(VerdictState.MISMATCH);
    }

    private static CheckHistory checked(int times, CodeCopyMark mark) {
        return new CheckHistory(
                times,
                List.of(),
                "2026-10",
                WORN.sinceSale(),
                SuspicionScore.ZERO,
                mark,
                0,
                SourceNetworkCheckCounts.NONE);
    }

    private void heldIn(String territory) {
        holder = "dealer";
        sellers = List.of(seller(holder, territory));
    }

    private static CertifiedAuthorisation seller(String party, String... regions) {
        return new CertifiedAuthorisation(
                party,
                new PartyId("brand"),
                new PartyId(party),
                List.of("sell"),
                List.of("*"),
                List.of(regions),
                0,
                Long.MAX_VALUE);
    }

    private String said(String region, Question question) {
        return judge(region).reasons().stream()
                .filter(reason -> reason.question() == question)
                .map(reason -> reason.answer() + " " + reason.detail())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRecallComesBeforeEverythingElse() {
        recall = Optional.of(RECALL);
        history = WORN;
        retired = true;
        for (String each : List.of(ItemState.ISSUED, ItemState.RELEASED, ItemState.SOLD, ItemState.CANCELLED)) {
            status = each;
            assertThat(judge("US-NY").state()).isEqualTo(VerdictState.RECALLED);
        }
    }

    @Test
    void aCancelledCodeSaysSoBeforeItsPlaceIsCompared() {
        status = ItemState.CANCELLED;
        assertThat(judge("US-NY").state()).isEqualTo(VerdictState.CANCELLED);
    }

    @Test
    void theCodesOfABrandThatHasLeftAreRetiredUnlessTheyWereSold() {
        retired = true;
        for (String each : List.of(ItemState.ISSUED, ItemState.RELEASED, ItemState.CANCELLED)) {
            status = each;
            assertThat(judge("US-NY").state()).isEqualTo(VerdictState.RETIRED);
        }
        status = ItemState.SOLD;
        assertThat(judge("").state()).isEqualTo(VerdictState.SOLD);
    }

    @Test
    void aWornOutCodeIsRepeatedForEveryReaderAndOnlyASaleOrAWrongPlaceComeBefore() {
        heldIn("FR");
        history = WORN;
        assertThat(judge("").state()).isEqualTo(VerdictState.REPEATED);
        assertThat(judge("FR-GES").state()).isEqualTo(VerdictState.REPEATED);
        assertThat(judge("US-NY").state()).isEqualTo(VerdictState.MISMATCH);
        status = ItemState.SOLD;
        sale = Optional.of(SALE);
        assertThat(judge("").state()).isEqualTo(VerdictState.SOLD);
    }

    @Test
    void afterTenMinutesWithoutABlockNothingIsGreen() {
        age = RecordFreshness.STALE_MILLIS - 1;
        assertThat(judge("FR-GES").state()).isEqualTo(VerdictState.MATCH);
        age = RecordFreshness.STALE_MILLIS;
        VerdictRules judgement = judge("FR-GES");
        assertThat(judgement.state()).isEqualTo(VerdictState.OPEN);
        assertThat(judgement.reasons()).anySatisfy(reason -> {
            assertThat(reason.answer()).isEqualTo(Answer.NOT_CHECKED);
            assertThat(reason.detail()).isEqualTo("status.stale");
            assertThat(reason.argument()).isEqualTo("10");
        });
    }

    @Test
    void nothingIsGreenWhileAShownPartIsHeldOrRecalled() {
        for (PublicPartView.Condition condition : PublicPartView.Condition.values()) {
            inside = List.of(part(PublicPartView.Condition.IN_ORDER), part(condition));
            boolean inOrder = condition == PublicPartView.Condition.IN_ORDER;
            assertThat(judge("FR-GES").state())
                    .as(condition.name())
                    .isEqualTo(inOrder ? VerdictState.MATCH : VerdictState.OPEN);
        }
        inside = List.of(part(PublicPartView.Condition.HELD), part(PublicPartView.Condition.RECALLED));
        assertThat(judge("FR-GES").reasons())
                .extracting(Verdict.Reason::detail)
                .contains("status.part-recalled")
                .doesNotContain("status.part-held", "status.released");
        status = ItemState.SOLD;
        sale = Optional.of(SALE);
        assertThat(judge("DE-HH").state()).isEqualTo(VerdictState.SOLD);
    }

    private static PublicPartView part(PublicPartView.Condition condition) {
        return new PublicPartView("Cell", 1, new PublicPartView.BuiltIn(1, 1), PublicPartView.Maker.BRAND, condition);
    }

    @Test
    void theThreeQuestionsAreKeptApartAndTheThirdIsNeverAnsweredHere() {
        assertThat(judge("FR-GES").reasons())
                .extracting(Verdict.Reason::question)
                .containsExactly(Question.ISSUED, Question.STATUS, Question.PLACE, Question.HISTORY);
    }

    private VerdictRules judge(String region) {
        ItemState state = ItemState.UNTOLD.withStatus(status).withCustodian(new PartyId(holder));
        RecordFreshness record = new RecordFreshness(1, NOW - age, NOW, List.of());
        SalesTerritoryFinder territories =
                new SalesTerritoryFinder(new PartyId("brand"), new ProductId("product"), sheet, sellers, NOW);
        VerdictItemFacts facts = new VerdictItemFacts(
                state,
                "",
                retired,
                sheet,
                journey,
                inside,
                false,
                sale,
                recall,
                territories.wayOf(state, journey, missing, goodsMark),
                territories.markets(homes),
                history,
                doubted,
                "Gift set",
                false,
                ExpectedLabelContent.NONE,
                record,
                SealStatus.UNWATCHED);
        return VerdictRules.of(facts, CheckLocation.named(region));
    }

    private static DatedJourneyStep step(String act, String region) {
        ItemJourneyStep event = new ItemJourneyStep(
                        new ItemJourneyStep.Id(1, 0), new BatchRef("7F3KQ"), 0, 9, act, new PartyId("p"), PartyId.NONE)
                .at(
                        new ItemJourneyStep.Circumstances(
                                0, region.isEmpty() ? "" : region.substring(0, 2), region, ""),
                        1,
                        1);
        return new DatedJourneyStep(event, "", true, LocalDate.EPOCH);
    }
}
