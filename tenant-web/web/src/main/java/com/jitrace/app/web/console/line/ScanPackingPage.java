package com.jitrace.app.web.console.line;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.packing.PackingStation;
import com.jitrace.app.goods.packing.ScanPackingService;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.goods.PlaceField;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Starts and ends packing by scans. The scans go through {@code pack.js}, because a scanner does not wait for a page to load. */
@Named
@RequestScoped
public class ScanPackingPage {
    private static final int USUAL_ITEMS_PER_CASE = 6;

    private final PlaceForm place = new PlaceForm();
    private Optional<PackingStation> station = Optional.empty();
    private @Nullable Integer each = USUAL_ITEMS_PER_CASE;
    private @Nullable Integer cases;
    private boolean numbered;
    private String lot = "";
    private final ScanPackingService scanPackingService;
    private final PlaceField placeField;
    private final ConsolePageContext consolePageContext;

    @Inject
    ScanPackingPage(
            ScanPackingService scanPackingService, PlaceField placeField, ConsolePageContext consolePageContext) {
        this.scanPackingService = scanPackingService;
        this.placeField = placeField;
        this.consolePageContext = consolePageContext;
    }

    @PostConstruct
    void begin() {
        station = scanPackingService.station();
        placeField.prefill(place);
    }

    public boolean isStarted() {
        return station.isPresent();
    }

    public PackingStation.Setup setup() {
        return station.orElseThrow().setup();
    }

    public @Nullable String start() {
        if (!placeField.accept(place)) {
            return null;
        }
        List<MovementRefusal> refusals = scanPackingService.start(new PackingStation.Setup(
                each == null ? 0 : each, cases == null ? 0 : cases, numbered, lot, place.where()));
        return refusals.isEmpty()
                ? consolePageContext.go("pack", "line.ready")
                : consolePageContext.refuse(refusals.getFirst().sentence(consolePageContext.text()));
    }

    public String finish() {
        scanPackingService.finish();
        return consolePageContext.go("units", "line.finished");
    }

    public PlaceForm getPlace() {
        return place;
    }

    public @Nullable Integer getEach() {
        return each;
    }

    public void setEach(@Nullable Integer each) {
        this.each = each;
    }

    public @Nullable Integer getCases() {
        return cases;
    }

    public void setCases(@Nullable Integer cases) {
        this.cases = cases;
    }

    public boolean isNumbered() {
        return numbered;
    }

    public void setNumbered(boolean numbered) {
        this.numbered = numbered;
    }

    public String getLot() {
        return lot;
    }

    public void setLot(@Nullable String lot) {
        this.lot = lot == null ? "" : lot;
    }
}
