package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.recording.LastPlaces;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;

/** The place field of a form that records goods: it begins with the person's last place, and keeps the one that is sent. */
@RequestScoped
public class PlaceField {
    private final LastPlaces places;
    private final MovementOutcome outcome;
    private final Shell shell;

    @Inject
    PlaceField(LastPlaces places, MovementOutcome outcome, Shell shell) {
        this.places = places;
        this.outcome = outcome;
        this.shell = shell;
    }

    public void prefill(PlaceForm place) {
        places.last().ifPresent(last -> place.show(last, shell.text().language()));
    }

    /** Keeps the typed place for the next form; false, with the fault shown, when it is not understood. */
    public boolean accept(PlaceForm place) {
        if (place.unread()) {
            outcome.noPlace(place);
            return false;
        }
        place.where().ifPresent(places::keep);
        return true;
    }
}
