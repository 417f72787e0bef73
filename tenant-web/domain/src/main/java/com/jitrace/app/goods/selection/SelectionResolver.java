package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Finds the items of a selection, and the party as which this organisation acts for each brand. */
@ApplicationScoped
public class SelectionResolver {

    private final OrganisationDirectory organisationDirectory;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final UnitContentFinder unitContentFinder;

    @Inject
    SelectionResolver(
            OrganisationDirectory organisationDirectory,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            UnitContentFinder unitContentFinder) {
        this.organisationDirectory = organisationDirectory;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.unitContentFinder = unitContentFinder;
    }

    /** The selection with its texts {@linkplain AccessCheckedCodeResolver#translate in plain form}. */
    public GoodsSelection translated(OrganisationId self, GoodsSelection selection) {
        if (selection instanceof GoodsSelection.Codes(List<String> typed)
                && typed.size() <= GoodsSelection.Codes.CODES_MAX) {
            Map<String, String> plain = accessCheckedCodeResolver.translate(self, typed);
            return new GoodsSelection.Codes(
                    typed.stream().map(text -> plain.getOrDefault(text, text)).toList());
        }
        return selection;
    }

    public ResolvedSelection resolve(OrganisationId self, GoodsSelection named) {
        GoodsSelection selection = translated(self, named);
        ResolvedSelection items = withoutUnits(self, selection);
        List<SelectionBrandShare> shares = new ArrayList<>(items.shares());
        List<MovementRefusal> refusals = new ArrayList<>(items.refusals());
        shares.addAll(units(self, selection.units(), refusals::add).values());
        return new ResolvedSelection(shares, refusals);
    }

    /** The same with the items of units in place of the units, each item once. */
    public ResolvedSelection asItems(OrganisationId self, GoodsSelection selection) {
        ResolvedSelection named = resolve(self, selection);
        return new ResolvedSelection(
                SelectionBrandShare.joined(named.shares().stream()
                        .flatMap(share -> opened(self, share).stream())
                        .toList()),
                named.refusals());
    }

    /** The items of a unit in its place. */
    public List<SelectionBrandShare> opened(OrganisationId self, SelectionBrandShare share) {
        return share.with(unitContentFinder.items(self, share));
    }

    /** The items of a share, also of a unit. */
    public ItemSet pieces(OrganisationId self, SelectionBrandShare share) {
        return ItemSet.ofItems(unitContentFinder.items(self, share));
    }

    /** The items that a translated selection names one by one. Scattered codes can take several shares; ranges must fit into one entry. */
    public ResolvedSelection withoutUnits(OrganisationId self, GoodsSelection selection) {
        SelectedItems selected = SelectedItems.of(selection, self, accessCheckedCodeResolver);
        List<MovementRefusal> refusals = new ArrayList<>(selected.refusals());
        List<SelectionBrandShare> shares = new ArrayList<>();
        selected.byBrand().forEach((brand, some) -> {
            if (selection.isScanned()
                    || (some.count() <= ChainLimits.ENTRY_ITEMS_MAX
                            && ItemListJoiner.ranges(some.items()) <= ChainLimits.ENTRY_RANGES_MAX)) {
                shares.addAll(SelectionBrandShare.portions(party(self, brand), some.products(), some.items()));
            } else {
                refusals.add(new MovementRefusal("", "capture.too-much"));
            }
        });
        return new ResolvedSelection(shares, refusals);
    }

    /** The unit with this id or SSCC, if this organisation may see it. */
    public Optional<String> unit(OrganisationId self, String named) {
        return Optional.ofNullable(unitIds(self, List.of(named)).get(named));
    }

    /** The same for many names; unknown ones are left out. */
    public Map<String, String> unitIds(OrganisationId self, Collection<String> named) {
        return unitContentFinder.of(self, named).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().unit()));
    }

    /** The units that this organisation may move, by the name that was given; faults of the others go to {@code wrong}. */
    public Map<String, SelectionBrandShare> units(
            OrganisationId self, Collection<String> named, Consumer<MovementRefusal> wrong) {
        Map<String, UnitContentFinder.Content> contents =
                named.isEmpty() ? Map.of() : unitContentFinder.ofNewest(self, named);
        Map<String, SelectionBrandShare> shares = new LinkedHashMap<>();
        for (String name : named) {
            share(self, name, Optional.ofNullable(contents.get(name)), wrong)
                    .ifPresent(share -> shares.put(name, share));
        }
        return shares;
    }

    /** The same for one unit among goods that were read before. */
    public Optional<SelectionBrandShare> unitAmong(
            OrganisationId self,
            PendingGoodsState goods,
            String name,
            Optional<String> id,
            Consumer<MovementRefusal> wrong) {
        return share(
                self,
                name,
                id.flatMap(unit -> unitContentFinder
                        .visible(self, goods, unit)
                        .map(items -> new UnitContentFinder.Content(unit, items))),
                wrong);
    }

    /** All goods in one unit are of one brand. */
    private Optional<SelectionBrandShare> share(
            OrganisationId self,
            String name,
            Optional<UnitContentFinder.Content> content,
            Consumer<MovementRefusal> wrong) {
        List<BatchItems> items = content.map(UnitContentFinder.Content::items).orElse(List.of());
        List<IssuedBatch> batches = items.stream()
                .flatMap(some -> accessCheckedCodeResolver.findBatch(self, new BatchRef(some.batch())).stream())
                .toList();
        if (batches.isEmpty()) {
            wrong.accept(new MovementRefusal(
                    name.trim(), content.isEmpty() ? "capture.unknown-unit" : "capture.empty-unit"));
            return Optional.empty();
        }
        OrganisationId brand = batches.getFirst().brand();
        return content.map(found -> new SelectionBrandShare(
                party(self, brand),
                brand.equals(self),
                EventGoods.unit(found.unit()),
                batches.stream().map(IssuedBatch::productId).collect(Collectors.toSet()),
                ItemListJoiner.count(items)));
    }

    /** Visible codes belong to brands for which this organisation has a party, so there is one. */
    private Party party(OrganisationId self, OrganisationId brand) {
        return organisationDirectory
                .findParty(self, brand, PartyScope.NOT_DECLINED)
                .orElseThrow();
    }
}
