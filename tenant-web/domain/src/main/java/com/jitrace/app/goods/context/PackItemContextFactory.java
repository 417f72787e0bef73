package com.jitrace.app.goods.context;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.BrandPacks;
import com.jitrace.app.extension.EnabledPack;
import com.jitrace.app.extension.EnabledPackCache;
import com.jitrace.app.extension.PackItemView;
import com.jitrace.app.extension.PassportValues;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.JourneyGrouper;
import com.jitrace.app.sync.readmodel.JourneyGrouper.SharedJourney;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.BrandTranslations;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.ItemContext;
import com.jitrace.spi.packfile.Fact;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the contexts of items for a brand's enabled packs, in a session of its database. Items that no such pack concerns are left out, at no cost. */
@ApplicationScoped
public class PackItemContextFactory {
    private final EnabledPackCache enabledPackCache;
    private final PackContextCache packContextCache;
    private final PartnerLookup partnerLookup;
    private final List<PassportValues> passports;
    private final PartnershipRepository partnershipRepository;
    private final CommitmentOpeningRepository commitmentOpeningRepository;
    private final JourneyGrouper journeyGrouper;
    private final UnitRepository unitRepository;
    private final ItemEventRepository itemEventRepository;

    @Inject
    PackItemContextFactory(
            EnabledPackCache enabledPackCache,
            PackContextCache packContextCache,
            PartnerLookup partnerLookup,
            @Any Instance<PassportValues> passports,
            PartnershipRepository partnershipRepository,
            CommitmentOpeningRepository commitmentOpeningRepository,
            JourneyGrouper journeyGrouper,
            UnitRepository unitRepository,
            ItemEventRepository itemEventRepository) {
        this.itemEventRepository = itemEventRepository;
        this.enabledPackCache = enabledPackCache;
        this.packContextCache = packContextCache;
        this.partnerLookup = partnerLookup;
        this.passports = passports.stream().toList();
        this.partnershipRepository = partnershipRepository;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
        this.journeyGrouper = journeyGrouper;
        this.unitRepository = unitRepository;
    }

    public BrandPacks packs() {
        return enabledPackCache.of();
    }

    /** The own rules that judge this step. */
    public BrandOwnRulePack ownRules(ItemJourneyStep step) {
        return enabledPackCache.ownAt(step.leafIndex());
    }

    /** The countries in a party's authorisations. */
    public Set<String> markets(PartyId party, Instant at) {
        return party.isEmpty() ? Set.of() : packContextCache.markets(party, at.toEpochMilli());
    }

    /** @param spans ascending and disjoint */
    public List<SimilarItemGroup> of(PackContextPurpose query, BatchRef ref, List<IndexSpan> spans) {
        return of(query, ref, spans, List.of());
    }

    /** @param retaining further packs, each of which gets only the items that have one of its steps; see {@link BrandPacks#retaining} */
    public List<SimilarItemGroup> of(
            PackContextPurpose query, BatchRef ref, List<IndexSpan> spans, List<EnabledPack> retaining) {
        return batch(
                        query,
                        ref,
                        new IndexSpan(spans.getFirst().first(), spans.getLast().last()),
                        retaining)
                .map(batch -> batch.groups(journeyGrouper.of(ref, spans, batch.cuts())))
                .orElse(List.of());
    }

    /** Whether {@link #of} may give any item of the batch to a pack. */
    public boolean concerns(PackContextPurpose query, BatchRef ref, List<EnabledPack> retaining) {
        return batch(query, ref, new IndexSpan(0, 0), retaining).isPresent();
    }

    /** The items of a step as they were right after it, with their present lot and recalls; without those for which it was corrected. */
    public List<SimilarItemGroup> after(PackContextPurpose query, ItemJourneyStep step) {
        return batch(query, step.ref(), new IndexSpan(step.first(), step.last()), List.of())
                .map(batch -> batch.groups(leftBy(step, journeyGrouper.upTo(step, batch.cuts()))))
                .orElse(List.of());
    }

