package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.code.CodeCancellationService;
import com.jitrace.app.goods.code.CodeExportService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseRangeCommand;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.form.RangeForm;
import com.jitrace.app.web.console.layout.ConsolePageContext;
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
    private final CodeExportService codeExportService;
    private final MovementService movementService;
    private final CodeCancellationService codeCancellationService;
    private final ConsolePageContext consolePageContext;

    @Inject
    private MovementResultMessages movementResultMessages;

    private final RangeForm range = new RangeForm();
    private final PlaceForm place = new PlaceForm();
    private boolean secret;
    private String confirmation = "";

    @Inject
    CodeRangePage(
            CodeExportService codeExportService,
            MovementService movementService,
            CodeCancellationService codeCancellationService,
            ConsolePageContext consolePageContext) {
        this.codeExportService = codeExportService;
        this.movementService = movementService;
        this.codeCancellationService = codeCancellationService;
        this.consolePageContext = consolePageContext;
    }

    /** The list of batches links to this page with the batch as a parameter. */
    @PostConstruct
    void begin() {
        range.setBatch(consolePageContext.parameter("batch"));
    }

    public @Nullable String export() {
        GoodsSelection.Range wanted = range.selection();
        String file = secret ? "csv" : "print";
        CodeExportService.Asking asking = codeExportService.ask(wanted.ref(), file, wanted.first(), wanted.last());
        return asking instanceof CodeExportService.Asked asked
                ? consolePageContext.go("codes?batch=" + wanted.ref(), "export.asked", asked.codes(), asked.of())
                : consolePageContext.refuse(consolePageContext.say(
                        ((CodeExportService.NotAsked) asking).code(),
                        ((CodeExportService.NotAsked) asking).argument()));
    }

    public @Nullable String release() {
        GoodsSelection.Range wanted = range.selection();
        return place.unread()
                ? movementResultMessages.noPlace(place)
                : movementResultMessages.tell(
                        "codes?batch=" + wanted.ref(),
                        "release",
                        movementService.record(new ReleaseRangeCommand(wanted, place.where())));
    }

    public @Nullable String cancel() {
        GoodsSelection.Range wanted = range.selection();
        if (wanted.ref().isEmpty()
                || !confirmation
                        .trim()
                        .toUpperCase(Locale.ROOT)
                        .equals(wanted.ref().value())) {
            return consolePageContext.refuseAt("confirmation", consolePageContext.say("cancel.not-confirmed"));
        }
        CodeCancellationService.Cancellation end =
                codeCancellationService.cancel(wanted.ref(), wanted.first(), wanted.last());
        return end instanceof CodeCancellationService.Waiting waiting
                ? consolePageContext.go("codes?batch=" + wanted.ref(), "cancel.sent", waiting.codes())
                : consolePageContext.refuse(consolePageContext.say(
                        ((CodeCancellationService.NotCancelled) end).code(),
                        ((CodeCancellationService.NotCancelled) end).argument()));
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
