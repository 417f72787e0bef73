package com.jitrace.app.supply.recalllist;

import com.jitrace.app.extension.BrandPacks;
import com.jitrace.app.extension.PackCaller;
import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.extension.PackItemView;
import com.jitrace.app.goods.context.MissingPackFinder;
import com.jitrace.app.goods.context.PackContextPurpose;
import com.jitrace.app.goods.context.PackItemContextFactory;
import com.jitrace.app.goods.context.SimilarItemGroup;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemRangeQueries;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.spi.Act;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.Values;
import com.jitrace.spi.packfile.RuleDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the items in stock whose sale a pack or an own rule would stop, wherever and however it is made. Only asking can tell, so it asks about a
 * limited amount: the stock of the newest batches, and of the others the items that have a business step.
 */
@ApplicationScoped
class PackStoppedItemFinder {
    private static final int STOCK_RANGES_MAX = 10_000;
    private static final int BUSINESS_STEPS_MAX = 10_000;

    /** The facts of a step that are the same for each sale. */
    private static final Set<String> OF_ANY_SALE = Set.of("step.back", "step.to-brand", "step.market");

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PackItemContextFactory packItemContextFactory;
    private final MissingPackFinder missingPackFinder;
    private final PackCaller packCaller;
    private final ItemRangeQueries itemRangeQueries;
    private final ItemEventRepository itemEventRepository;

    @Inject
    PackStoppedItemFinder(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PackItemContextFactory packItemContextFactory,
            MissingPackFinder missingPackFinder,
            PackCaller packCaller,
            ItemRangeQueries itemRangeQueries,
            ItemEventRepository itemEventRepository) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.packItemContextFactory = packItemContextFactory;
        this.missingPackFinder = missingPackFinder;
        this.packCaller = packCaller;
        this.itemRangeQueries = itemRangeQueries;
        this.itemEventRepository = itemEventRepository;
    }

    /** By batch. Call it outside transactions. */
    Map<BatchRef, BitSet> of(OrganisationId brand, Instant now) {
        BrandPacks packs = databases.readOnly(brand, packItemContextFactory::packs);
        PackContextPurpose query = PackContextPurpose.of(
                        PackContextPurpose.Purpose.RULES, organisationDirectory.brandParty(brand), now)
                .withOwn(packs.own(), Act.SELL.id());
        Search search = new Search(brand, packs, query);
        if (query.own().isPresent()
                || !packs.enabled().isEmpty()
                || !packs.retaining().isEmpty()
                || !packs.missing().isEmpty()) {
            databases.readOnly(brand, itemRangeQueries::batchesInStock).stream()
                    .takeWhile(ref -> search.hasRoom())
                    .forEach(search::add);
        }
        return search.stopped;
    }

    private final class Search {
        private final OrganisationId brand;
        private final BrandPacks packs;
        private final PackContextPurpose query;
        private final Map<BatchRef, BitSet> stopped = new TreeMap<>();

        /** A pack that has failed for a product is not asked about it again, because each call of one that hangs takes seconds. */
        private final Set<List<Object>> failed = new HashSet<>();

        private int rangesLeft = STOCK_RANGES_MAX;
        private int stepsLeft = BUSINESS_STEPS_MAX;

        Search(OrganisationId brand, BrandPacks packs, PackContextPurpose query) {
            this.brand = brand;
            this.packs = packs;
            this.query = query;
        }

        boolean hasRoom() {
            return rangesLeft > 0 || stepsLeft > 0;
        }

        void add(BatchRef ref) {
            List<IndexSpan> spans = databases.readOnly(brand, () -> itemsToAskAbout(ref));
            if (spans.isEmpty()) {
                return;
            }
            databases
                    .readOnly(brand, () -> missingPackFinder.among(ref, spans))
                    .forEach(waiting -> stop(ref, waiting.items()));
            for (SimilarItemGroup group :
                    databases.readOnly(brand, () -> packItemContextFactory.of(query, ref, spans, packs.retaining()))) {
                ItemState state = group.run().state();
                if (state.status().equals(ItemState.RELEASED)
                        && group.packs().stream().anyMatch(item -> stopsAnySale(item, state))) {
                    stop(ref, group.run().span());
                }
            }
        }

        private List<IndexSpan> itemsToAskAbout(BatchRef ref) {
            if (packs.missing().isEmpty() && !packItemContextFactory.concerns(query, ref, packs.retaining())) {
                return List.of();
            }
            List<IndexSpan> steps = itemEventRepository.businessSteps(ref, stepsLeft + 1);
            List<IndexSpan> stock = itemRangeQueries.inStock(ref, rangesLeft + 1);
            boolean fits = stock.size() <= rangesLeft && steps.size() <= stepsLeft;
            rangesLeft = Math.max(0, rangesLeft - stock.size());
            if (fits) {
                stepsLeft -= steps.size();
                return stock;
            }
            // each item of such a step may have a journey of its own, so it counts as a step
            List<ItemNumberRange> withSteps = new ArrayList<>();
            for (IndexSpan step : steps) {
                ItemNumberRange items = ItemNumberRange.of(ref, step);
                if (items.count() <= stepsLeft) {
                    stepsLeft -= items.count();
                    withSteps.add(items);
                }
            }
            return ItemSet.of(withSteps).stretches().stream()
                    .map(ItemNumberRange::span)
                    .toList();
        }

        private void stop(BatchRef ref, IndexSpan items) {
            stopped.computeIfAbsent(ref, first -> new BitSet()).set(items.first(), items.last() + 1);
        }

        private boolean stopsAnySale(PackItemView item, ItemState state) {
            if (item.pack().isOwn()) {
                return stopsOf(item, state, "").anyMatch(code -> !isAboutTheSale(code));
            }
            // a pack does not tell what its rule has read, so it must stop a sale both without a place and where the
            // goods are
            boolean stops = !hasFailed(item)
                    && Stream.of("", state.region().isEmpty() ? state.place() : state.region())
                            .distinct()
                            .allMatch(region ->
                                    stopsOf(item, state, region).findAny().isPresent())
                    && (item.pack().stepFields(Act.SELL.id()).attributes().isEmpty()
                            || packCaller.verdictReasons(item).stream().anyMatch(PackFinding::stops));
            return stops || hasFailed(item);
        }

        private boolean hasFailed(PackItemView item) {
            return failed.contains(List.of(item.pack().id(), item.context().product()));
        }

        /** The codes of what stops the holder's sale in this region. */
        private Stream<String> stopsOf(PackItemView item, ItemState state, String region) {
            PartyId holder = state.custody().holder();
            ProcessStep sale = new ProcessStep(
                    Act.SELL.id(),
                    query.now(),
                    region,
                    "",
                    new ProcessStep.Party(holder.value(), "", holder.equals(query.brandParty())),
                    Optional.empty(),
                    Values.NONE);
            List<PackFinding> findings = packCaller.checkStepAndRelease(item, sale);
            if (findings.stream().anyMatch(finding -> finding.code().equals(PackCaller.NOT_CHECKED))) {
                failed.add(List.of(item.pack().id(), item.context().product()));
                return Stream.empty();
            }
            return findings.stream().filter(PackFinding::stops).map(PackFinding::code);
        }

        /** Whether the own rule with this code reads the place, the seller or the values of a sale. */
        private boolean isAboutTheSale(String code) {
            return packs.own().file().rules().stream()
                    .filter(rule -> packs.own().pack().code(rule).equals(code))
                    .flatMap(RuleDefinition::facts)
                    .anyMatch(fact -> fact.startsWith("step.") && !OF_ANY_SALE.contains(fact));
        }
    }
}
