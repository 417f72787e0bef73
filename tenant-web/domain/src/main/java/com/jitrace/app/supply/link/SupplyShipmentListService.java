package com.jitrace.app.supply.link;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Lists what the signed-in organisation has shipped to manufacturers under the makers' codes. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
public class SupplyShipmentListService {
    public static final int ROWS_MAX = 50;

    public record ListedSupply(SupplyShipment shipment, String customer) {}

    private final UnitOfWork unitOfWork;
    private final OrganisationDirectory organisationDirectory;
    private final SupplyShipmentRepository supplyShipmentRepository;

    @Inject
    SupplyShipmentListService(
            UnitOfWork unitOfWork,
            OrganisationDirectory organisationDirectory,
            SupplyShipmentRepository supplyShipmentRepository) {
        this.unitOfWork = unitOfWork;
        this.organisationDirectory = organisationDirectory;
        this.supplyShipmentRepository = supplyShipmentRepository;
    }

    /** Newest first. */
    public List<ListedSupply> list(int offset) {
        return unitOfWork.inTransaction(() -> supplyShipmentRepository.newest(offset, ROWS_MAX)).stream()
                .map(one -> new ListedSupply(
                        one,
                        organisationDirectory
                                .partyById(one.getParty())
                                .flatMap(party -> organisationDirectory.find(party.tenant()))
                                .orElseThrow()
                                .name()))
                .toList();
    }
}
