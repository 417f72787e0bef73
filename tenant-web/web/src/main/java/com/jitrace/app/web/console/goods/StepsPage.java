package com.jitrace.app.web.console.goods;

import com.jitrace.app.extension.OfferingSteps;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.RecordStep;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.form.PackInputs;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.form.RangeForm;
import com.jitrace.app.web.console.layout.Here;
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
public class StepsPage {
    private static final String ACT = "step";

    private final PlaceForm place = new PlaceForm();
    private final RangeForm range = new RangeForm();
    private String codes = "";
    private @Nullable List<OfferingSteps.OfferedStep> offered;

    private final OfferingSteps offering;
    private final RecordingMovements movements;
    private final MovementOutcome outcome;
    private final PlaceField placeField;
    private final Here here;

    @Inject
    StepsPage(
            OfferingSteps offering,
            RecordingMovements movements,
            MovementOutcome outcome,
            PlaceField placeField,
            Here here) {
        this.offering = offering;
        this.movements = movements;
        this.outcome = outcome;
        this.placeField = placeField;
        this.here = here;
    }

    @PostConstruct
    void begin() {
        if (here.page().equals("steps")) {
            placeField.prefill(place);
        }
    }

    private Stream<OfferingSteps.OfferedStep> offered() {
        if (offered == null) {
            offered = offering.all();
        }
        return offered.stream();
    }

    public List<OfferingSteps.OfferedStep> acts() {
        return offered().filter(step -> step.label().isEmpty()).toList();
    }

    public List<OfferingSteps.OfferedStep> businessSteps() {
        return offered().filter(step -> step.label().isPresent()).toList();
    }

    public boolean hasFileFields() {
        return offered().flatMap(step -> step.fields().stream()).anyMatch(PackField::isFile);
    }

    /** The one that the address names, or else the first; null without any. */
    public OfferingSteps.@Nullable OfferedStep chosen() {
        return businessSteps().stream()
                .filter(step -> step.name().equals(here.text(ACT)))
                .findFirst()
                .or(() -> businessSteps().stream().findFirst())
                .orElse(null);
    }

    public String label(OfferingSteps.OfferedStep step, Language language) {
        return step.label().orElseThrow().in(language);
    }

    /** The form names its step, because the first one may have changed since it was shown. */
    public @Nullable String record() {
        if (!placeField.accept(place)) {
            return null;
        }
        String step = here.text("shown-step");
        Selection goods =
                codes.isBlank() && !range.getBatch().isBlank() ? range.selection() : Selection.Codes.of(codes);
        return outcome.tell(
                "steps?step=" + here.encoded(step),
                ACT,
                movements.record(new RecordStep(goods, step, place.where()), PackInputs.sent(ACT)));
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
