package com.jitrace.app.goods.selection;

import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.expected.ExpectedGoods;
import com.jitrace.app.goods.expected.ItemLists;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Limits;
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
    private final VisibleCodeReader visibleCodeReader;
    private final UnitContentFinder unitContentFinder;

    @Inject
    SelectionResolver(
            OrganisationDirectory organisationDirectory,
            VisibleCodeReader visibleCodeReader,
            UnitContentFinder unitContentFinder) {
        this.organisationDirectory = organisationDirectory;
        this.visibleCodeReader = visibleCodeReader;
        this.unitContentFinder = unitContentFinder;
    }

    /** The selection with its texts {@linkplain VisibleCodeReader#translate in plain form}. */
    public Selection translated(OrganisationId self, Selection selection) {
        if (selection instanceof Selection.Codes(List<String> typed) && typed.size() <= Selection.Codes.CODES_MAX) {
            Map<String, String> plain = visibleCodeReader.translate(self, typed);
            return new Selection.Codes(
                    typed.stream().map(text -> plain.getOrDefault(text, text)).toList());
        }
        return selection;
    }

    public ResolvedSelection resolve(OrganisationId self, Selection named) {
        Selection selection = translated(self, named);
        ResolvedSelection items = withoutUnits(self, selection);
        List<BrandShare> shares = new ArrayList<>(items.shares());
        List<Refusal> refusals = new ArrayList<>(items.refusals());
        shares.addAll(units(self, selection.units(), refusals::add).values());
        return new ResolvedSelection(shares, refusals);
    }

    /** The same with the items of units in place of the units, each item once. */
    public ResolvedSelection asItems(OrganisationId self, Selection selection) {
        ResolvedSelection named = resolve(self, selection);
        return new ResolvedSelection(
                BrandShare.joined(named.shares().stream()
                        .flatMap(share -> opened(self, share).stream())
                        .toList()),
                named.refusals());
    }

    /** The items of a unit in its place. */
    public List<BrandShare> opened(OrganisationId self, BrandShare share) {
        return share.with(unitContentFinder.items(self, share));
    }

    /** The items of a share, also of a unit. */
    public Pieces pieces(OrganisationId self, BrandShare share) {
        return Pieces.ofItems(unitContentFinder.items(self, share));
    }

    /** The items that a translated selection names one by one. Scattered codes can take several shares; ranges must fit into one entry. */
    public ResolvedSelection withoutUnits(OrganisationId self, Selection selection) {
        SelectedItems selected = SelectedItems.of(selection, self, visibleCodeReader);
        List<Refusal> refusals = new ArrayList<>(selected.refusals());
        List<BrandShare> shares = new ArrayList<>();
        selected.byBrand().forEach((brand, some) -> {
            if (selection.isScanned()
                    || (some.count() <= Limits.ENTRY_ITEMS_MAX
                            && ItemLists.ranges(some.items()) <= Limits.ENTRY_RANGES_MAX)) {
                shares.addAll(BrandShare.portions(party(self, brand), some.products(), some.items()));
            } else {
                refusals.add(new Refusal("", "capture.too-much"));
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
    public Map<String, BrandShare> units(OrganisationId self, Collection<String> named, Consumer<Refusal> wrong) {
        Map<String, UnitContentFinder.Content> contents =
                named.isEmpty() ? Map.of() : unitContentFinder.ofNewest(self, named);
        Map<String, BrandShare> shares = new LinkedHashMap<>();
        for (String name : named) {
            share(self, name, Optional.ofNullable(contents.get(name)), wrong)
                    .ifPresent(share -> shares.put(name, share));
        }
        return shares;
    }

    /** The same for one unit among goods that were read before. */
    public Optional<BrandShare> unitAmong(
            OrganisationId self, ExpectedGoods goods, String name, Optional<String> id, Consumer<Refusal> wrong) {
        return share(
                self,
                name,
                id.flatMap(unit -> unitContentFinder
                        .visible(self, goods, unit)
                        .map(items -> new UnitContentFinder.Content(unit, items))),
                wrong);
    }

    /** All goods in one unit are of one brand. */
    private Optional<BrandShare> share(
            OrganisationId self, String name, Optional<UnitContentFinder.Content> content, Consumer<Refusal> wrong) {
        List<BatchItems> items = content.map(UnitContentFinder.Content::items).orElse(List.of());
        List<IssuedBatch> batches = items.stream()
                .flatMap(some -> visibleCodeReader.findBatch(self, some.batch()).stream())
                .toList();
        if (batches.isEmpty()) {
            wrong.accept(new Refusal(name.trim(), content.isEmpty() ? "capture.unknown-unit" : "capture.empty-unit"));
            return Optional.empty();
        }
        OrganisationId brand = batches.getFirst().brand();
        return content.map(found -> new BrandShare(
                party(self, brand),
                brand.equals(self),
                Goods.unit(found.unit()),
                batches.stream().map(IssuedBatch::productId).collect(Collectors.toSet()),
                ItemLists.count(items)));
    }

    /** Visible codes belong to brands for which this organisation has a party, so there is one. */
    private Party party(OrganisationId self, OrganisationId brand) {
        return organisationDirectory
                .findParty(self, brand, PartyScope.NOT_DECLINED)
                .orElseThrow();
    }
}
