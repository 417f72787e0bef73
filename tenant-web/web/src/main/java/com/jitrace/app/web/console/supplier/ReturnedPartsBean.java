package com.jitrace.app.web.console.supplier;

import com.jitrace.app.supply.purchasing.PartReturnService;
import com.jitrace.app.supply.purchasing.SupplierRatingQueries;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.MovementResultMessages;
import com.jitrace.app.web.console.goods.PlaceField;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows a supplier what its manufacturers sent back, hold or recalled, and records that returned parts arrived. */
@Named
@RequestScoped
public class ReturnedPartsBean {
    private final PlaceForm place = new PlaceForm();

    private @Nullable List<PartReturnService.Parcel> coming;
    private @Nullable List<SupplierRatingQueries.Stopped> stopped;

    private final PartReturnService partReturnService;
    private final SupplierRatingQueries supplierRatingQueries;
    private final MovementResultMessages movementResultMessages;
    private final PageAddress pageAddress;
    private final PlaceField placeField;

    @Inject
    ReturnedPartsBean(
            PartReturnService partReturnService,
            SupplierRatingQueries supplierRatingQueries,
            MovementResultMessages movementResultMessages,
            PageAddress pageAddress,
            PlaceField placeField) {
        this.partReturnService = partReturnService;
        this.supplierRatingQueries = supplierRatingQueries;
        this.movementResultMessages = movementResultMessages;
        this.pageAddress = pageAddress;
        this.placeField = placeField;
    }

    @PostConstruct
    void begin() {
        placeField.prefill(place);
    }

    public List<PartReturnService.Parcel> coming() {
        if (coming == null) {
            coming = partReturnService.coming();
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
                ? movementResultMessages.tell(
                        "deliveries", "receive", partReturnService.arrived(pageAddress.text("row"), place.where()))
                : null;
    }

    public PlaceForm getPlace() {
        return place;
    }
}
