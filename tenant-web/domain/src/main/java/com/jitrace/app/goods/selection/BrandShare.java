package com.jitrace.app.goods.selection;

import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Goods;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * One brand's share of a selection: one entry, signed by the party as which this organisation acts for that brand.
 *
 * @param own whether this organisation is the brand itself, which needs no authorisation
 * @param products the products of the items
 * @param count number of items
 */
public record BrandShare(Party party, boolean own, Goods goods, Set<String> products, int count) {
    /** The items by their names; empty for a unit. */
    public List<BatchItems> items() {
        return goods instanceof Goods.Loose loose ? loose.items() : List.of();
    }

    /** The items that the shares name one by one. */
    public static Pieces looseItemsOf(List<BrandShare> parts) {
        return Pieces.ofItems(
                parts.stream().flatMap(part -> part.items().stream()).toList());
    }

    /** The units that the shares name, without duplicates. */
    public static List<String> unitsOf(List<BrandShare> parts) {
        return parts.stream()
                .map(BrandShare::goods)
                .filter(Goods.OfUnit.class::isInstance)
                .map(goods -> ((Goods.OfUnit) goods).unit())
                .distinct()
                .sorted()
                .toList();
    }

    /** Joins several shares of one brand. The result needs an authorisation that covers every product. */
    public static BrandShare together(Goods goods, List<BrandShare> parts) {
        Set<String> products = new TreeSet<>();
        parts.forEach(part -> products.addAll(part.products()));
        BrandShare first = parts.get(0);
        return new BrandShare(
                first.party(),
                first.own(),
                goods,
                products,
                parts.stream().mapToInt(BrandShare::count).sum());
    }

    /** The same share with only some of its goods. */
    public BrandShare of(Goods some, int items) {
        return new BrandShare(party, own, some, products, items);
    }
}
