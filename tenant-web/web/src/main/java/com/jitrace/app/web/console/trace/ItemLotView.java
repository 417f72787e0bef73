package com.jitrace.app.web.console.trace;

import com.jitrace.app.insight.stock.PrintedLotNumberLookup;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** The lot on an item's page. */
@Named
@RequestScoped
public class ItemLotView {
    private @Nullable String label;
    private final ItemViewPage page;
    private final PrintedLotNumberLookup printedLotNumberLookup;

    @Inject
    ItemLotView(ItemViewPage page, PrintedLotNumberLookup printedLotNumberLookup) {
        this.page = page;
        this.printedLotNumberLookup = printedLotNumberLookup;
    }

    /** Its printed number, or "". */
    public String label() {
        if (label == null) {
            label = page.isItem()
                    ? ItemNumberRange.read(page.number())
                            .flatMap(item -> printedLotNumberLookup.of(item.ref(), item.first()))
                            .orElse("")
                    : "";
        }
        return label;
    }
}
