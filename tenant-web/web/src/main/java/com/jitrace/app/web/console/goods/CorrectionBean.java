package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.CorrectRecordCommand;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Takes back a record. It needs a typed confirmation, because entries on the chain cannot be deleted. */
@Named
@RequestScoped
public class CorrectionBean {
    private final MovementService movementService;
    private final MovementResultMessages movementResultMessages;
    private final ConsolePageContext consolePageContext;
    private final PlaceForm place = new PlaceForm();
    private long submission;
    private String confirmation = "";

    @Inject
    CorrectionBean(
            MovementService movementService,
            MovementResultMessages movementResultMessages,
            ConsolePageContext consolePageContext) {
        this.movementService = movementService;
        this.movementResultMessages = movementResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String correct() {
        if (!confirmation.trim().equalsIgnoreCase(consolePageContext.say("goods.confirm-word"))) {
            return consolePageContext.refuseAt("confirmation", consolePageContext.say("goods.not-confirmed"));
        }
        return place.unread()
                ? movementResultMessages.noPlace(place)
                : movementResultMessages.tell(
                        "goods",
                        "correct",
                        movementService.record(new CorrectRecordCommand(submission, place.where())));
    }

    public PlaceForm getPlace() {
        return place;
    }

    public long getSubmission() {
        return submission;
    }

    public void setSubmission(long submission) {
        this.submission = submission;
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(@Nullable String confirmation) {
        this.confirmation = confirmation == null ? "" : confirmation;
    }
}
