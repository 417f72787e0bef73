package com.jitrace.app.web.console.supplier;

import com.jitrace.app.goods.recording.LastPlaces;
import com.jitrace.app.supply.purchasing.RatingSuppliers;
import com.jitrace.app.supply.purchasing.TakingPartsBack;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.MovementOutcome;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows a supplier what its manufacturers sent back, hold or recalled, and records that returned parts arrived. */
@Named
@RequestScoped
public class ReturnsForm {
    private final PlaceForm place = new PlaceForm();

    @Inject
    private LastPlaces places;

    private @Nullable List<TakingPartsBack.Parcel> coming;
    private @Nullable List<RatingSuppliers.Stopped> stopped;

    private final TakingPartsBack returns;
    private final RatingSuppliers rating;
    private final MovementOutcome outcome;
    private final Here here;
    private final Shell shell;

    @Inject
    ReturnsForm(TakingPartsBack returns, RatingSuppliers rating, MovementOutcome outcome, Here here, Shell shell) {
        this.shell = shell;
        this.returns = returns;
        this.rating = rating;
        this.outcome = outcome;
        this.here = here;
    }

    @PostConstruct
    void begin() {
        places.last().ifPresent(last -> place.show(last, shell.text().language()));
    }

    public List<TakingPartsBack.Parcel> coming() {
        if (coming == null) {
            coming = returns.coming();
        }
        return coming;
    }

    public List<RatingSuppliers.Stopped> stopped() {
        if (stopped == null) {
            stopped = rating.stopped();
        }
        return stopped;
    }

    public @Nullable String arrived() {
        place.where().ifPresent(places::keep);
        return place.unread()
                ? outcome.noPlace(place)
                : outcome.tell("deliveries", "receive", returns.arrived(here.text("row"), place.where()));
    }

    public PlaceForm getPlace() {
        return place;
    }
}