    /** The same for many steps. Those of single items, such as a till's sales, share their queries. */
    public Map<ItemJourneyStep.Id, List<SimilarItemGroup>> after(
            Function<ItemJourneyStep, PackContextPurpose> queries, List<ItemJourneyStep> steps) {
        Map<ItemJourneyStep.Id, List<SimilarItemGroup>> groups = new HashMap<>();
        Map<ItemJourneyStep.Id, OfBatch> batches = new HashMap<>();
        Map<BatchRef, List<ItemJourneyStep>> single = new HashMap<>();
        for (ItemJourneyStep step : steps) {
            if (step.first() < step.last()) {
                groups.put(step.id(), after(queries.apply(step), step));
            } else {
                batch(queries.apply(step), step.ref(), new IndexSpan(step.first(), step.last()), List.of())
                        .ifPresent(batch -> {
                            batches.put(step.id(), batch);
                            single.computeIfAbsent(step.ref(), ref -> new ArrayList<>())
                                    .add(step);
                        });
            }
        }
        for (List<ItemJourneyStep> some : single.values()) {
            Map<ItemJourneyStep.Id, List<SharedJourney>> journeys = journeyGrouper.upTo(some, Set.of());
            PackHistoryBuilder past = pastSteps(
                    queries.apply(some.getFirst()), journeys.values().stream().flatMap(List::stream));
            some.forEach(step -> groups.put(
                    step.id(),
                    Objects.requireNonNull(batches.get(step.id()))
                            .groups(leftBy(step, journeys.getOrDefault(step.id(), List.of())), past)));
        }
        return groups;
    }

    private static List<SharedJourney> leftBy(ItemJourneyStep step, List<SharedJourney> journeys) {
        return journeys.stream()
                .map(journey -> new SharedJourney(
                        new ItemStateRun(
                                journey.run().first(),
                                journey.run().last(),
                                step.prior()
                                        .withStatus(statusAfter(step))
                                        .withLot(journey.run().state().lot())),
                        journey.events()))
                .toList();
    }

    private PackHistoryBuilder pastSteps(PackContextPurpose query, Stream<SharedJourney> journeys) {
        return new PackHistoryBuilder(
                partnershipRepository,
                commitmentOpeningRepository,
                query,
                journeys.flatMap(journey -> journey.events().stream())
                        .distinct()
                        .toList(),
                partnerLookup);
    }

    /** A product without any item. */
    public List<PackItemView> ofProduct(ProductId productId, String gtin, ProductData sheet, Instant now) {
        return enabledPackCache.of().enabledFor(sheet.attributes()).stream()
                .map(enabled -> new PackItemView(
                        enabled,
                        new ItemContext(
                                product(enabled, gtin, sheet),
                                Optional.empty(),
                                ItemContext.Status.ISSUED,
                                Set.of(),
                                List.of(),
                                passport(enabled, productId, Optional.empty()),
                                enabled.settings(),
                                now,
                                TimeZones.day(now.toEpochMilli(), ""))))
                .toList();
    }

    /** All attributes of a product's lot, by {@code pack.attribute}. */
    public Map<String, String> lotValues(ProductId productId, String label) {
        return packContextCache
                .lot(productId, label)
                .map(ProductionLot::attributes)
                .orElse(Map.of());
    }

    /** @param stored as the read model has it */
    public static ItemContext.Status status(String stored) {
        return stored.isEmpty()
                ? ItemContext.Status.ISSUED
                : ItemContext.Status.valueOf(stored.toUpperCase(Locale.ROOT));
    }

    private static String statusAfter(ItemJourneyStep step) {
        return switch (PackHistoryBuilder.name(step)) {
            case "release", "commission", "return", "take-out", "void" -> ItemState.RELEASED;
            case "build-in" -> ItemState.CONSUMED;
            case "sell", "claim" -> ItemState.SOLD;
            case "cancel" -> ItemState.CANCELLED;
            case "destroy" -> ItemState.DESTROYED;
            default -> step.prior().status();
        };
    }

    private static ItemContext.Product product(EnabledPack enabled, String gtin, ProductData sheet) {
        return new ItemContext.Product(
                gtin, sheet.name(), enabled.pack().productFields().values(sheet.attributes()));
    }

    private Map<String, String> passport(EnabledPack enabled, ProductId productId, Optional<String> lot) {
        Map<String, String> values = new HashMap<>();
        passports.forEach(source -> values.putAll(source.common(enabled.pack().id(), productId, lot)));
        return values;
    }

