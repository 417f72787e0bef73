package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.PartnerAdmissionRequestCreator;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.outbox.PreSubmitDataTransfer;
import com.jitrace.chain.entry.AdmitStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Enters an admitted partner in the platform and in its brand's directory before its entry reaches the chain, because the projection must find it. */
@ApplicationScoped
class AdmittedPartnerRegistrar implements PreSubmitDataTransfer {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnerLookup partnerLookup;
    private final PartnerAdmissionRequestCreator partnerAdmissionRequestCreator;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    AdmittedPartnerRegistrar(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            PartnerAdmissionRequestCreator partnerAdmissionRequestCreator,
            CommitmentOpeningRepository commitmentOpeningRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partnerLookup = partnerLookup;
        this.partnerAdmissionRequestCreator = partnerAdmissionRequestCreator;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    @Override
    public boolean concerns(Statement statement) {
        return statement instanceof AdmitStatement;
    }

    @Override
    public void deliver(OrganisationId from, OrganisationId tenant, List<Statement> statements) {
        List<AdmitStatement> admissions = statements.stream()
                .filter(AdmitStatement.class::isInstance)
                .map(AdmitStatement.class::cast)
                .toList();
        if (admissions.isEmpty()) {
            return;
        }
        Map<String, CommitmentOpening> names = databases
                .readOnly(
                        from,
                        () -> commitmentOpeningRepository.findAll(admissions.stream()
                                .map(AdmitStatement::nameCommit)
                                .toList()))
                .stream()
                .collect(Collectors.toMap(CommitmentOpening::commitment, opening -> opening));
        PartyId parent = from.equals(tenant)
                ? PartyId.NONE
                : organisationDirectory
                        .findParty(from, tenant, PartyScope.ANY)
                        .orElseThrow()
                        .id();
        List<PartnerDirectoryEntry> listed = new ArrayList<>();
        for (AdmitStatement admission : admissions) {
            Optional.ofNullable(names.get(admission.nameCommit())).ifPresent(named -> {
                PartnerDirectoryEntry entry = new PartnerDirectoryEntry(
                        new PartyId(admission.party()), named.text("name"), parent, PartnerDetails.NONE);
                if (named.text("reference").equals(admission.party())) {
                    listed.add(entry);
                } else {
                    organisation(named).ifPresent(partner -> register(tenant, partner, entry));
                }
            });
        }
        // a brand has entered its own with their admissions
        if (!from.equals(tenant) && !listed.isEmpty()) {
            partnerLookup.addMissing(tenant, listed, unitOfWork.now());
        }
    }

    private Optional<Organisation> organisation(CommitmentOpening named) {
        if (!named.text("reference").isEmpty()) {
            return organisationDirectory.find(new OrganisationId(named.text("reference")));
        }
        // rows of earlier versions have only the names
        return organisationDirectory.named(
                named.text("organisation").isEmpty() ? named.text("name") : named.text("organisation"));
    }

    private void register(OrganisationId brand, Organisation partner, PartnerDirectoryEntry entry) {
        // the operators may have admitted it in the same moment, under another party
        if (organisationDirectory
                .party(partner.id(), brand, "partner", entry.party())
                .id()
                .equals(entry.party())) {
            partnerLookup.add(brand, entry.party(), entry.name(), entry.parent(), unitOfWork.now());
        }
        partnerAdmissionRequestCreator.admitted(brand, partner.id());
    }
}
