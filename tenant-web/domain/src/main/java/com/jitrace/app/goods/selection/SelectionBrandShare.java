package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One brand's share of a selection: one entry, signed by the party as which this organisation acts for that brand.
 *
 * @param own whether this organisation is the brand itself, which needs no authorisation
 * @param products the products of the items
 * @param count number of items
 */
public record SelectionBrandShare(Party party, boolean own, EventGoods goods, Set<ProductId> products, int count) {
    /** The items by their names; empty for a unit. */
    public List<BatchItems> items() {
        return goods instanceof EventGoods.Loose loose ? loose.items() : List.of();
    }

    /** The items that the shares name one by one. */
    public static ItemSet looseItemsOf(List<SelectionBrandShare> parts) {
        return ItemSet.ofItems(
                parts.stream().flatMap(part -> part.items().stream()).toList());
    }

    /** The units that the shares name, without duplicates. */
    public static List<String> unitsOf(List<SelectionBrandShare> parts) {
        return parts.stream()
                .map(SelectionBrandShare::goods)
                .filter(EventGoods.OfUnit.class::isInstance)
                .map(goods -> ((EventGoods.OfUnit) goods).unit())
                .distinct()
                .sorted()
                .toList();
    }

    /** Joins several shares of one brand. The result needs an authorisation that covers every product. */
    public static SelectionBrandShare together(EventGoods goods, List<SelectionBrandShare> parts) {
        Set<ProductId> products = new TreeSet<>();
        parts.forEach(part -> products.addAll(part.products()));
        SelectionBrandShare first = parts.get(0);
        return new SelectionBrandShare(
                first.party(),
                first.own(),
                goods,
                products,
                parts.stream().mapToInt(SelectionBrandShare::count).sum());
    }

    /** The loose items of each brand together, each once and in as few shares as possible; then the units. */
    public static List<SelectionBrandShare> joined(List<SelectionBrandShare> shares) {
        if (shares.size() <= 1) {
            return shares;
        }
        List<SelectionBrandShare> all = new ArrayList<>();
        shares.stream()
                .filter(share -> share.unit().isEmpty())
                .collect(Collectors.groupingBy(share -> share.party.id(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(
                        some -> all.addAll(together(some.getFirst().goods, some).with(itemsOf(some))));
        shares.stream().filter(share -> share.unit().isPresent()).forEach(all::add);
        return all;
    }

    /** The loose items of the shares, joined. */
    public static List<BatchItems> itemsOf(List<SelectionBrandShare> shares) {
        return shares.size() == 1
                ? shares.getFirst().items()
                : ItemListJoiner.joined(shares.stream().flatMap(share -> share.items().stream()));
    }

    static List<SelectionBrandShare> portions(Party party, Set<ProductId> products, List<BatchItems> items) {
        boolean own = party.tenant().equals(party.organisation());
        return ItemListJoiner.portions(items).stream()
                .map(some -> new SelectionBrandShare(
                        party, own, new EventGoods.Loose(some), products, ItemListJoiner.count(some)))
                .toList();
    }

    /** These joined items in place of its goods, in as many shares as they need entries. */
    public List<SelectionBrandShare> with(List<BatchItems> others) {
        return portions(party, products, others);
    }

    /** The id of the unit that it names. */
    public Optional<String> unit() {
        return goods instanceof EventGoods.OfUnit unit ? Optional.of(unit.unit()) : Optional.empty();
    }

    /** The same share with only some of its goods. */
    public SelectionBrandShare of(EventGoods some, int items) {
        return new SelectionBrandShare(party, own, some, products, items);
    }
}
