package com.jitrace.app.web.console.line;

import com.jitrace.app.goods.nfc.NfcTagService;
import com.jitrace.app.insight.stock.ProductListQueries;
import com.jitrace.app.web.console.form.ItemNumberIndexConverter;
import com.jitrace.app.web.console.form.RangeForm;
import com.jitrace.app.web.console.insight.FilterOption;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the items with NFC tags, asks for set-up files and withdraws tags. */
@Named
@RequestScoped
public class NfcTagsPage {
    private final RangeForm range = new RangeForm();
    private final NfcTagService nfcTagService;
    private final ProductListQueries productListQueries;
    private final ConsolePageContext consolePageContext;
    private final PageAddress pageAddress;

    @Inject
    NfcTagsPage(
            NfcTagService nfcTagService,
            ProductListQueries productListQueries,
            ConsolePageContext consolePageContext,
            PageAddress pageAddress) {
        this.nfcTagService = nfcTagService;
        this.productListQueries = productListQueries;
        this.consolePageContext = consolePageContext;
        this.pageAddress = pageAddress;
    }

    public DatabasePagedListSource<NfcTagService.TagRange> rows() {
        return nfcTagService::page;
    }

    public String name(NfcTagService.TagRange row) {
        return consolePageContext.say(
                "tags.items",
                row.items().ref().value(),
                ItemNumberIndexConverter.of(row.items().first(), row.items().last()));
    }

    public List<FilterOption> orders() {
        return productListQueries.certifiedOrders().stream()
                .map(one -> new FilterOption(one.ref().value(), one.ref() + " · " + one.product()))
                .toList();
    }

    public @Nullable String ask() {
        return switch (nfcTagService.ask(range.selection())) {
            case NfcTagService.Asked asked -> consolePageContext.go("tags", "tags.asked");
            case NfcTagService.NotAsked not ->
                consolePageContext.refuse(not.refusal().sentence(consolePageContext.text()));
        };
    }

    public @Nullable String withdraw() {
        return nfcTagService.withdraw(pageAddress.text("id"))
                ? consolePageContext.go("tags", "tags.withdrawn")
                : consolePageContext.refuse(consolePageContext.say("tags.unknown"));
    }

    public RangeForm getRange() {
        return range;
    }
}
