package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.CorrectRecord;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.layout.Shell;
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
    private final Shell shell;
    private final PlaceForm place = new PlaceForm();
    private long submission;
    private String confirmation = "";

    @Inject
    CorrectionBean(MovementService movementService, MovementResultMessages movementResultMessages, Shell shell) {
        this.movementService = movementService;
        this.movementResultMessages = movementResultMessages;
        this.shell = shell;
    }

    public @Nullable String correct() {
        if (!confirmation.trim().equalsIgnoreCase(shell.say("goods.confirm-word"))) {
            return shell.refuseAt("confirmation", shell.say("goods.not-confirmed"));
        }
        return place.unread()
                ? movementResultMessages.noPlace(place)
                : movementResultMessages.tell(
                        "goods", "correct", movementService.record(new CorrectRecord(submission, place.where())));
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
