package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.NameLot;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.web.console.form.RangeForm;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Names the lot of items that are released already. */
@Named
@RequestScoped
public class LotNamingForm {
    private final RecordingMovements movements;
    private final MovementOutcome outcome;
    private String lot = "";
    private String codes = "";
    private final RangeForm range = new RangeForm();

    @Inject
    LotNamingForm(RecordingMovements movements, MovementOutcome outcome) {
        this.movements = movements;
        this.outcome = outcome;
    }

    public @Nullable String name() {
        Selection items =
                codes.isBlank() && !range.getBatch().isBlank() ? range.selection() : Selection.Codes.of(codes);
        return outcome.tell("lots", LotRepository.ASSIGNMENT, movements.record(new NameLot(items, lot)));
    }

    public RangeForm getRange() {
        return range;
    }

    public String getLot() {
        return lot;
    }

    public void setLot(@Nullable String lot) {
        this.lot = lot == null ? "" : lot;
    }

    public String getCodes() {
        return codes;
    }

    public void setCodes(@Nullable String codes) {
        this.codes = codes == null ? "" : codes;
    }
}
