package com.jitrace.app.web.console.supplier;

import com.jitrace.app.supply.registration.PartRegistrationService;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.form.RangeForm;
import com.jitrace.app.web.console.goods.PlaceField;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.OptionalInt;

/** The parts that a supplier packs or ships, as a range of a drawn batch, and the place where it does so. */
@Named
@RequestScoped
public class SupplierCodeRangeBean {
    private final PartRegistrationService partRegistrationService;
    private final PlaceField placeField;
    private final ConsolePageContext consolePageContext;
    private final RangeForm range = new RangeForm();
    private final PlaceForm place = new PlaceForm();

    @Inject
    SupplierCodeRangeBean(
            PartRegistrationService partRegistrationService,
            PlaceField placeField,
            ConsolePageContext consolePageContext) {
        this.partRegistrationService = partRegistrationService;
        this.placeField = placeField;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        placeField.prefill(place);
    }

    /** Whether the place is known and each chosen part is registered; otherwise the fault is shown. */
    boolean isReady() {
        if (!placeField.accept(place)) {
            return false;
        }
        OptionalInt missing = partRegistrationService.firstUnregistered(range.selection());
        missing.ifPresent(index ->
                consolePageContext.refuse(consolePageContext.say("part.not-registered", range.getBatch(), index + 1)));
        return missing.isEmpty();
    }

    public RangeForm getRange() {
        return range;
    }

    public PlaceForm getPlace() {
        return place;
    }
}