    private Optional<OfBatch> batch(
            PackContextPurpose query, BatchRef ref, IndexSpan all, List<EnabledPack> retaining) {
        BrandPacks brand = enabledPackCache.of();
        return brand.enabled().isEmpty() && query.own().isEmpty() && retaining.isEmpty()
                ? Optional.empty()
                : packContextCache
                        .product(ref)
                        .map(product -> new OfBatch(
                                query,
                                ref,
                                all,
                                product,
                                joined(query, ref, concerned(query, brand, product), retaining)))
                        .filter(batch -> !batch.enabled.isEmpty());
    }

    private List<EnabledPack> joined(
            PackContextPurpose query, BatchRef ref, List<EnabledPack> concerned, List<EnabledPack> retaining) {
        Set<String> ids = concerned.stream().map(one -> one.pack().id()).collect(Collectors.toSet());
        List<EnabledPack> further =
                retaining.stream().filter(one -> !ids.contains(one.pack().id())).toList();
        // a verdict has read its item's steps, and names retaining packs only if it has found a business step
        boolean needless = further.isEmpty()
                || (query.purpose() == PackContextPurpose.Purpose.RULES && !itemEventRepository.hasBusinessSteps(ref));
        return needless
                ? concerned
                : Stream.concat(concerned.stream(), further.stream()).toList();
    }

    private static boolean hasStepOfItsPack(PackItemView item) {
        return item.pack().businessSteps().stream()
                .anyMatch(step -> item.context().last(step.id()).isPresent());
    }

    /** For rules a pack's passport also marks a product as one of its industry, so that empty product fields switch no stop off. */
    private List<EnabledPack> concerned(
            PackContextPurpose query, BrandPacks brand, PackContextCache.Described product) {
        return Stream.concat(brand.enabled().stream(), query.own().map(BrandOwnRulePack::enabled).stream())
                .filter(one -> one.pack().concerns(product.sheet().attributes())
                        || (query.purpose() == PackContextPurpose.Purpose.RULES
                                && !passport(one, product.product().id(), Optional.empty())
                                        .isEmpty()))
                .toList();
    }

    private final class OfBatch {

        private final PackContextPurpose query;
        private final BatchRef ref;
        private final PackContextCache.Described described;
        private final List<EnabledPack> enabled;
        private final AttachedFileFacts.OfItems files;
        private final Map<String, Map<Integer, Map<String, String>>> ownPassports = new HashMap<>();

        OfBatch(
                PackContextPurpose query,
                BatchRef ref,
                IndexSpan all,
                PackContextCache.Described described,
                List<EnabledPack> enabled) {

            this.query = query;
            this.ref = ref;
            this.described = described;
            this.enabled = enabled;
            this.files = query.own()
                    .map(own -> packContextCache.files(own, ref, all))
                    .orElse(AttachedFileFacts.NONE);
            for (EnabledPack one : enabled) {
                passports.forEach(source -> ownPassports.put(
                        one.pack().id(), source.individual(one.pack().id(), ref, all.first(), all.last())));
            }
        }

        /** Where items with the same journey differ. */
        Set<Integer> cuts() {
            return Stream.of(
                            files.cuts().stream(),
                            ownPassports.values().stream()
                                    .flatMap(items -> items.keySet().stream())
                                    .flatMap(index -> Stream.of(index, index + 1)),
                            packContextCache.recalls().stream()
                                    .map(CertifiedRecall::target)
                                    .filter(target -> target.scope().equals("items")
                                            && target.target().equals(ref.value()))
                                    .flatMap(target -> Stream.of(target.first(), target.last() + 1)))
                    .flatMap(indices -> indices)
                    .collect(Collectors.toSet());
        }

        List<SimilarItemGroup> groups(List<SharedJourney> journeys) {
            return groups(journeys, pastSteps(query, journeys.stream()));
        }

