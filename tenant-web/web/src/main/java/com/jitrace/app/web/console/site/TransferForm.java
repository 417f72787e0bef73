package com.jitrace.app.web.console.site;

import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.TransferGoods;
import com.jitrace.app.goods.recording.LastPlaces;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.web.console.goods.MovementOutcome;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Moves scanned goods to one of the organisation's sites. */
@Named
@RequestScoped
public class TransferForm {
    private final RecordingMovements movements;
    private final LastPlaces places;
    private final MovementOutcome outcome;
    private final Here here;
    private final Shell shell;
    private String codes = "";

    @Inject
    TransferForm(RecordingMovements movements, LastPlaces places, MovementOutcome outcome, Here here, Shell shell) {
        this.movements = movements;
        this.places = places;
        this.outcome = outcome;
        this.here = here;
        this.shell = shell;
    }

    public @Nullable String transfer() {
        Optional<PlaceInput> to = places.ofSite(here.text("id"));
        return to.isEmpty()
                ? shell.refuse(shell.say("sites.unknown"))
                : outcome.tell(
                        "sites", "transfer", movements.record(new TransferGoods(Selection.Codes.of(codes), to.get())));
    }

    public String getCodes() {
        return codes;
    }

    public void setCodes(@Nullable String codes) {
        this.codes = codes == null ? "" : codes;
    }
}
