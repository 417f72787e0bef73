package com.jitrace.app.web.console.insight;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.insight.stock.UnitListQueries;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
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
    public record UnitLine(UnitListQueries.UnitRow unit, String label, String products, long items, String state) {}

    private final UnitListQueries unitListQueries;
    private final GoodsNameQueries goodsNameQueries;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;

    @Inject
    UnitsList(
            UnitListQueries unitListQueries,
            GoodsNameQueries goodsNameQueries,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording) {
        this.unitListQueries = unitListQueries;
        this.goodsNameQueries = goodsNameQueries;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
    }

    public DatabasePagedListSource<UnitLine> rows() {
        return query -> unitListQueries.page(query).load(this::lines);
    }

    private List<UnitLine> lines(List<UnitListQueries.UnitRow> units) {
        Map<String, GoodsNameQueries.BatchProduct> products = goodsNameQueries.products(units.stream()
                .flatMap(unit -> unit.items().keySet().stream())
                .map(BatchRef::new)
                .toList());
        return units.stream()
                .map(unit -> new UnitLine(
                        unit,
                        partyPlaceAndTimeWording.unit(unit.sscc().isEmpty() ? unit.id() : unit.sscc()),
                        partyPlaceAndTimeWording.some(unit.items().keySet().stream()
                                .flatMap(ref -> Stream.ofNullable(products.get(ref)))
                                .map(GoodsNameQueries.BatchProduct::name)
                                .distinct()
                                .sorted()
                                .toList()),
                        unit.items().values().stream()
                                .mapToLong(Long::longValue)
                                .sum(),
                        state(unit.custody().addressee())))
                .toList();
    }

    private String state(PartyId addressee) {
        return addressee.isEmpty()
                ? ItemState.RELEASED
                : goodsNameQueries.ownParties().contains(addressee) ? "incoming" : "way";
    }
}
