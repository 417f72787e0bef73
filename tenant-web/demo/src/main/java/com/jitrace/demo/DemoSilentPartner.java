package com.jitrace.demo;

import com.jitrace.app.goods.arrival.DeliveryConfirmationService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.governance.tier.AuthorisationPreset;
import com.jitrace.app.governance.tier.PartnerAdmissionService;
import com.jitrace.app.governance.tier.PartnerForm;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Distributors that never sign in. The wine brand's is in Spain, and half of its delivery is scanned in Poland, by people who type no place. */
@ApplicationScoped
class DemoSilentPartner {
    static final int FIRST_ITEM = 720;
    private static final int ITEMS = 120;
    private static final String NAME = "Bodegas del Puerto";

    private final PartnerAdmissionService partnerAdmissionService;
    private final MovementService movementService;
    private final DeliveryConfirmationService deliveryConfirmationService;
    private final PartnerLookup partnerLookup;

    @Inject
    DemoSilentPartner(
            PartnerAdmissionService partnerAdmissionService,
            MovementService movementService,
            DeliveryConfirmationService deliveryConfirmationService,
            PartnerLookup partnerLookup) {
        this.partnerLookup = partnerLookup;
        this.partnerAdmissionService = partnerAdmissionService;
        this.movementService = movementService;
        this.deliveryConfirmationService = deliveryConfirmationService;
    }

    /** Call it as the brand's administrator. */
    void supply(OrganisationId brand, BatchRef ref, DemoGoodsJourney.ChainWait done) {
        PartyId party = partner(brand, NAME, "ES", PartnerDetails.NONE, done);
        deliver(
                brand,
                party,
                ref,
                new ShipGoodsCommand(
                                new GoodsSelection.Range(ref, FIRST_ITEM, FIRST_ITEM + ITEMS - 1),
                                party,
                                Optional.empty())
                        .with(new DespatchAdvice("PO-2291", "DN-80417", List.of())),
                done);
    }

    /** The party of such a distributor, which is admitted unless it is there. */
    PartyId partner(
            OrganisationId brand, String name, String places, PartnerDetails details, DemoGoodsJourney.ChainWait done) {
        return partnerLookup.all(brand).stream()
                .filter(known -> known.name().equals(name))
                .map(PartnerDirectoryEntry::party)
                .findFirst()
                .orElseGet(() -> admit(brand, name, places, details, done));
    }

    /** Ships goods of this batch, and confirms their delivery. */
    void deliver(
            OrganisationId brand,
            PartyId party,
            BatchRef ref,
            ShipGoodsCommand shipment,
            DemoGoodsJourney.ChainWait done) {
        DemoGoodsJourney.move(brand, movementService.record(shipment), done);
        done.until(() -> deliveryConfirmationService.confirm(party, ref).orElse(0L) > 0);
    }

    private PartyId admit(
            OrganisationId brand, String name, String places, PartnerDetails details, DemoGoodsJourney.ChainWait done) {
        PartnerAdmissionService.Outcome outcome = partnerAdmissionService.admit(
                "",
                new PartnerForm(
                        name,
                        "",
                        "",
                        AuthorisationPreset.DISTRIBUTOR.name(),
                        places,
                        PartnerForm.USUAL_DAYS,
                        false,
                        details));
        if (!(outcome instanceof PartnerAdmissionService.Admitted partner)) {
            throw new IllegalStateException("the demo's silent partner was not admitted: " + outcome);
        }
        done.untilFinal(brand, partner.submission());
        return partner.party();
    }
}
