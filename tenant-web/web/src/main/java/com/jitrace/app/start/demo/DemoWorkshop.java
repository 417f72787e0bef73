package com.jitrace.app.start.demo;

import com.jitrace.app.consumer.service.ReplacingParts;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReceiveGoods;
import com.jitrace.app.goods.movement.command.ShipGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.governance.tier.Preset;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.assembly.SwappingParts;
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
    private final RecordingMovements movements;
    private final ReplacingParts replacing;

    @Inject
    DemoWorkshop(
            DemoAdmission admission, DemoAccounts accounts, RecordingMovements movements, ReplacingParts replacing) {
        this.admission = admission;
        this.accounts = accounts;
        this.movements = movements;
        this.replacing = replacing;
    }

    void swap(DemoFile demo, OrganisationId brand, String brandLogin, Swap swap, DemoJourney.ChainWait done) {
        OrganisationId workshop = admission.registerPartner("Example Bike Workshop");
        String party = admission.admit(brandLogin, brand, workshop, Preset.WORKSHOP, done);
        accounts.open(demo, workshop, "workshop", Set.of(Role.DISTRIBUTOR));
        Selection spare = new Selection.Codes(List.of(swap.newBattery()));
        DemoJourney.move(
                brand, accounts.as(brandLogin, () -> movements.record(new ShipGoods(spare, party, PLACE))), done);
        // each step is refused until the one before it is in the other organisation's read model
        done.until(() ->
                accounts.as(LOGIN, () -> movements.record(new ReceiveGoods(spare, PLACE))) instanceof Recorded.Waiting);
        done.until(() -> {
            if (accounts.as(LOGIN, () -> replacing.replace(swap.bike(), swap.oldBattery(), swap.newBattery()))
                    instanceof SwappingParts.Swapped swapped) {
                done.untilFinal(brand, swapped.submission());
                return true;
            }
            return false;
        });
    }
}
