package com.jitrace.app.consumer.ownership;

import static com.jitrace.app.consumer.ownership.TestOwner.APPLICATION;
import static com.jitrace.app.consumer.ownership.TestOwner.BAGS;
import static com.jitrace.app.consumer.ownership.TestOwner.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.Wording;
import com.jitrace.app.goods.code.HiddenCodes;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReleaseGoods;
import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.governance.customer.ReadingCustomers;
import com.jitrace.app.governance.customer.SuspendingCustomers;
import com.jitrace.app.leaving.EndingOrganisation;
import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.ClosingOrganisations;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.sync.readmodel.Owner;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.OwnersWord;
import com.jitrace.chain.entry.Recovery;
import com.jitrace.chain.merkle.Tag;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RecoveringItemsTest {
    private final TestOwner lost = TestOwner.withAnItem();
    private final TestOwner next = lost.another();
    private final RecoveringItems recovering = APPLICATION.the(RecoveringItems.class);
    private final DecidingRecoveries deciding = APPLICATION.the(DecidingRecoveries.class);

    private RecoveryCase onFile() {
        return BAGS.asBrand(deciding::all).stream()
                .map(DecidingRecoveries.CaseFile::request)
                .filter(one -> one.getNewKey().equals(next.key()))
                .findFirst()
                .orElseThrow();
    }

    private String asked() {
        done(recovering.ask(next.item(), HiddenCodes.of(next.item().issued()), next.key(), "receipt 17"));
        return onFile().getId();
    }

    private void announce() {
        String id = asked();
        done(BAGS.asBrand(() -> deciding.decide(id, true)));
    }

    private OwnerAnswer<Long> finish() {
        OwnableItem item = next.item();
        return recovering.finish(
                item,
                next.key(),
                next.sign(Tag.OWNER.before(Recovery.signed(item.chain(), item.name(), next.key(), item.sequence()))));
    }

    @Test
    void anAnnouncedKeyWarnsReadersAndCountsAfterFourteenDays() {
        announce();
        assertThat(onFile().getWords()).isEmpty();
        assertThat(new Wording(next.item().verdict(), Texts.in(Language.ENGLISH)).notes())
                .anyMatch(note -> note.startsWith("A new key is announced"));
        assertThat(finish()).isEqualTo(OwnerRefusal.RECOVERY_NOT_DUE.answer());

        APPLICATION.clock().move(Duration.ofDays(14));
        assertThat(done(recovering.follow(next.item(), next.key()))).isEqualTo(RecoveryCase.Stage.DUE);
        done(finish());
        assertThat(next.owns()).isTrue();
    }

    @Test
    void theOldKeyStopsIt() {
        announce();
        done(lost.say(OwnersWord.Kind.VETO));
        assertThat(done(recovering.follow(next.item(), next.key()))).isEqualTo(RecoveryCase.Stage.STOPPED);
        assertThat(lost.item().verdict().owner().flatMap(Owner::recovery)).isEmpty();
    }

    @Test
    void itNeedsTheHiddenCodeAndTheItemsOwnBrand() {
        assertThat(recovering.ask(next.item(), "0".repeat(13), next.key(), "mine"))
                .isEqualTo(OwnerRefusal.HIDDEN_CODE.answer());
        String id = asked();
        assertThat(BAGS.shop().as(Role.BRAND_ADMIN, () -> deciding.decide(id, true)))
                .isEqualTo(OwnerRefusal.NOTHING_TO_DO.answer());
        assertThat(done(BAGS.asBrand(() -> deciding.decide(id, false)))).isEqualTo(RecoveryCase.Stage.DECLINED);
        assertThat(BAGS.asBrand(() -> deciding.decide(id, true))).isEqualTo(OwnerRefusal.NOTHING_TO_DO.answer());
    }

    @Test
    void twoOperatorsDecideForABrandThatHasLeftAndForNoOther() {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Wound Up");
        String product = brand.product("Heirloom");
        TestChannel made = new TestChannel(brand, brand, product, brand.codes(product, 1));
        TestChannel.certified(made.asBrand(() -> APPLICATION
                .the(RecordingMovements.class)
                .record(new ReleaseGoods(made.items(0, 0), Optional.empty()))));
        TestOwner heir = TestOwner.of(made.code(0));
        done(heir.another().claim());
        done(recovering.ask(heir.item(), HiddenCodes.of(heir.item().issued()), heir.key(), "receipt 18"));
        String id = made.asBrand(deciding::all).getFirst().request().getId();
        TestOrganisation operators = TestOrganisation.operator(APPLICATION);
        assertThat(operators.as(Role.OPERATOR, () -> deciding.decide(id, true)))
                .isEqualTo(OwnerRefusal.NOTHING_TO_DO.answer());

        made.asBrand(() -> APPLICATION.the(EndingOrganisation.class).announce(brand.name()));
        APPLICATION.clock().move(Duration.ofDays(30));
        APPLICATION.the(ClosingOrganisations.class).round();
        for (int time = 0; time < 2; time++) {
            assertThat(operators.as(Role.OPERATOR, () -> deciding.decide(id, true)))
                    .isEqualTo(OwnerRefusal.SECOND_OPERATOR.answer());
        }
        Accounts accounts = APPLICATION.the(Accounts.class);
        accounts.open(operators.id(), "second@heirs", "Second", "a password of a test", Set.of(Role.OPERATOR));
        done(APPLICATION.as(accounts.byLogin("second@heirs").orElseThrow(), () -> deciding.decide(id, true)));
        assertThat(heir.item().verdict().owner().flatMap(Owner::recovery).map(Owner.NewOwnerKey::key))
                .contains(heir.key());
    }

    @Test
    void afterTheLastLicenceABuyerStillClaimsAndTheOperatorsDecideAboutALostKey() {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Lapsed", 10, Duration.ofHours(1));
        String product = brand.product("Keepsake");
        TestChannel made = new TestChannel(brand, brand, product, brand.codes(product, 1));
        RecordingMovements recording = APPLICATION.the(RecordingMovements.class);
        TestChannel.certified(
                made.asBrand(() -> recording.record(new ReleaseGoods(made.items(0, 0), Optional.empty()))));
        TestChannel.certified(
                made.asBrand(() -> recording.record(new SellGoods(made.items(0, 0), TestChannel.HAMBURG))));
        APPLICATION.clock().move(Duration.ofHours(2));

        TestOwner heir = TestOwner.of(made.code(0));
        done(heir.another().claim());
        done(recovering.ask(heir.item(), HiddenCodes.of(heir.item().issued()), heir.key(), "receipt 19"));

        String id = made.asBrand(deciding::all).getFirst().request().getId();
        assertThat(TestOrganisation.operator(APPLICATION).as(Role.OPERATOR, () -> deciding.decide(id, true)))
                .isEqualTo(OwnerRefusal.SECOND_OPERATOR.answer());
    }

    @Test
    void theOwnersOfASuspendedBrandGoOn() {
        TestOrganisation operators = TestOrganisation.operator(APPLICATION);
        SuspendingCustomers suspending = APPLICATION.the(SuspendingCustomers.class);
        Supplier<CustomerAccount> customer = () -> APPLICATION
                .the(ReadingCustomers.class)
                .find(BAGS.brand().id().value())
                .orElseThrow();
        assertThat(operators.as(Role.OPERATOR, () -> suspending.suspend(customer.get(), "Unpaid")))
                .isEmpty();
        try {
            assertThat(TestOwner.withAnItem().item().verdict().owner()).isPresent();
            announce();
        } finally {
            operators.as(Role.OPERATOR, () -> {
                suspending.resume(customer.get());
                return true;
            });
        }
    }
}
