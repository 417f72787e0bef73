package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.territory.TerritoryService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores a {@link PartnerDirectoryChange}: a brand's in one transaction, with its keys, territories and entries for the chain. */
@ApplicationScoped
class PartnerDirectoryWriter {
    static final int LISTED_BY_BRAND_MAX = 20_000;
    static final int LISTED_BY_DISTRIBUTOR_MAX = 1_000;
    static final int LISTED_BY_ALL_DISTRIBUTORS_MAX = 10_000;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnerRepository partners;
    private final ListedPartnerRepository listed;
    private final PartnerAdmissionWriter partnerAdmissionWriter;
    private final TerritoryService territories;

    @Inject
    PartnerDirectoryWriter(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnerRepository partners,
            ListedPartnerRepository listed,
            PartnerAdmissionWriter partnerAdmissionWriter,
            TerritoryService territories) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partners = partners;
        this.listed = listed;
        this.partnerAdmissionWriter = partnerAdmissionWriter;
        this.territories = territories;
    }

    PartnerDirectory directoryOf(PartnerAdmitter patron) {
        return patron.partOf(databases.readOnly(patron.party().tenant(), () -> partners.directory()));
    }

    /** Why a patron cannot list so many further partners. */
    Optional<FieldFault> againstListing(PartnerAdmitter patron, int more) {
        return databases.readOnly(patron.party().tenant(), () -> beyondLimit(patron, more));
    }

    private Optional<FieldFault> beyondLimit(PartnerAdmitter patron, int more) {
        Map<PartyId, Long> counts = listed.counts();
        long own = counts.getOrDefault(patron.asParent(), 0L) + more;
        long ofDistributors =
                counts.values().stream().mapToLong(Long::longValue).sum()
                        - counts.getOrDefault(PartyId.NONE, 0L)
                        + more;
        if (patron.isBrand()) {
            return Optional.of(FieldFault.of("", "partners.too-many-listed", LISTED_BY_BRAND_MAX))
                    .filter(any -> more > 0 && own > LISTED_BY_BRAND_MAX);
        }
        return Optional.of(FieldFault.of("", "partners.too-many-of-distributor"))
                .filter(any -> more > 0
                        && (own > LISTED_BY_DISTRIBUTOR_MAX || ofDistributors > LISTED_BY_ALL_DISTRIBUTORS_MAX));
    }

    /** The outcome has the parties of the added partners, and the rows of the patron's outbox with their authorisations. */
    SaveResult write(PartnerAdmitter patron, PartnerDirectoryChange change, ImportRun run) {
        Party brand = organisationDirectory.ownParty(patron.party().tenant()).orElseThrow();
        Map<PartyId, PartnerFirstKey> keys = new HashMap<>();
        for (NewPartner partner : change.added()) {
            partner.organisation()
                    .ifPresent(id -> keys.put(
                            partner.party(),
                            databases.inTransaction(
                                    id, () -> listed.addOwnKey(id, partner.party(), brand.organisation()))));
        }
        if (patron.isBrand()) {
            return unitOfWork.inTransaction(() -> {
                partners.lock();
                return run.portion(() -> writeOfBrand(patron, change, keys));
            });
        }
        // these rows do nothing until the entries exist, and AdmittedPartnerRegistrar then enters the partners in
        // the
        // directory
        keys.putAll(databases.inTransaction(brand.organisation(), () -> prepare(brand, change)));
        return unitOfWork.inTransaction(
                () -> run.portion(() -> stored(change, partnerAdmissionWriter.write(patron, change, keys))));
    }

    private SaveResult writeOfBrand(
            PartnerAdmitter brand, PartnerDirectoryChange change, Map<PartyId, PartnerFirstKey> ofOrganisations) {
        List<FieldFault> faults = new ArrayList<>(change.faults(partners.directory()));
        beyondLimit(brand, change.listed().size()).ifPresent(faults::add);
        if (!faults.isEmpty()) {
            return new SaveResult.NotStored(faults);
        }
        partners.store(
                Stream.concat(
                                change.added().stream()
                                        .filter(one -> one.isListed()
                                                || !one.entry().details().equals(PartnerDetails.NONE))
                                        .map(NewPartner::entry),
                                change.changed().stream())
                        .toList(),
                unitOfWork.now());
        Map<PartyId, PartnerFirstKey> keys = new HashMap<>(ofOrganisations);
        keys.putAll(prepare(brand.party(), change));
        return stored(change, partnerAdmissionWriter.write(brand, change, keys));
    }

    /** Stores what the brand's database must have before the entries, and returns the keys of the listed partners. */
    private Map<PartyId, PartnerFirstKey> prepare(Party brand, PartnerDirectoryChange change) {
        territories.narrowAll(brand, change.grants());
        return listed.add(
                brand.organisation(),
                change.listed().stream()
                        .map(one -> new ListedPartnerRepository.ListedPartner(
                                one.party(), one.entry().parent(), one.preset(), unitOfWork.newId(), ""))
                        .toList());
    }

    private static SaveResult stored(PartnerDirectoryChange change, List<Long> submissions) {
        return new SaveResult.Stored(
                change.added().stream()
                        .map(NewPartner::party)
                        .map(PartyId::value)
                        .toList(),
                change.added().size(),
                change.changed().size(),
                submissions);
    }
}
