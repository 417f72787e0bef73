package com.jitrace.app.web.console.insight;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.insight.stock.KnownNames;
import com.jitrace.app.insight.stock.ListingUnits;
import com.jitrace.app.organisation.tenancy.ListPage;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.web.console.layout.Here;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The list of cases and pallets. */
@Named
@RequestScoped
public class UnitsList {
    /** @param state released, incoming or way */
    public record UnitLine(ListingUnits.UnitRow unit, String label, String products, long items, String state) {}

    private final ListingUnits listing;
    private final KnownNames names;
    private final Phrases phrases;
    private final Here here;
    private @Nullable ListPage<UnitLine> page;

    @Inject
    UnitsList(ListingUnits listing, KnownNames names, Phrases phrases, Here here) {
        this.listing = listing;
        this.names = names;
        this.phrases = phrases;
        this.here = here;
    }

    public ListPage<UnitLine> page() {
        if (page == null) {
            ListPage<ListingUnits.UnitRow> units =
                    listing.page(Sscc.read(here.text("q")).map(Sscc::value).orElse(here.text("q")), here.pageNumber());
            Map<String, KnownNames.BatchProduct> products = names.products(units.rows().stream()
                    .flatMap(unit -> unit.items().keySet().stream())
                    .toList());
            page = units.map(unit -> new UnitLine(
                    unit,
                    unit.sscc().isEmpty() ? unit.id() : unit.sscc(),
                    phrases.some(unit.items().keySet().stream()
                            .flatMap(ref -> Stream.ofNullable(products.get(ref)))
                            .map(KnownNames.BatchProduct::name)
                            .distinct()
                            .sorted()
                            .toList()),
                    unit.items().values().stream().mapToLong(Long::longValue).sum(),
                    state(unit.custody().addressee())));
        }
        return page;
    }

    private String state(String addressee) {
        return addressee.isEmpty() ? ItemState.RELEASED : names.ownParties().contains(addressee) ? "incoming" : "way";
    }
}
