package com.jitrace.app.consumer.ownership;

import static com.jitrace.app.consumer.ownership.TestOwner.APPLICATION;
import static com.jitrace.app.consumer.ownership.TestOwner.BAGS;
import static com.jitrace.app.consumer.ownership.TestOwner.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.goods.code.HiddenCodes;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.governance.customer.CustomerAccountService;
import com.jitrace.app.governance.customer.CustomerSuspensionService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.leaving.OrganisationClosureService;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.OrganisationCloser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.OwnerRecoveryStatement;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class OwnerKeyRecoveryServiceTest {
    private final TestOwner lost = TestOwner.withAnItem();
    private final TestOwner next = lost.another();
    private final OwnerKeyRecoveryService ownerKeyRecoveryService = APPLICATION.the(OwnerKeyRecoveryService.class);
    private final OwnerKeyRecoveryDecisionService ownerKeyRecoveryDecisionService =
            APPLICATION.the(OwnerKeyRecoveryDecisionService.class);

    private OwnerKeyRecoveryCase onFile() {
        return BAGS.asBrand(ownerKeyRecoveryDecisionService::all).stream()
                .map(OwnerKeyRecoveryDecisionService.CaseFile::request)
                .filter(one -> one.getNewKey().equals(next.key()))
                .findFirst()
                .orElseThrow();
    }

    private String asked() {
        done(ownerKeyRecoveryService.ask(next.item(), HiddenCodes.of(next.item().issued()), next.key(), "receipt 17"));
        return onFile().getId();
    }

    private void announce() {
        String id = asked();
        done(BAGS.asBrand(() -> ownerKeyRecoveryDecisionService.decide(id, true)));
    }

    private OwnerRequestResult<Long> finish() {
        OwnableItem item = next.item();
        return ownerKeyRecoveryService.finish(
                item,
                next.key(),
                next.sign(DomainSeparationTag.OWNER.before(
                        OwnerRecoveryStatement.signed(item.chain(), item.name(), next.key(), item.sequence()))));
    }

    @Test
    void anAnnouncedKeyWarnsReadersAndCountsAfterFourteenDays() {
        announce();
        assertThat(onFile().getWords()).isEmpty();
        assertThat(new VerdictWording(next.item().verdict(), Texts.in(Language.ENGLISH)).notes())
                .anyMatch(note -> note.startsWith("A new key is announced"));
        assertThat(finish()).isEqualTo(OwnerRequestRefusalReason.RECOVERY_NOT_DUE.answer());

        APPLICATION.clock().move(Duration.ofDays(14));
        assertThat(done(ownerKeyRecoveryService.follow(next.item(), next.key())))
                .isEqualTo(OwnerKeyRecoveryCase.Stage.DUE);
        done(finish());
        assertThat(next.owns()).isTrue();
    }

    @Test
    void theOldKeyStopsIt() {
        announce();
        done(lost.say(OwnerSignedStatement.Kind.VETO));
        assertThat(done(ownerKeyRecoveryService.follow(next.item(), next.key())))
                .isEqualTo(OwnerKeyRecoveryCase.Stage.STOPPED);
        assertThat(lost.item().verdict().owner().flatMap(ItemOwnership::recovery))
                .isEmpty();
    }

    @Test
    void itNeedsTheHiddenCodeAndTheItemsOwnBrand() {
        assertThat(ownerKeyRecoveryService.ask(next.item(), "0".repeat(13), next.key(), "mine"))
                .isEqualTo(OwnerRequestRefusalReason.HIDDEN_CODE.answer());
        String id = asked();
        assertThat(BAGS.shop().as(Role.BRAND_ADMIN, () -> ownerKeyRecoveryDecisionService.decide(id, true)))
                .isEqualTo(OwnerRequestRefusalReason.NOTHING_TO_DO.answer());
        assertThat(done(BAGS.asBrand(() -> ownerKeyRecoveryDecisionService.decide(id, false))))
                .isEqualTo(OwnerKeyRecoveryCase.Stage.DECLINED);
        assertThat(BAGS.asBrand(() -> ownerKeyRecoveryDecisionService.decide(id, true)))
                .isEqualTo(OwnerRequestRefusalReason.NOTHING_TO_DO.answer());
    }

    @Test
    void twoOperatorsDecideForABrandThatHasLeftAndForNoOther() {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Wound Up");
        ProductId product = brand.product("Heirloom");
        TestChannel made = new TestChannel(brand, brand, product, brand.codes(product, 1));
        TestChannel.certified(made.asBrand(() -> APPLICATION
                .the(MovementService.class)
                .record(new ReleaseGoodsCommand(made.items(0, 0), Optional.empty()))));
        TestOwner heir = TestOwner.of(made.code(0));
        done(heir.another().claim());
        done(ownerKeyRecoveryService.ask(heir.item(), HiddenCodes.of(heir.item().issued()), heir.key(), "receipt 18"));
        String id = made.asBrand(ownerKeyRecoveryDecisionService::all)
                .getFirst()
                .request()
                .getId();
        TestOrganisation operators = TestOrganisation.operator(APPLICATION);
        assertThat(operators.as(Role.OPERATOR, () -> ownerKeyRecoveryDecisionService.decide(id, true)))
                .isEqualTo(OwnerRequestRefusalReason.NOTHING_TO_DO.answer());

        made.asBrand(() -> APPLICATION.the(OrganisationClosureService.class).announce(brand.name()));
        APPLICATION.clock().move(Duration.ofDays(30));
        APPLICATION.the(OrganisationCloser.class).round();
        for (int time = 0; time < 2; time++) {
            assertThat(operators.as(Role.OPERATOR, () -> ownerKeyRecoveryDecisionService.decide(id, true)))
                    .isEqualTo(OwnerRequestRefusalReason.SECOND_OPERATOR.answer());
        }
        AccountService accountService = APPLICATION.the(AccountService.class);
        accountService.open(operators.id(), "second@heirs", "Second", "a password of a test", Set.of(Role.OPERATOR));
        done(APPLICATION.as(
                accountService.byLogin("second@heirs").orElseThrow(),
                () -> ownerKeyRecoveryDecisionService.decide(id, true)));
        assertThat(heir.item()
                        .verdict()
                        .owner()
                        .flatMap(ItemOwnership::recovery)
                        .map(ItemOwnership.NewOwnerKey::key))
                .contains(heir.key());
    }

    @Test
    void afterTheLastLicenceABuyerStillClaimsAndTheOperatorsDecideAboutALostKey() {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Lapsed", 10, Duration.ofHours(1));
        ProductId product = brand.product("Keepsake");
        TestChannel made = new TestChannel(brand, brand, product, brand.codes(product, 1));
        MovementService movementService = APPLICATION.the(MovementService.class);
        TestChannel.certified(made.asBrand(
                () -> movementService.record(new ReleaseGoodsCommand(made.items(0, 0), Optional.empty()))));
        TestChannel.certified(made.asBrand(
                () -> movementService.record(new SellGoodsCommand(made.items(0, 0), TestChannel.HAMBURG))));
        APPLICATION.clock().move(Duration.ofHours(2));

        TestOwner heir = TestOwner.of(made.code(0));
        done(heir.another().claim());
        done(ownerKeyRecoveryService.ask(heir.item(), HiddenCodes.of(heir.item().issued()), heir.key(), "receipt 19"));

        String id = made.asBrand(ownerKeyRecoveryDecisionService::all)
                .getFirst()
                .request()
                .getId();
        assertThat(TestOrganisation.operator(APPLICATION)
                        .as(Role.OPERATOR, () -> ownerKeyRecoveryDecisionService.decide(id, true)))
                .isEqualTo(OwnerRequestRefusalReason.SECOND_OPERATOR.answer());
    }

    @Test
    void theOwnersOfASuspendedBrandGoOn() {
        TestOrganisation operators = TestOrganisation.operator(APPLICATION);
        CustomerSuspensionService customerSuspensionService = APPLICATION.the(CustomerSuspensionService.class);
        Supplier<CustomerAccount> customer = () -> APPLICATION
                .the(CustomerAccountService.class)
                .find(BAGS.brand().id().value())
                .orElseThrow();
        assertThat(operators.as(Role.OPERATOR, () -> customerSuspensionService.suspend(customer.get(), "Unpaid")))
                .isEmpty();
        try {
            assertThat(TestOwner.withAnItem().item().verdict().owner()).isPresent();
            announce();
        } finally {
            operators.as(Role.OPERATOR, () -> {
                customerSuspensionService.resume(customer.get());
                return true;
            });
        }
    }
}
