package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.lot.Lots;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.NameLot;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.web.console.form.RangeForm;
import com.jitrace.app.web.console.layout.Here;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Names the lot of items that are released already. A link can fill in their range. */
@Named
@RequestScoped
public class LotNamingForm {
    private final RecordingMovements movements;
    private final MovementOutcome outcome;
    private final String nextPage;
    private String lot = "";
    private String codes = "";
    private final RangeForm range = new RangeForm();

    @Inject
    LotNamingForm(RecordingMovements movements, MovementOutcome outcome, Here here) {
        this.movements = movements;
        this.outcome = outcome;
        this.nextPage = LotsPage.nextPage(here);
        range.setBatch(here.text("batch"));
        range.setFirst(itemNumber(here, "first"));
        range.setLast(itemNumber(here, "last"));
    }

    private static @Nullable Integer itemNumber(Here here, String parameter) {
        int number = Math.clamp(here.number(parameter, 0), 0, Integer.MAX_VALUE);
        return number == 0 ? null : number;
    }

    public @Nullable String name() {
        Selection items =
                codes.isBlank() && !range.getBatch().isBlank() ? range.selection() : Selection.Codes.of(codes);
        return outcome.tell(nextPage, Lots.ASSIGNMENT, movements.record(new NameLot(items, lot)));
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
