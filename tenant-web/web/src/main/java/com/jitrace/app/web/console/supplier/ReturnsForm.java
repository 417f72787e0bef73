package com.jitrace.app.web.console.supplier;

import com.jitrace.app.supply.purchasing.SupplierRatingQueries;
import com.jitrace.app.supply.purchasing.TakingPartsBack;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.MovementOutcome;
import com.jitrace.app.web.console.goods.PlaceField;
import com.jitrace.app.web.console.layout.Here;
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

    private @Nullable List<TakingPartsBack.Parcel> coming;
    private @Nullable List<SupplierRatingQueries.Stopped> stopped;

    private final TakingPartsBack returns;
    private final SupplierRatingQueries supplierRatingQueries;
    private final MovementOutcome outcome;
    private final Here here;
    private final PlaceField placeField;

    @Inject
    ReturnsForm(
            TakingPartsBack returns,
            SupplierRatingQueries supplierRatingQueries,
            MovementOutcome outcome,
            Here here,
            PlaceField placeField) {
        this.returns = returns;
        this.supplierRatingQueries = supplierRatingQueries;
        this.outcome = outcome;
        this.here = here;
        this.placeField = placeField;
    }

    @PostConstruct
    void begin() {
        placeField.prefill(place);
    }

    public List<TakingPartsBack.Parcel> coming() {
        if (coming == null) {
            coming = returns.coming();
        }
        return coming;
    }

    public List<SupplierRatingQueries.Stopped> stopped() {
        if (stopped == null) {
            stopped = supplierRatingQueries.stopped();
        }
        return stopped;
    }

    public @Nullable String arrived() {
        return placeField.accept(place)
                ? outcome.tell("deliveries", "receive", returns.arrived(here.text("row"), place.where()))
                : null;
    }

    public PlaceForm getPlace() {
        return place;
    }
}
