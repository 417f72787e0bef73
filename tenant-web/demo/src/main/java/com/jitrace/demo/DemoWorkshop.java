package com.jitrace.demo;

import com.jitrace.app.consumer.service.PartReplacementService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.governance.tier.AuthorisationPreset;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.assembly.PartSwapRecorder;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The demo's workshop gets a spare battery from the bike maker, and puts it into a sold bike. */
@ApplicationScoped
class DemoWorkshop {
    private static final String LOGIN = "workshop@demo";
    private static final Optional<PlaceInput> PLACE = Optional.of(new PlaceInput("DE-SN", "Dresden"));

    /** Three codes. */
    record Swap(String bike, String oldBattery, String newBattery) {}

    private final DemoAdmission admission;
    private final DemoAccounts accounts;
    private final MovementService movementService;
    private final PartReplacementService partReplacementService;

    @Inject
    DemoWorkshop(
            DemoAdmission admission,
            DemoAccounts accounts,
            MovementService movementService,
            PartReplacementService partReplacementService) {
        this.admission = admission;
        this.accounts = accounts;
        this.movementService = movementService;
        this.partReplacementService = partReplacementService;
    }

    void swap(DemoFile demo, OrganisationId brand, String brandLogin, Swap swap, DemoGoodsJourney.ChainWait done) {
        OrganisationId workshop = admission.registerPartner("Example Bike Workshop");
        PartyId party = admission.admit(brandLogin, brand, workshop, AuthorisationPreset.WORKSHOP, done);
        accounts.open(demo, workshop, "workshop", Set.of(Role.DISTRIBUTOR));
        GoodsSelection spare = new GoodsSelection.Codes(List.of(swap.newBattery()));
        DemoGoodsJourney.move(
                brand,
                accounts.as(brandLogin, () -> movementService.record(new ShipGoodsCommand(spare, party, PLACE))),
                done);
        // each step is refused until the one before it is in the other organisation's read model
        done.until(() -> accounts.as(LOGIN, () -> movementService.record(new ReceiveGoodsCommand(spare, PLACE)))
                instanceof RecordingResult.Waiting);
        done.until(() -> {
            if (accounts.as(
                            LOGIN,
                            () -> partReplacementService.replace(swap.bike(), swap.oldBattery(), swap.newBattery()))
                    instanceof PartSwapRecorder.Swapped swapped) {
                done.untilFinal(brand, swapped.submission());
                return true;
            }
            return false;
        });
    }
}
