package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.stock.KnownNames;
import com.jitrace.app.insight.stock.ListingUnits;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.web.console.list.RowSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The list of cases and pallets. */
@Named
@RequestScoped
public class UnitsList {
    /** @param state released, incoming or way */
    public record UnitLine(ListingUnits.UnitRow unit, String label, String products, long items, String state) {}

    private final ListingUnits listing;
    private final KnownNames names;
    private final Phrases phrases;

    @Inject
    UnitsList(ListingUnits listing, KnownNames names, Phrases phrases) {
        this.listing = listing;
        this.names = names;
        this.phrases = phrases;
    }

    public RowSource<UnitLine> rows() {
        return query -> listing.page(query).load(this::lines);
    }

    private List<UnitLine> lines(List<ListingUnits.UnitRow> units) {
        Map<String, KnownNames.BatchProduct> products = names.products(
                units.stream().flatMap(unit -> unit.items().keySet().stream()).toList());
        return units.stream()
                .map(unit -> new UnitLine(
                        unit,
                        phrases.unit(unit.sscc().isEmpty() ? unit.id() : unit.sscc()),
                        phrases.some(unit.items().keySet().stream()
                                .flatMap(ref -> Stream.ofNullable(products.get(ref)))
                                .map(KnownNames.BatchProduct::name)
                                .distinct()
                                .sorted()
                                .toList()),
                        unit.items().values().stream()
                                .mapToLong(Long::longValue)
                                .sum(),
                        state(unit.custody().addressee())))
                .toList();
    }

    private String state(String addressee) {
        return addressee.isEmpty() ? ItemState.RELEASED : names.ownParties().contains(addressee) ? "incoming" : "way";
    }
}
