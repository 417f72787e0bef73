package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.PartnerAdmissionRequestCreator;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.suspension.BrandSuspension;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.chainstatus.ChainAvailability;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Admits a partner and authorises it, without the operators. One without a sign-in name is only listed: it gets no organisation and no database. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class PartnerAdmissionService {
    public sealed interface Outcome {}

    /**
     * On its way to the chain.
     *
     * @param token of the link for a new organisation's first account, if the form named one; it cannot be shown again
     */
    public record Admitted(String name, PartyId party, long submission, Optional<String> token) implements Outcome {}

    /** Nothing was changed. */
    public record NotAdmitted(List<FieldFault> faults) implements Outcome {
        NotAdmitted(String field, String key) {
            this(List.of(FieldFault.of(field, key)));
        }
    }

    private final UnitOfWork unitOfWork;
    private final PartnerAdmitterFinder partnerAdmitterFinder;
    private final PartnerAdmissionRequestCreator partnerAdmissionRequestCreator;
    private final PartnerDirectoryWriter partnerDirectoryWriter;
    private final ChainAvailability chain;

    @Inject
    PartnerAdmissionService(
            UnitOfWork unitOfWork,
            PartnerAdmitterFinder partnerAdmitterFinder,
            PartnerAdmissionRequestCreator partnerAdmissionRequestCreator,
            PartnerDirectoryWriter partnerDirectoryWriter,
            ChainAvailability chain) {
        this.unitOfWork = unitOfWork;
        this.partnerAdmitterFinder = partnerAdmitterFinder;
        this.partnerAdmissionRequestCreator = partnerAdmissionRequestCreator;
        this.partnerDirectoryWriter = partnerDirectoryWriter;
        this.chain = chain;
    }

    /** @param under the id of the {@link PartnerAdmitter} */
    public Outcome admit(String under, PartnerForm form) {
        Optional<PartnerAdmitter> patron = partnerAdmitterFinder.find(under);
        List<FieldFault> faults =
                patron.map(one -> faults(one, form)).orElseGet(() -> List.of(partnerAdmitterFinder.whyNone()));
        if (!faults.isEmpty()) {
            return new NotAdmitted(faults);
        }
        chain.mustBeOpen();
        OrganisationId brand = patron.orElseThrow().party().tenant();
        if (form.isListed()) {
            return admit(patron.get(), form.shownName(), form, Optional.empty(), Optional.empty());
        } else if (form.reference().isEmpty()) {
            return partnerAdmissionRequestCreator
                    .create(
                            brand,
                            form.name(),
                            form.login(),
                            AuthorisationPreset.named(form.kind()).orElseThrow().roles())
                    .map(created -> admit(
                            patron.get(),
                            form.name(),
                            form,
                            Optional.of(created.organisation().id()),
                            Optional.of(created.token())))
                    .orElseGet(() -> new NotAdmitted("name", "apply.name-taken"));
        }
        Optional<Organisation> known = partnerAdmissionRequestCreator.byReference(form.reference());
        if (known.isEmpty()
                || !partnerAdmissionRequestCreator.isAdmissible(
                        brand, known.get().id())) {
            return new NotAdmitted(
                    "reference", known.isEmpty() ? "partners.reference-unknown" : "tiers.admitted-already");
        }
        partnerAdmissionRequestCreator.ask(brand, known.get().id());
        return admit(
                patron.get(), known.get().name(), form, Optional.of(known.get().id()), Optional.empty());
    }

    private List<FieldFault> faults(PartnerAdmitter patron, PartnerForm form) {
        if (partnerAdmitterFinder.isBrandSuspended(patron)) {
            return List.of(FieldFault.of("", BrandSuspension.REFUSAL));
        }
        List<FieldFault> faults =
                new ArrayList<>(faultsOfName(patron, form, partnerDirectoryWriter.directoryOf(patron)));
        if (form.isListed()) {
            partnerDirectoryWriter.againstListing(patron, 1).ifPresent(faults::add);
        }
        if (!patron.isBrand() && !form.details().equals(PartnerDetails.NONE)) {
            faults.add(FieldFault.of("", "partners.details-by-brand"));
        }
        faults.addAll(patron.faults(form));
        return faults;
    }

    /** Also those of its details and its sign-in name. */
    List<FieldFault> faultsOfName(PartnerAdmitter patron, PartnerForm form, PartnerDirectory directory) {
        PartnerDirectoryEntry entry =
                new PartnerDirectoryEntry(PartyId.NONE, form.shownName(), patron.asParent(), form.details());
        if (form.isListed()) {
            return PartnerDetailsValidator.of(entry, directory);
        }
        List<FieldFault> faults = new ArrayList<>(PartnerDetailsValidator.ofDetails(form.details()));
        PartnerDetailsValidator.ofNumber(entry, directory).ifPresent(faults::add);
        OrganisationId brand = patron.party().tenant();
        if (form.reference().isEmpty()) {
            partnerAdmissionRequestCreator
                    .againstName(brand, form.name())
                    .ifPresent(key -> faults.add(FieldFault.of("name", key)));
            partnerAdmissionRequestCreator
                    .againstLogin(form.login())
                    .ifPresent(key -> faults.add(FieldFault.of("login", key)));
        } else {
            partnerAdmissionRequestCreator
                    .againstNumber(brand)
                    .ifPresent(key -> faults.add(FieldFault.of("reference", key)));
        }
        return faults;
    }

    private Outcome admit(
            PartnerAdmitter patron,
            String name,
            PartnerForm form,
            Optional<OrganisationId> organisation,
            Optional<String> token) {
        NewPartner partner = NewPartner.of(patron, name, form, organisation, unitOfWork::newId, unitOfWork.now());
        return switch (partnerDirectoryWriter.write(patron, PartnerDirectoryChange.adding(partner), ImportRun.DIRECT)) {
            case SaveResult.NotStored not -> new NotAdmitted(not.faults());
            case SaveResult.Stored stored -> {
                organisation.ifPresent(id ->
                        partnerAdmissionRequestCreator.admitted(patron.party().tenant(), id));
                yield new Admitted(name, partner.party(), stored.submissions().getLast(), token);
            }
        };
    }
}
