package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.code.CancellingCodes;
import com.jitrace.app.goods.code.ExportingCodes;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReleaseRange;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.form.RangeForm;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Acts on a range of a batch: request its codes, release it, or cancel it. */
@Named
@RequestScoped
public class CodeRangePage {
    private final ExportingCodes exporting;
    private final RecordingMovements movements;
    private final CancellingCodes cancelling;
    private final Shell shell;

    @Inject
    private MovementOutcome outcome;

    private final RangeForm range = new RangeForm();
    private final PlaceForm place = new PlaceForm();
    private boolean secret;
    private String confirmation = "";

    @Inject
    CodeRangePage(ExportingCodes exporting, RecordingMovements movements, CancellingCodes cancelling, Shell shell) {
        this.exporting = exporting;
        this.movements = movements;
        this.cancelling = cancelling;
        this.shell = shell;
    }

    /** The list of batches links to this page with the batch as a parameter. */
    @PostConstruct
    void begin() {
        range.setBatch(shell.parameter("batch"));
    }

    public @Nullable String export() {
        Selection.Range wanted = range.selection();
        String file = secret ? "csv" : "print";
        ExportingCodes.Asking asking = exporting.ask(wanted.ref(), file, wanted.first(), wanted.last());
        return asking instanceof ExportingCodes.Asked asked
                ? shell.go("codes?batch=" + wanted.ref(), "export.asked", asked.codes(), asked.of())
                : shell.refuse(shell.say(
                        ((ExportingCodes.NotAsked) asking).code(), ((ExportingCodes.NotAsked) asking).argument()));
    }

    public @Nullable String release() {
        Selection.Range wanted = range.selection();
        return place.unread()
                ? outcome.noPlace(place)
                : outcome.tell(
                        "codes?batch=" + wanted.ref(),
                        "release",
                        movements.record(new ReleaseRange(wanted, place.where())));
    }

    public @Nullable String cancel() {
        Selection.Range wanted = range.selection();
        if (wanted.ref().isEmpty()
                || !confirmation.trim().toUpperCase(Locale.ROOT).equals(wanted.ref())) {
            return shell.refuseAt("confirmation", shell.say("cancel.not-confirmed"));
        }
        CancellingCodes.Cancellation end = cancelling.cancel(wanted.ref(), wanted.first(), wanted.last());
        return end instanceof CancellingCodes.Waiting waiting
                ? shell.go("codes?batch=" + wanted.ref(), "cancel.sent", waiting.codes())
                : shell.refuse(shell.say(
                        ((CancellingCodes.NotCancelled) end).code(), ((CancellingCodes.NotCancelled) end).argument()));
    }

    public RangeForm getRange() {
        return range;
    }

    public PlaceForm getPlace() {
        return place;
    }

    /** Whether the exported list includes the hidden codes. */
    public boolean isSecret() {
        return secret;
    }

    public void setSecret(boolean secret) {
        this.secret = secret;
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(@Nullable String confirmation) {
        this.confirmation = confirmation == null ? "" : confirmation;
    }
}
