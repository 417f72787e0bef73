package com.jitrace.app.extension;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.Partnerships;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.document.Opening;
import com.jitrace.app.sync.document.StepDocument;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Translated;
import com.jitrace.spi.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says which steps and fields the signed-in organisation gets from the packs of the brands that it works for, and words those that it has stored. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class OfferingSteps {
    /**
     * @param name {@code pack.step}, or an act like "ship" to which packs add fields
     * @param label of a business step
     */
    public record OfferedStep(String name, Optional<Translated> label, List<PackField> fields) {}

    /** @param label of a business step */
    public record StoredStep(Optional<Translated> label, List<LabelledValue> values) {}

    private final UnitOfWork unitOfWork;
    private final Partnerships partnerships;
    private final EnabledPacks packs;
    private final PackLabels labels;

    @Inject
    OfferingSteps(UnitOfWork unitOfWork, Partnerships partnerships, EnabledPacks packs, PackLabels labels) {
        this.unitOfWork = unitOfWork;
        this.partnerships = partnerships;
        this.packs = packs;
        this.labels = labels;
    }

    public List<OfferedStep> all() {
        List<PackDescription> enabled = partnerships.lasting(unitOfWork.user().organisation()).stream()
                .flatMap(party -> packs.of(party.tenant()).enabled().stream())
                .map(EnabledPack::pack)
                .distinct()
                .toList();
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
                                                Optional.of(pack.text(step.labelKey())),
                                                new FieldSet(pack, step.attributes()).fields()))))
                .toList();
    }

    /** Only the step's author and the brand have its values. */
    public Optional<StoredStep> stored(ItemEvent event, Language language) {
        OrganisationId self = unitOfWork.user().organisation();
        return event.doc().isEmpty()
                ? Optional.empty()
                : unitOfWork.readDatabaseOf(self, session -> Opening.read(session, List.of(event.doc()))).stream()
                        .findFirst()
                        .flatMap(StepDocument::of)
                        .map(document -> new StoredStep(
                                Optional.of(document.step())
                                        .filter(step -> !step.equals(event.act()))
                                        .map(labels::ofStep),
                                labels.of(packs.of(self), document.values(), language)));
    }
}
