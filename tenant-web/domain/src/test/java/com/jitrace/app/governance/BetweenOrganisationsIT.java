package com.jitrace.app.governance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.fileimport.MovementImportService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.supply.assembly.AsBuiltComparison;
import com.jitrace.app.supply.assembly.AssemblyService;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CountedPartsStatement;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BetweenOrganisationsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestChannel WINE = TestChannel.of("Walled");
    private static final TestOrganisation RIVAL = TestOrganisation.brand(APPLICATION, "Rival");
    private static final String CODE = "partners.not-for-shipping";
    private static final RecordingResult REFUSED =
            new RecordingResult.NotRecorded(List.of(new MovementRefusal("", CODE)));

    @Test
    void goodsGoOnlyToThoseWhomTheBrandLetsThePartnerSee() {
        WINE.ship(WINE.items(0, 0));
        WINE.receive(WINE.items(0, 0));
        PartyId unseen =
                TestOrganisation.partner(APPLICATION, "Unseen", WINE.brand()).party(WINE.brand());
        for (PartyId to : List.of(RIVAL.party(RIVAL), unseen, new PartyId("0".repeat(32)))) {
            assertThat(ship(to)).isEqualTo(REFUSED);
        }
        MovementImportService movementImportService = APPLICATION.the(MovementImportService.class);
        byte[] file = ("code,region,to\n" + WINE.code(0) + ",DE-HH," + unseen + "\n").getBytes(StandardCharsets.UTF_8);
        ImportResult.Preview preview =
                (ImportResult.Preview) WINE.asShop(() -> movementImportService.read("ship", file, ZoneOffset.UTC));
        assertThat(preview.check().faults()).extracting(FieldFault::code).containsExactly("NOT_FOR_SHIPPING");
        assertThat(WINE.asShop(() -> movementImportService.commit(preview.file().id(), false)))
                .isEqualTo(new ImportResult.Refused(FieldFault.of("", "movements.faults")));
        TestChannel.certified(ship(WINE.brand().party(WINE.brand())));
    }

    @Test
    void aCopiedNumberDoesNotHideAUnitOfTheAddressee() {
        String sscc = "106141411234567897";
        MovementService movementService = APPLICATION.the(MovementService.class);
        RecordingResult.Waiting own = (RecordingResult.Waiting) WINE.asBrand(() -> movementService.record(
                new PackGoodsCommand(WINE.items(10, 11), Optional.empty(), Optional.of(sscc), Optional.empty())));
        WINE.ship(WINE.items(12, 12));
        WINE.receive(WINE.items(12, 12));
        long now = APPLICATION.clock().millis();
        WINE.asBrand(() -> APPLICATION
                .the(AuthorisationService.class)
                .authorise(
                        WINE.shop().party(WINE.brand()),
                        new AuthorisationService.Scope(
                                Set.of(AuthorisableAct.PACK),
                                Set.of(WINE.product().value()),
                                Set.of("*"),
                                now,
                                now + 3_600_000)));
        APPLICATION.settle();
        APPLICATION.clock().move(Duration.ofMinutes(1));
        WINE.asShop(() -> movementService.record(new PackGoodsCommand(
                WINE.items(12, 12), Optional.empty(), Optional.of(sscc), Optional.of(TestChannel.HAMBURG))));
        APPLICATION.settle();
        TestChannel.certified(WINE.asShop(() -> APPLICATION
                .the(MovementService.class)
                .record(new ShipGoodsCommand(
                        new GoodsSelection.OfUnit(sscc),
                        WINE.brand().party(WINE.brand()),
                        Optional.of(TestChannel.HAMBURG)))));

        Optional<String> found = APPLICATION
                .the(Databases.class)
                .inTransaction(
                        WINE.brand().id(),
                        () -> APPLICATION.the(UnitLabelRepository.class).unit(sscc));
        assertThat(found).contains(own.unit().orElseThrow().id());
    }

    private static RecordingResult ship(PartyId to) {
        return WINE.asShop(() -> APPLICATION
                .the(MovementService.class)
                .record(new ShipGoodsCommand(WINE.items(0, 0), to, Optional.of(TestChannel.HAMBURG))));
    }

    @Test
    void countedPiecesAreNotHandedToAStranger() {
        AssemblyRecorder.Flow over =
                new AssemblyRecorder.Flow(CountedPartsStatement.Flow.OVER, 1, Optional.of(RIVAL.party(RIVAL)));
        assertThat(WINE.asBrand(() ->
                        APPLICATION.the(AssemblyService.class).count(WINE.product(), "L-1", over, Optional.empty())))
                .isEqualTo(REFUSED);
    }

    @Test
    void aPartnerLearnsNothingOfTheBillOfAnItemThatItDoesNotHold() {
        WINE.ship(WINE.items(5, 5));
        WINE.receive(WINE.items(5, 5));
        Supplier<AsBuiltComparison> compare = () -> APPLICATION
                .the(AssemblyService.class)
                .compare(new AssemblyService.Scanned(WINE.code(5), List.of(), List.of()), true);
        assertThat(WINE.shop().as(Role.CLERK, compare).refusals())
                .extracting(MovementRefusal::code)
                .as("the holder's answer comes from the bill")
                .contains("assembly.no-bill");
        WINE.sell(WINE.items(5, 5));
        assertThat(WINE.shop().as(Role.CLERK, compare).refusals())
                .extracting(MovementRefusal::code)
                .containsExactly("assembly.item-sold");
    }

    @Test
    void twoBrandsThatInviteTheSameNewPartnerDoNotShareIt() throws Exception {
        List<Callable<PartnerInvitationService.Outcome>> both = Stream.of(WINE.brand(), RIVAL)
                .map(brand -> brand.person(Role.BRAND_ADMIN))
                .<Callable<PartnerInvitationService.Outcome>>map(admin -> () -> APPLICATION.as(
                        admin,
                        () -> APPLICATION
                                .the(PartnerInvitationService.class)
                                .inviteNew(
                                        "Wanted Twice",
                                        "guest@" + admin.accountId(),
                                        PartnerInvitationService.Trade.BOTH)))
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            List<Future<PartnerInvitationService.Outcome>> done = threads.invokeAll(both);
            assertThat(List.of(done.get(0).get(), done.get(1).get()))
                    .hasAtLeastOneElementOfType(PartnerInvitationService.Invited.class)
                    .contains(new PartnerInvitationService.NotInvited("apply.name-taken"));
        }
    }
}
