package com.jitrace.app.web.console.trace;

import com.jitrace.app.insight.stock.LotLabelLookup;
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
    private final LotLabelLookup lotLabelLookup;

    @Inject
    ItemLotView(ItemViewPage page, LotLabelLookup lotLabelLookup) {
        this.page = page;
        this.lotLabelLookup = lotLabelLookup;
    }

    /** Its printed number, or "". */
    public String label() {
        if (label == null) {
            label = page.isItem()
                    ? ItemNumberRange.read(page.number())
                            .flatMap(item -> lotLabelLookup.of(item.ref(), item.first()))
                            .orElse("")
                    : "";
        }
        return label;
    }
}
