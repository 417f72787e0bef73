package com.jitrace.app.consumer.ownership;

import static com.jitrace.app.consumer.ownership.TestOwner.APPLICATION;
import static com.jitrace.app.consumer.ownership.TestOwner.BAGS;
import static com.jitrace.app.consumer.ownership.TestOwner.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.alert.AlertWording;
import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.goods.code.HiddenCodes;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.AuthorisableAct;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SuspiciousOwnerClaimEventTest {
    @Test
    void aParcelWithinTheTerritoryOrCountryAndANearPlaceAbroadNeedNoExplanation() {
        assertThat(List.of("CN-SC", "CN-HL", "JP-13", "VN-02"))
                .allSatisfy(place -> assertThat(registered(place, false)).isEmpty());
        assertThat(registered("DE-HH", false).map(SuspiciousOwnerClaimEvent::partner))
                .contains("dealer");
    }

    @Test
    void missingGoodsAreReportedWhereverTheyAreRegistered() {
        assertThat(registered("CN-YN", true).map(SuspiciousOwnerClaimEvent::missing))
                .contains(true);
    }

    private static Optional<SuspiciousOwnerClaimEvent> registered(String place, boolean missing) {
        ItemExpectedLocation way = new ItemExpectedLocation(
                new PartyId("dealer"), true, "CN-YN", Set.of("CN-SC", "JP"), missing, false, GoodsMarkKind.NONE);
        return SuspiciousOwnerClaimEvent.of(
                new CheckedItem(
                        BAGS.brand().id(),
                        new BatchRef("7F3KQ"),
                        1,
                        new ProductId("product"),
                        "",
                        ItemState.RELEASED,
                        0,
                        way),
                0,
                place);
    }

    @Test
    void theBrandGetsAnAlertThatNamesTheHolderAndThePageNamesNoSeller() {
        TestOrganisation dealer = TestOrganisation.partner(APPLICATION, "Harbour shop", BAGS.brand());
        PartyId party = dealer.party(BAGS.brand());
        long now = APPLICATION.clock().millis();
        BAGS.asBrand(() -> APPLICATION
                .the(AuthorisationService.class)
                .authorise(
                        party,
                        new AuthorisationService.Scope(
                                Set.of(AuthorisableAct.RECEIVE, AuthorisableAct.SELL),
                                Set.of(BAGS.product().value()),
                                Set.of("DE-HH"),
                                now,
                                now + Duration.ofDays(365).toMillis())));
        APPLICATION.settle();
        TestOwner far = TestOwner.buyer();
        TestOwner byPost = TestOwner.buyer();
        TestChannel.certified(BAGS.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new ShipGoodsCommand(
                        new GoodsSelection.Codes(List.of(far.code(), byPost.code())),
                        party,
                        Optional.of(TestChannel.LYON)))));

        // the dealer records nothing, so the distance refuses nobody
        done(far.claim(HiddenCodes.of(far.item().issued()), "CN-SH", ""));
        done(byPost.claim(HiddenCodes.of(byPost.item().issued()), "DE-BY", ""));

        assertThat(alerts(byPost)).isEmpty();
        assertThat(alerts(far)).singleElement().satisfies(alert -> {
            AlertWording words = new AlertWording(alert, Texts.in(Language.ENGLISH));
            assertThat(words.sentence())
                    .isEqualTo("A buyer in Shanghai, China tried to register an item that the record has unsold with "
                            + dealer.name() + ".");
            assertThat(words.reasons())
                    .hasSize(2)
                    .last()
                    .asString()
                    .matches("The buyer named a place about 9,\\d{3} km from there.");
        });
        assertThat(new VerdictWording(byPost.item().verdict(), Texts.in(Language.ENGLISH)).aboutTheSale())
                .anyMatch(fact -> fact.startsWith("No shop recorded this sale"));
    }

    private static List<Alert> alerts(TestOwner buyer) {
        int index = buyer.item().issued().index();
        return APPLICATION
                .the(Databases.class)
                .inTransaction(
                        BAGS.brand().id(),
                        () -> TestApplication.running()
                                .the(AlertRepository.class)
                                .ofItem(new BatchRef(BAGS.ref()), index));
    }
}
