package com.jitrace.app.goods.label;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps a brand's label designs. A print order has a copy of its design, so no change here reaches it. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class LabelDesignService {
    public static final int DESIGNS_MAX = 100;

    public sealed interface Saving {}

    public record Saved(String id, LabelDesign design) implements Saving {}

    public record NotSaved(List<FieldFault> faults) implements Saving {}

    private final UnitOfWork unitOfWork;
    private final LabelPreviewService labelPreviewService;
    private final LabelDesignRepository labelDesignRepository;

    @Inject
    LabelDesignService(
            UnitOfWork unitOfWork,
            LabelPreviewService labelPreviewService,
            LabelDesignRepository labelDesignRepository) {
        this.unitOfWork = unitOfWork;
        this.labelPreviewService = labelPreviewService;
        this.labelDesignRepository = labelDesignRepository;
    }

    /** The last changed first. */
    public List<Saved> all() {
        return unitOfWork.inTransaction(labelDesignRepository::all);
    }

    /** The standard design for "". */
    public Optional<LabelDesign> find(String id) {
        return id.isEmpty()
                ? Optional.of(LabelDesign.STANDARD)
                : all().stream()
                        .filter(one -> one.id().equals(id))
                        .map(Saved::design)
                        .findFirst();
    }

    /** @param id of the design that it replaces, or "" */
    public Saving save(String id, LabelDesign design) {
        List<FieldFault> faults = new ArrayList<>();
        List<Saved> others = all().stream().filter(one -> !one.id().equals(id)).toList();
        if (find(id).isEmpty()) {
            faults.add(FieldFault.of("id", "labels.design-unknown"));
        }
        if (id.isEmpty() && others.size() >= DESIGNS_MAX) {
            faults.add(FieldFault.of("", "labels.too-many-designs", DESIGNS_MAX));
        }
        if (design.name().isEmpty()
                || design.name().length() > LabelDesign.NAME_CHARACTERS_MAX
                || others.stream().anyMatch(one -> one.design().name().equalsIgnoreCase(design.name()))) {
            faults.add(FieldFault.of("name", "labels.name-bad", LabelDesign.NAME_CHARACTERS_MAX));
        }
        if (labelPreviewService.ofSample(design) instanceof LabelPrintCheck.Unprintable not) {
            faults.addAll(not.faults());
        }
        if (!faults.isEmpty()) {
            return new NotSaved(faults);
        }
        Saved saved = new Saved(id.isEmpty() ? unitOfWork.newId() : id, design);
        return unitOfWork.inTransaction(() -> {
            labelDesignRepository.store(saved.id(), design.stored(), unitOfWork.now());
            return saved;
        });
    }

    /** False when there is no such design. */
    public boolean delete(String id) {
        return find(id).isPresent()
                && unitOfWork.inTransaction(() -> {
                    labelDesignRepository.delete(id);
                    return true;
                });
    }
}