        List<SimilarItemGroup> groups(List<SharedJourney> journeys, PackHistoryBuilder steps) {
            List<SimilarItemGroup> groups = new ArrayList<>();
            for (SharedJourney journey : journeys) {
                List<PackItemView> items = enabled.stream()
                        .map(pack -> new PackItemView(
                                pack,
                                context(pack, journey, steps),
                                circumstances(pack, journey.run()),
                                BrandTranslations.EMPTY))
                        .filter(item -> !item.enabled().onlyStops() || hasStepOfItsPack(item))
                        .toList();
                ItemStateRun run = journey.run();
                if (!groups.isEmpty()
                        && groups.getLast().run().last() + 1 == run.first()
                        && groups.getLast().run().state().equals(run.state())
                        && groups.getLast().packs().equals(items)) {
                    run = new ItemStateRun(groups.removeLast().run().first(), run.last(), run.state());
                }
                groups.add(new SimilarItemGroup(ref, run, items));
            }
            return groups;
        }

        /** Only the brand's own rules declare kinds of files. */
        private Circumstances circumstances(EnabledPack pack, ItemStateRun run) {
            return pack.own().filter(own -> own.uses(Fact.Scope.FILE)).isEmpty()
                    ? Circumstances.NONE
                    : new Circumstances(
                            Circumstances.Checkpoint.NONE,
                            Set.of(),
                            files.kinds(
                                    run.first(),
                                    storedLot(run.state())
                                            .map(ProductionLot::id)
                                            .orElse("")));
        }

        private Optional<ProductionLot> storedLot(ItemState state) {
            return query.releaseLot().isEmpty()
                    ? packContextCache.lot(state.lot())
                    : packContextCache.lot(described.product().id(), query.releaseLot());
        }

        private ItemContext context(EnabledPack pack, SharedJourney journey, PackHistoryBuilder steps) {
            Product product = described.product();
            ItemState state = journey.run().state();
            Optional<ProductionLot> lot = storedLot(state);
            Map<String, String> passport = passport(pack, product.id(), lot.map(ProductionLot::id));
            passport.putAll(ownPassports
                    .getOrDefault(pack.pack().id(), Map.of())
                    .getOrDefault(journey.run().first(), Map.of()));
            String region = Stream.of(query.region(), state.region(), state.place())
                    .filter(one -> !one.isEmpty())
                    .findFirst()
                    .orElse("");
            return new ItemContext(
                    product(
                            pack,
                            product.gtin(),
                            query.purpose() == PackContextPurpose.Purpose.CONSUMER
                                    ? packContextCache.asReleased(described, journey.events())
                                    : described.sheet()),
                    lot(pack, lot),
                    status(state.status()),
                    flags(journey),
                    steps.of(pack.pack(), journey.events()),
                    passport,
                    pack.settings(),
                    query.now(),
                    TimeZones.day(query.now().toEpochMilli(), region));
        }

        /** A release can name a lot that is not stored yet. */
        private Optional<ItemContext.Lot> lot(EnabledPack pack, Optional<ProductionLot> stored) {
            LotDates days = stored.map(ProductionLot::days).orElse(LotDates.NONE);
            return Optional.of(stored.map(ProductionLot::label).orElse(query.releaseLot()))
                    .filter(label -> !label.isEmpty())
                    .map(label -> new ItemContext.Lot(
                            label,
                            days.made(),
                            days.expires(),
                            days.bestBefore(),
                            pack.pack()
                                    .lotFields()
                                    .values(stored.map(ProductionLot::attributes)
                                            .orElse(Map.of()))));
        }

        private Set<ItemContext.Flag> flags(SharedJourney journey) {
            Set<ItemContext.Flag> flags = EnumSet.noneOf(ItemContext.Flag.class);
            Optional<ItemOwnership> owner = ItemOwnership.of(journey.events());
            owner.ifPresent(known -> flags.add(ItemContext.Flag.OWNED));
            owner.filter(ItemOwnership::stolen).ifPresent(known -> flags.add(ItemContext.Flag.STOLEN));
            if (packContextCache.recalls().stream().anyMatch(recall -> concerns(recall, journey.run()))) {
                flags.add(ItemContext.Flag.RECALLED);
            }
            return flags;
        }

        private boolean concerns(CertifiedRecall recall, ItemStateRun run) {
            return recall.target().scope().equals("unit")
                    ? unitRepository.around(run.state().unit()).stream()
                            .anyMatch(unit -> unit.id().equals(recall.target().target()))
                    : recall.concerns(described.product().id(), ref, run);
        }
    }
}
