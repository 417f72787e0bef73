package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.readmodel.UnitRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Finds the cases and pallets that partners have packed with a brand's goods. The chain knows a unit only by its id, so the number on its label is
 * in the database of its packer. A partner that has ended is asked too, because its cases stay on the market.
 */
@Dependent
class PartnerUnitFinder {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final UnitLabelRepository unitLabelRepository;
    private final UnitRepository unitRepository;

    @Inject
    PartnerUnitFinder(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            UnitLabelRepository unitLabelRepository,
            UnitRepository unitRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.unitLabelRepository = unitLabelRepository;
        this.unitRepository = unitRepository;
    }

    /**
     * The ids of the units with this SSCC. They may hold another brand's goods. Other numbers find nothing, because they are unique only within one
     * company. Call it outside transactions.
     */
    List<String> withSscc(OrganisationId brand, String scanned) {
        if (Sscc.read(scanned).isEmpty()) {
            return List.of();
        }
        return databases.readOnly(brand, unitRepository::packers).stream()
                .flatMap(party -> organisationDirectory.partyById(party).stream())
                .map(Party::organisation)
                .filter(packer -> !packer.equals(brand))
                .distinct()
                .flatMap(packer -> databases.readOnly(packer, () -> unitLabelRepository.unit(scanned)).stream())
                .distinct()
                .toList();
    }
}
