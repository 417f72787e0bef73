package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.numbers.FollowingChanges;
import com.jitrace.app.insight.numbers.SummingUp;
import com.jitrace.app.insight.stock.KnownNames;
import com.jitrace.app.web.console.layout.Here;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The newest movements and the items that are checked most, with the names of their products. */
@Named
@RequestScoped
public class Highlights {
    private final FollowingChanges changes;
    private final SummingUp sums;
    private final KnownNames names;
    private final Here here;
    private final Map<String, KnownNames.BatchProduct> products = new HashMap<>();
    private @Nullable List<FollowingChanges.Happening> newest;
    private @Nullable List<SummingUp.CheckedItem> checked;

    @Inject
    Highlights(FollowingChanges changes, SummingUp sums, KnownNames names, Here here) {
        this.changes = changes;
        this.sums = sums;
        this.names = names;
        this.here = here;
    }

    public List<FollowingChanges.Happening> newest() {
        if (newest == null) {
            newest = changes.newest();
            products.putAll(names.products(
                    newest.stream().map(FollowingChanges.Happening::ref).toList()));
        }
        return newest;
    }

    public List<SummingUp.CheckedItem> oftenChecked() {
        if (checked == null) {
            checked = sums.oftenChecked(here.text("product"));
            products.putAll(names.products(
                    checked.stream().map(SummingUp.CheckedItem::ref).toList()));
        }
        return checked;
    }

    /** The product of a batch in one of the two lists. */
    public String product(String ref) {
        return Optional.ofNullable(products.get(ref))
                .map(KnownNames.BatchProduct::name)
                .orElse(ref);
    }
}
