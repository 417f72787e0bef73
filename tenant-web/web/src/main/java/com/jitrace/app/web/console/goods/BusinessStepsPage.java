package com.jitrace.app.web.console.goods;

import com.jitrace.app.extension.PackField;
import com.jitrace.app.extension.PackStepService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.RecordStepCommand;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.form.PackFieldInputs;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.form.RangeForm;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records the business steps of industry packs, and gives other forms the fields that packs add to their acts. */
@Named
@RequestScoped
public class BusinessStepsPage {
    private static final String ACT = "step";

    private final PlaceForm place = new PlaceForm();
    private final RangeForm range = new RangeForm();
    private String codes = "";
    private @Nullable List<PackStepService.OfferedStep> offered;

    private final PackStepService packStepService;
    private final MovementService movementService;
    private final MovementResultMessages movementResultMessages;
    private final PlaceField placeField;
    private final PageAddress pageAddress;

    @Inject
    BusinessStepsPage(
            PackStepService packStepService,
            MovementService movementService,
            MovementResultMessages movementResultMessages,
            PlaceField placeField,
            PageAddress pageAddress) {
        this.packStepService = packStepService;
        this.movementService = movementService;
        this.movementResultMessages = movementResultMessages;
        this.placeField = placeField;
        this.pageAddress = pageAddress;
    }

    @PostConstruct
    void begin() {
        if (pageAddress.page().equals("steps")) {
            placeField.prefill(place);
        }
    }

    private Stream<PackStepService.OfferedStep> offered() {
        if (offered == null) {
            offered = packStepService.all();
        }
        return offered.stream();
    }

    public List<PackStepService.OfferedStep> acts() {
        return offered().filter(step -> step.label().isEmpty()).toList();
    }

    public List<PackStepService.OfferedStep> businessSteps() {
        return offered().filter(step -> step.label().isPresent()).toList();
    }

    public boolean hasFileFields() {
        return offered().flatMap(step -> step.fields().stream()).anyMatch(PackField::isFile);
    }

    /** The one that the address names, or else the first; null without any. */
    public PackStepService.@Nullable OfferedStep chosen() {
        return businessSteps().stream()
                .filter(step -> step.name().equals(pageAddress.text(ACT)))
                .findFirst()
                .or(() -> businessSteps().stream().findFirst())
                .orElse(null);
    }

    public String label(PackStepService.OfferedStep step, Language language) {
        return step.label().orElseThrow().in(language);
    }

    /** The form names its step, because the first one may have changed since it was shown. */
    public @Nullable String record() {
        if (!placeField.accept(place)) {
            return null;
        }
        String step = pageAddress.text("shown-step");
        GoodsSelection goods =
                codes.isBlank() && !range.getBatch().isBlank() ? range.selection() : GoodsSelection.Codes.of(codes);
        return movementResultMessages.tell(
                "steps?step=" + pageAddress.encoded(step),
                ACT,
                movementService.record(new RecordStepCommand(goods, step, place.where()), PackFieldInputs.sent(ACT)));
    }

    public PlaceForm getPlace() {
        return place;
    }

    public RangeForm getRange() {
        return range;
    }

    public String getCodes() {
        return codes;
    }

    public void setCodes(@Nullable String codes) {
        this.codes = codes == null ? "" : codes;
    }
}
