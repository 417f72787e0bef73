package com.jitrace.app.supply.link;

import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.supply.consent.SupplyConsent.SupplyConsentState;
import com.jitrace.app.supply.consent.SupplyConsentRequestService;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides whether a sender may supply goods: it needs an active partnership with the customer, and their makers' consent. Call it outside transactions. */
@ApplicationScoped
class SupplyPermissionService {
    private final OrganisationDirectory organisationDirectory;
    private final PartnershipService partnershipService;
    private final StandInOriginService standInOriginService;
    private final SupplyConsentRequestService supplyConsentRequestService;

    @Inject
    SupplyPermissionService(
            OrganisationDirectory organisationDirectory,
            PartnershipService partnershipService,
            StandInOriginService standInOriginService,
            SupplyConsentRequestService supplyConsentRequestService) {
        this.organisationDirectory = organisationDirectory;
        this.partnershipService = partnershipService;
        this.standInOriginService = standInOriginService;
        this.supplyConsentRequestService = supplyConsentRequestService;
    }

    Party supplier(MovementAction.Supply supply) {
        return organisationDirectory.partyById(supply.party()).orElseThrow();
    }

    String customerName(Party supplier) {
        return organisationDirectory.find(supplier.tenant()).orElseThrow().name();
    }

    Optional<MovementRefusal> partnershipRefusal(Party supplier) {
        return switch (organisationDirectory.hasEnded(supplier.tenant())
                ? PartnershipState.ENDED
                : partnershipService.state(supplier)) {
            case ACTIVE -> Optional.empty();
            case OFFERED -> Optional.of(new MovementRefusal("", "supply.not-accepted"));
            case ENDED -> Optional.of(new MovementRefusal("", "partners.not-for-shipping"));
        };
    }

    /** Voiding leaves the customer's records as they are, so their serials are still taken there. */
    Optional<MovementRefusal> voidedRefusal(Party supplier, List<BatchItems> items) {
        return items.stream()
                .filter(some -> standInOriginService.wereVoided(some, supplier.tenant()))
                .findFirst()
                .map(some -> new MovementRefusal(some.batch(), "supply.voided-items"));
    }

    /** A maker that was never asked is asked now. */
    List<MovementRefusal> consentRefusals(Party supplier, List<BatchRef> refs) {
        return refs.stream()
                .distinct()
                .flatMap(ref -> consentRefusal(supplier, ref).stream())
                .distinct()
                .toList();
    }

    /** Goods that are sold on carry the codes of their first maker, so each brand that had them decides. */
    private Optional<MovementRefusal> consentRefusal(Party supplier, BatchRef ref) {
        List<MovementRefusal> refusals = new ArrayList<>();
        List<IssuedBatch> tiers = standInOriginService.withOriginals(ref);
        for (IssuedBatch batch : tiers) {
            SupplyConsentState state = supplyConsentRequestService.request(
                    batch.brand(),
                    supplier.id(),
                    batch.productId(),
                    () -> standInOriginService.hasSupplied(supplier.id(), tiers.getFirst(), batch.productId()));
            if (!state.permitsSupplies()) {
                refusals.add(new MovementRefusal(
                                batch.gtin().value(),
                                state.hasEnded() ? "supply.consent-ended" : "supply.needs-consent")
                        .withArguments(organisationDirectory
                                .find(batch.brand())
                                .orElseThrow()
                                .name()));
            }
        }
        return refusals.stream().findFirst();
    }

    /** From now on the makers of these batches can void the supply. */
    void noteSupply(Party supplier, List<BatchRef> refs) {
        refs.stream()
                .distinct()
                .map(ref -> standInOriginService.withOriginals(ref).getFirst())
                .forEach(batch ->
                        supplyConsentRequestService.noteSupply(batch.brand(), supplier.id(), batch.productId()));
    }
}
