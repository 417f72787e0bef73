package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.packing.CasePackingService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.insight.stock.ProductListQueries;
import com.jitrace.app.web.console.form.ItemNumberIndexConverter;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.form.RangeForm;
import com.jitrace.app.web.console.insight.FilterOption;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Releases the items of a production line, packs them into cases and puts these on a pallet, in one step. */
@Named
@RequestScoped
public class CasePackingPage {
    private static final int EACH = 6;

    private final CasePackingService casePackingService;
    private final MovementResultMessages movementResultMessages;
    private final ConsolePageContext consolePageContext;
    private final ProductListQueries productListQueries;
    private @Nullable List<FilterOption> orders;
    private final RangeForm range = new RangeForm();
    private final PlaceForm place = new PlaceForm();
    private String lot = "";
    private int each = EACH;
    private boolean pallet = true;

    @Inject
    CasePackingPage(
            CasePackingService casePackingService,
            MovementResultMessages movementResultMessages,
            ConsolePageContext consolePageContext,
            ProductListQueries productListQueries) {
        this.productListQueries = productListQueries;
        this.casePackingService = casePackingService;
        this.movementResultMessages = movementResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String pack() {
        if (place.unread()) {
            return movementResultMessages.noPlace(place);
        }
        CasePackingService.Outcome done = casePackingService.pack(
                new CasePackingService.Line(range.selection(), lot.trim(), each, pallet), place.where());
        if (done instanceof CasePackingService.Packed packed) {
            return packed.pallet().isEmpty()
                    ? consolePageContext.go("units", "cases.packed", packed.items(), packed.cases())
                    : consolePageContext.go(
                            "units", "cases.on-pallet", packed.items(), packed.cases(), packed.pallet());
        }
        CasePackingService.Stopped stopped = (CasePackingService.Stopped) done;
        return movementResultMessages.tell("units", "pack", new RecordingResult.NotRecorded(stopped.refusals()));
    }

    /** The orders for choosing, with their items that are not released. */
    public List<FilterOption> orders() {
        if (orders == null) {
            Map<BatchRef, ProductListQueries.Unreleased> free = productListQueries.unreleased();
            orders = productListQueries.certifiedOrders().stream()
                    .map(one -> new FilterOption(
                            one.ref().value(), one.ref() + " · " + one.product() + " · " + words(free.get(one.ref()))))
                    .toList();
        }
        return orders;
    }

    private String words(ProductListQueries.@Nullable Unreleased free) {
        return free == null
                ? consolePageContext.say("cases.none-free")
                : consolePageContext.say(
                        "cases.free", ItemNumberIndexConverter.of(free.first(), free.last()), free.others());
    }

    public RangeForm getRange() {
        return range;
    }

    public PlaceForm getPlace() {
        return place;
    }

    public String getLot() {
        return lot;
    }

    public void setLot(@Nullable String lot) {
        this.lot = lot == null ? "" : lot;
    }

    public int getEach() {
        return each;
    }

    public void setEach(int each) {
        this.each = each;
    }

    public boolean isPallet() {
        return pallet;
    }

    public void setPallet(boolean pallet) {
        this.pallet = pallet;
    }
}
