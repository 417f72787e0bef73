package com.jitrace.app.extension;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Language;
import com.jitrace.spi.Act;
import com.jitrace.spi.BusinessStep;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which steps and fields the signed-in organisation gets from the packs of the brands that it works for, and words those that it has stored. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class PackStepService {
    /**
     * @param name {@code pack.step}, or an act like "ship" to which packs add fields
     * @param label of a business step
     */
    public record OfferedStep(String name, Optional<BilingualText> label, List<PackField> fields) {}

    /**
     * @param label of a business step
     * @param files their values are hashes
     */
    public record StoredStep(Optional<BilingualText> label, List<LabelledValue> values, List<LabelledValue> files) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PartnershipService partnershipService;
    private final EnabledPackCache enabledPackCache;
    private final PackFieldLabelStore packFieldLabelStore;
    private final OrganisationDirectory organisationDirectory;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    PackStepService(
            UnitOfWork unitOfWork,
            Databases databases,
            PartnershipService partnershipService,
            EnabledPackCache enabledPackCache,
            PackFieldLabelStore packFieldLabelStore,
            OrganisationDirectory organisationDirectory,
            CommitmentOpeningRepository commitmentOpeningRepository) {
        this.organisationDirectory = organisationDirectory;
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.partnershipService = partnershipService;
        this.enabledPackCache = enabledPackCache;
        this.packFieldLabelStore = packFieldLabelStore;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    public List<OfferedStep> all() {
        List<Party> parties = partnershipService.lasting(unitOfWork.user().organisation());
        List<PackDescription> enabled = parties.stream()
                .flatMap(party -> enabledPackCache.of(party.tenant()).enabled().stream())
                .map(EnabledPack::pack)
                .distinct()
                .toList();
        Map<PackDescription, String> brands = new IdentityHashMap<>();
        List<Party> withSteps = parties.stream()
                .filter(party -> !enabledPackCache
                        .of(party.tenant())
                        .own()
                        .file()
                        .steps()
                        .isEmpty())
                .toList();
        List<PackDescription> all = new ArrayList<>(enabled);
        for (Party party : withSteps) {
            PackDescription own = enabledPackCache.of(party.tenant()).own().inputs();
            // two brands can use one id for different steps
            if (withSteps.size() > 1) {
                own = own.withId(BrandOwnRulePack.taggedId(party.tenant()));
                brands.put(
                        own,
                        organisationDirectory
                                .find(party.tenant())
                                .map(Organisation::name)
                                .orElse(""));
            }
            all.add(own);
        }
        return steps(all, brands);
    }

    /** The packs whose fields can be columns of a file of movements. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public List<PackDescription> packsForFiles() {
        OrganisationId self = unitOfWork.user().organisation();
        return Stream.concat(
                        enabledPackCache.of(self).installed().stream(),
                        partnershipService.lasting(self).stream()
                                .map(party ->
                                        enabledPackCache.of(party.tenant()).own())
                                .filter(own -> !own.file().steps().isEmpty())
                                .map(BrandOwnRulePack::inputs))
                .toList();
    }

    private static BilingualText label(PackDescription pack, BusinessStep step, @Nullable String brand) {
        BilingualText label = pack.text(step.labelKey());
        return brand == null ? label : BilingualText.by(language -> label.in(language) + " · " + brand);
    }

    /** @param brands the names of those whose own steps must be told apart */
    private static List<OfferedStep> steps(List<PackDescription> enabled, Map<PackDescription, String> brands) {
        return Stream.concat(
                        Stream.of(Act.values())
                                .map(act -> new OfferedStep(
                                        act.id(),
                                        Optional.empty(),
                                        enabled.stream()
                                                .flatMap(pack -> pack.stepFields(act.id()).fields().stream())
                                                .toList()))
                                .filter(step -> !step.fields().isEmpty()),
                        enabled.stream()
                                .flatMap(pack -> pack.businessSteps().stream()
                                        .map(step -> new OfferedStep(
                                                pack.qualified(step.id()),
                                                Optional.of(label(pack, step, brands.get(pack))),
                                                new PackFieldSet(pack, step.attributes()).fields()))))
                .toList();
    }

    /** Only the step's author and the brand have its values. */
    public Optional<StoredStep> stored(ItemJourneyStep event, Language language) {
        OrganisationId self = unitOfWork.user().organisation();
        return event.doc().isEmpty()
                ? Optional.empty()
                : databases.readOnly(self, () -> commitmentOpeningRepository.findAll(List.of(event.doc()))).stream()
                        .findFirst()
                        .flatMap(StepPackValuesDocument::of)
                        .map(document -> {
                            BrandPacks brand = enabledPackCache.of(organisationDirectory
                                    .partyById(event.author())
                                    .map(Party::tenant)
                                    .orElse(self));
                            Map<Boolean, Map<String, String>> byIsFile = document.values().entrySet().stream()
                                    .collect(Collectors.partitioningBy(
                                            one -> brand.field(one.getKey())
                                                    .filter(PackField::isFile)
                                                    .isPresent(),
                                            Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
                            return new StoredStep(
                                    Optional.of(document.step())
                                            .filter(step -> !step.equals(event.act()))
                                            .map(step -> BilingualText.by(
                                                    reader -> packFieldLabelStore.ofStep(brand, step, reader))),
                                    packFieldLabelStore.of(
                                            brand,
                                            new StepPackValuesDocument(
                                                    document.step(), byIsFile.getOrDefault(false, Map.of())),
                                            language),
                                    packFieldLabelStore.of(brand, byIsFile.getOrDefault(true, Map.of()), language));
                        });
    }
}
