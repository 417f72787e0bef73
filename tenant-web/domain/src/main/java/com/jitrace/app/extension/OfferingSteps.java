package com.jitrace.app.extension;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.Partnerships;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.document.OpeningRepository;
import com.jitrace.app.sync.document.StepDocument;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Translated;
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
public class OfferingSteps {
    /**
     * @param name {@code pack.step}, or an act like "ship" to which packs add fields
     * @param label of a business step
     */
    public record OfferedStep(String name, Optional<Translated> label, List<PackField> fields) {}

    /**
     * @param label of a business step
     * @param files their values are hashes
     */
    public record StoredStep(Optional<Translated> label, List<LabelledValue> values, List<LabelledValue> files) {}

    private final UnitOfWork unitOfWork;
    private final Partnerships partnerships;
    private final EnabledPacks packs;
    private final PackLabels labels;
    private final Organisations organisations;
    private final OpeningRepository openingRepository;

    @Inject
    OfferingSteps(
            UnitOfWork unitOfWork,
            Partnerships partnerships,
            EnabledPacks packs,
            PackLabels labels,
            Organisations organisations,
            OpeningRepository openingRepository) {
        this.organisations = organisations;
        this.unitOfWork = unitOfWork;
        this.partnerships = partnerships;
        this.packs = packs;
        this.labels = labels;
        this.openingRepository = openingRepository;
    }

    public List<OfferedStep> all() {
        List<Party> parties = partnerships.lasting(unitOfWork.user().organisation());
        List<PackDescription> enabled = parties.stream()
                .flatMap(party -> packs.of(party.tenant()).enabled().stream())
                .map(EnabledPack::pack)
                .distinct()
                .toList();
        Map<PackDescription, String> brands = new IdentityHashMap<>();
        List<Party> withSteps = parties.stream()
                .filter(party -> !packs.of(party.tenant()).own().file().steps().isEmpty())
                .toList();
        List<PackDescription> all = new ArrayList<>(enabled);
        for (Party party : withSteps) {
            PackDescription own = packs.of(party.tenant()).own().inputs();
            // two brands can use one id for different steps
            if (withSteps.size() > 1) {
                own = own.withId(OwnRules.taggedId(party.tenant()));
                brands.put(
                        own,
                        organisations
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
                        packs.of(self).installed().stream(),
                        partnerships.lasting(self).stream()
                                .map(party -> packs.of(party.tenant()).own())
                                .filter(own -> !own.file().steps().isEmpty())
                                .map(OwnRules::inputs))
                .toList();
    }

    private static Translated label(PackDescription pack, BusinessStep step, @Nullable String brand) {
        Translated label = pack.text(step.labelKey());
        return brand == null ? label : Translated.by(language -> label.in(language) + " · " + brand);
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
                                                new FieldSet(pack, step.attributes()).fields()))))
                .toList();
    }

    /** Only the step's author and the brand have its values. */
    public Optional<StoredStep> stored(ItemEvent event, Language language) {
        OrganisationId self = unitOfWork.user().organisation();
        return event.doc().isEmpty()
                ? Optional.empty()
                : unitOfWork.readDatabaseOf(self, () -> openingRepository.findAll(List.of(event.doc()))).stream()
                        .findFirst()
                        .flatMap(StepDocument::of)
                        .map(document -> {
                            BrandPacks brand = packs.of(organisations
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
                                            .map(step -> Translated.by(reader -> labels.ofStep(brand, step, reader))),
                                    labels.of(
                                            brand,
                                            new StepDocument(document.step(), byIsFile.getOrDefault(false, Map.of())),
                                            language),
                                    labels.of(brand, byIsFile.getOrDefault(true, Map.of()), language));
                        });
    }
}
