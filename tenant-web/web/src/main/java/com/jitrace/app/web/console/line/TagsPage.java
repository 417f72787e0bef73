package com.jitrace.app.web.console.line;

import com.jitrace.app.goods.nfc.TaggingItems;
import com.jitrace.app.insight.stock.ProductListQueries;
import com.jitrace.app.web.console.form.Numbers;
import com.jitrace.app.web.console.form.RangeForm;
import com.jitrace.app.web.console.insight.FilterOption;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.list.RowSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lists the items with NFC tags, asks for set-up files and withdraws tags. */
@Named
@RequestScoped
public class TagsPage {
    private final RangeForm range = new RangeForm();
    private final TaggingItems tagging;
    private final ProductListQueries productListQueries;
    private final Shell shell;
    private final Here here;

    @Inject
    TagsPage(TaggingItems tagging, ProductListQueries productListQueries, Shell shell, Here here) {
        this.tagging = tagging;
        this.productListQueries = productListQueries;
        this.shell = shell;
        this.here = here;
    }

    public RowSource<TaggingItems.TagRange> rows() {
        return tagging::page;
    }

    public String name(TaggingItems.TagRange row) {
        return shell.say(
                "tags.items",
                row.items().ref(),
                Numbers.of(row.items().first(), row.items().last()));
    }

    public List<FilterOption> orders() {
        return productListQueries.certifiedOrders().stream()
                .map(one -> new FilterOption(one.ref(), one.ref() + " · " + one.product()))
                .toList();
    }

    public @Nullable String ask() {
        return switch (tagging.ask(range.selection())) {
            case TaggingItems.Asked asked -> shell.go("tags", "tags.asked");
            case TaggingItems.NotAsked not -> shell.refuse(not.refusal().sentence(shell.text()));
        };
    }

    public @Nullable String withdraw() {
        return tagging.withdraw(here.text("id"))
                ? shell.go("tags", "tags.withdrawn")
                : shell.refuse(shell.say("tags.unknown"));
    }

    public RangeForm getRange() {
        return range;
    }
}
