package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Limits;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Finds the items of a selection, and the party as which this organisation acts for each brand. */
@ApplicationScoped
public class SelectionResolver {
    /** So many ranges fit into the bytes of an entry also with the longest numbers. */
    private static final int PORTION_RANGES_MAX = 1_500;

    private final Organisations organisations;
    private final VisibleCodes visibleCodes;
    private final UnitContents unitContents;

    @Inject
    SelectionResolver(Organisations organisations, VisibleCodes visibleCodes, UnitContents unitContents) {
        this.organisations = organisations;
        this.visibleCodes = visibleCodes;
        this.unitContents = unitContents;
    }

    public ResolvedSelection resolve(OrganisationId self, Selection selection) {
        return selection instanceof Selection.OfUnit unit
                ? units(self, List.of(unit.unit()))
                : loose(self, selection, false);
    }

    /** The same for acts that may take several entries, so that any list of codes fits, however scattered. */
    public ResolvedSelection inPortions(OrganisationId self, Selection selection) {
        return selection instanceof Selection.Codes ? loose(self, selection, true) : resolve(self, selection);
    }

    /** The same with the items of units in place of the units, each item once. */
    public ResolvedSelection asItems(OrganisationId self, Selection selection) {
        return asItems(self, inPortions(self, selection));
    }

    public ResolvedSelection asItems(OrganisationId self, ResolvedSelection named) {
        List<BrandShare> shares = new ArrayList<>();
        Pieces taken = Pieces.NONE;
        for (BrandShare share : named.shares()) {
            Pieces more = unitContents.pieces(self, share).without(taken);
            shares.addAll(portions(share, more));
            taken = taken.or(more);
        }
        return new ResolvedSelection(shares, named.refusals());
    }

    /** The items of a unit in its place; the unit itself when one entry cannot name them. */
    public BrandShare opened(OrganisationId self, BrandShare unit) {
        List<BrandShare> items = portions(unit, unitContents.pieces(self, unit));
        return items.size() == 1 ? items.getFirst() : unit;
    }

    /** The items of a share, also of a unit. */
    public Pieces pieces(OrganisationId self, BrandShare share) {
        return unitContents.pieces(self, share);
    }

    private static List<BrandShare> portions(BrandShare share, Pieces pieces) {
        return portions(share.party(), share.own(), share.products(), pieces);
    }

    private static List<BrandShare> portions(Party party, boolean own, Set<String> products, Pieces pieces) {
        List<Pieces.Stretch> all = pieces.stretches();
        List<BrandShare> portions = new ArrayList<>();
        for (int from = 0; from < all.size(); from += PORTION_RANGES_MAX) {
            Pieces some = Pieces.of(all.subList(from, Math.min(all.size(), from + PORTION_RANGES_MAX)));
            portions.add(new BrandShare(party, own, new Goods.Loose(some.items()), products, some.count()));
        }
        return portions;
    }

    private ResolvedSelection loose(OrganisationId self, Selection selection, boolean divisible) {
        SelectedItems selected = SelectedItems.of(selection, self, visibleCodes);
        List<Refusal> refusals = new ArrayList<>(selected.refusals());
        List<BrandShare> shares = new ArrayList<>();
        selected.byBrand().forEach((brand, share) -> {
            if (divisible) {
                shares.addAll(portions(
                        party(self, brand), brand.equals(self), share.products(), Pieces.ofItems(share.items())));
            } else if (fitsIntoOneEntry(share.items(), share.count())) {
                shares.add(new BrandShare(
                        party(self, brand),
                        brand.equals(self),
                        new Goods.Loose(share.items()),
                        share.products(),
                        share.count()));
            } else {
                refusals.add(new Refusal("", "capture.too-much"));
            }
        });
        if (!selected.units().isEmpty()) {
            ResolvedSelection units = units(self, List.copyOf(selected.units()));
            shares.addAll(units.shares());
            refusals.addAll(units.refusals());
        }
        return new ResolvedSelection(shares, refusals);
    }

    private static boolean fitsIntoOneEntry(List<BatchItems> items, int count) {
        return count <= Limits.ENTRY_ITEMS_MAX
                && items.stream()
                                .mapToInt(some -> some.ranges().ranges().size())
                                .sum()
                        <= Limits.ENTRY_RANGES_MAX;
    }

    private ResolvedSelection units(OrganisationId self, List<String> named) {
        List<Refusal> refusals = new ArrayList<>();
        Map<String, BrandShare> known = units(self, named, refusals::add);
        return new ResolvedSelection(List.copyOf(known.values()), refusals);
    }

    /** The unit with this id or SSCC, if this organisation may see it. */
    public Optional<String> unit(OrganisationId self, String named) {
        return Optional.ofNullable(unitIds(self, List.of(named)).get(named));
    }

    /** The same for many names in one transaction; unknown ones are left out. */
    public Map<String, String> unitIds(OrganisationId self, Collection<String> named) {
        return unitContents.ids(self, named);
    }

    /** The units that this organisation may move, by the name that was given; faults of the others go to {@code wrong}. */
    public Map<String, BrandShare> units(OrganisationId self, Collection<String> named, Consumer<Refusal> wrong) {
        Map<String, UnitContents.Content> contents = unitContents.of(self, named);
        for (String name : named) {
            if (!contents.containsKey(name)) {
                wrong.accept(new Refusal(name.trim(), "capture.unknown-unit"));
            }
        }
        Map<String, Optional<IssuedItem>> batches = new HashMap<>();
        Map<String, BrandShare> shares = new LinkedHashMap<>();
        contents.forEach((name, content) -> {
            List<IssuedItem> found = content.refs().stream()
                    .flatMap(ref -> batches.computeIfAbsent(ref, r -> visibleCodes.locateFirst(self, r)).stream())
                    .toList();
            if (found.isEmpty()) {
                wrong.accept(new Refusal(name.trim(), "capture.empty-unit"));
            } else {
                shares.put(name, share(self, content, found));
            }
        });
        return shares;
    }

    /** All goods in one unit are of one brand. */
    private BrandShare share(OrganisationId self, UnitContents.Content content, List<IssuedItem> batches) {
        OrganisationId brand = batches.get(0).brand();
        return new BrandShare(
                party(self, brand),
                brand.equals(self),
                Goods.unit(content.unit()),
                batches.stream().map(IssuedItem::productId).collect(Collectors.toSet()),
                content.count());
    }

    /** Visible codes belong to brands for which this organisation has a party, so there is one. */
    private Party party(OrganisationId self, OrganisationId brand) {
        return organisations.findParty(self, brand).orElseThrow();
    }
}
