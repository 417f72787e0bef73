package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;

/** The place field of a form that records goods: it begins with the person's last place, and keeps the one that is sent. */
@RequestScoped
public class PlaceField {
    private final LastUserPlaceService lastUserPlaceService;
    private final MovementResultMessages movementResultMessages;
    private final ConsolePageContext consolePageContext;

    @Inject
    PlaceField(
            LastUserPlaceService lastUserPlaceService,
            MovementResultMessages movementResultMessages,
            ConsolePageContext consolePageContext) {
        this.lastUserPlaceService = lastUserPlaceService;
        this.movementResultMessages = movementResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public void prefill(PlaceForm place) {
        lastUserPlaceService
                .last()
                .ifPresent(last -> place.show(last, consolePageContext.text().language()));
    }

    /** Keeps the typed place for the next form; false, with the fault shown, when it is not understood. */
    public boolean accept(PlaceForm place) {
        if (place.unread()) {
            movementResultMessages.noPlace(place);
            return false;
        }
        place.where().ifPresent(lastUserPlaceService::keep);
        return true;
    }
}
