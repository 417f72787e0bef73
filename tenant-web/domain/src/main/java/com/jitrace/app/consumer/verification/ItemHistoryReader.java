package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.History;
import com.jitrace.app.consumer.scananalysis.KnownChecks;
import com.jitrace.app.consumer.unsealing.Seal;
import com.jitrace.app.consumer.unsealing.Unsealing;
import com.jitrace.app.consumer.unsealing.UnsealingRepository;
import com.jitrace.app.consumer.unsealing.UnsealingStep;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.sync.document.DocumentRepository;
import com.jitrace.app.sync.document.Opening;
import com.jitrace.app.sync.document.OpeningRepository;
import com.jitrace.app.sync.journey.KnownJourneys;
import com.jitrace.app.sync.projection.ProjectionProgress;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.KnownRecalls;
import com.jitrace.app.sync.readmodel.Owner;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.RecallFlag;
import com.jitrace.chain.entry.ItemName;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads an item's journey, sale and recall, with the texts that the chain has only as hashes. */
@ApplicationScoped
class ItemHistoryReader {
    private final KnownRecalls recalls;
    private final DocumentRepository documentRepository;
    private final KnownJourneys journeys;
    private final QueryCache cache;
    private final KnownChecks checks;
    private final UnsealingRepository unsealingRepository;
    private final OpeningRepository openingRepository;

    @Inject
    ItemHistoryReader(
            KnownRecalls recalls,
            DocumentRepository documentRepository,
            KnownJourneys journeys,
            QueryCache cache,
            KnownChecks checks,
            UnsealingRepository unsealingRepository,
            OpeningRepository openingRepository) {
        this.checks = checks;
        this.cache = cache;
        this.journeys = journeys;
        this.recalls = recalls;
        this.documentRepository = documentRepository;
        this.unsealingRepository = unsealingRepository;
        this.openingRepository = openingRepository;
    }

    /** @param openings of the steps' commitments by commitment, unless they were erased */
    record Journey(List<Verdict.Step> steps, Map<String, Opening> openings) {}

    KnownJourneys.ItemAtCursor recorded(IssuedItem item, ProjectionProgress.Progress progress) {
        return journeys.of(item.brand(), new ItemName(item.ref(), item.index()), progress.dueHeight());
    }

    History checks(IssuedItem item, long now) {
        return checks.of(item.brand(), item.ref(), item.index(), now);
    }

    Journey journey(List<ItemEvent> events, String brandParty) {
        List<String> commitments = events.stream()
                .map(ItemEvent::opening)
                .filter(opening -> !opening.isEmpty())
                .distinct()
                .toList();
        List<Opening> known =
                cache.get(Opening.OF_COMMITMENTS, commitments, () -> openingRepository.findAll(commitments));
        Map<String, Opening> openings = (known.size() == commitments.size()
                        ? known
                        : openingRepository.findAll(commitments))
                .stream().collect(Collectors.toMap(Opening::commitment, opening -> opening));
        List<Verdict.Step> steps = new ArrayList<>();
        String region = events.stream()
                .map(ItemEvent::region)
                .filter(named -> !named.isEmpty())
                .findFirst()
                .orElse("");
        for (ItemEvent event : events) {
            region = event.region().isEmpty() ? region : event.region();
            Optional<Opening> opening = Optional.ofNullable(openings.get(event.opening()));
            steps.add(new Verdict.Step(
                    event,
                    opening.map(opened -> opened.text("city")).orElse(""),
                    event.author().equals(brandParty),
                    day(opening.map(opened -> opened.text("day")).orElse(""), event, region)));
        }
        return new Journey(steps, openings);
    }

    /**
     * The sealed day if there is one. A sale without it has the day of UTC, as its proof demands.
     *
     * @param region of this step, or of the nearest one that has a place
     */
    private static LocalDate day(String sealed, ItemEvent event, String region) {
        return sealed.isEmpty()
                ? TimeZones.day(event.happenedAt(), event.act().equals("sell") ? "" : region)
                : LocalDate.parse(sealed);
    }

    Optional<Verdict.Sale> sale(List<Verdict.Step> journey, String status) {
        if (!status.equals(ItemState.SOLD)) {
            return Optional.empty();
        }
        List<ItemEvent> events = journey.stream().map(Verdict.Step::event).toList();
        List<ItemEvent> purchases = Owner.purchases(events);
        // sales before the claim of an unsold item were taken back; its own place stands right before it
        long from = events.stream()
                .filter(event ->
                        event.act().equals("claim") && !event.prior().status().equals(ItemState.SOLD))
                .mapToLong(claim -> claim.leafIndex() - 1)
                .max()
                .orElse(0);
        return journey.stream()
                .filter(step -> step.event().leafIndex() >= from)
                .filter(step -> step.event().act().equals("sell") || purchases.contains(step.event()))
                .reduce((first, last) -> last)
                .map(step -> new Verdict.Sale(
                        step.day().toString(), step.city(), step.event().region()));
    }

    /** The row counts, because it is written at once. The chain stands in for one that a restore has lost. */
    Seal seal(IssuedItem item, List<Verdict.Step> journey) {
        return new Seal(
                true,
                unsealingRepository
                        .find(item.ref(), item.index())
                        .map(UnsealingRepository.Row::inForce)
                        .orElseGet(() -> journey.reversed().stream()
                                .filter(step -> step.aboutSeal().isPresent())
                                .findFirst()
                                .filter(step -> step.aboutSeal().get() == UnsealingStep.OPENED)
                                .map(step -> new Unsealing(
                                        step.event().blockTime(), step.day().toString(), step.area(), ""))));
    }

    Optional<Verdict.Recall> recall(
            IssuedItem item, Optional<Product> product, String lotLabel, ReadModelQueries.StateAtCursor state) {
        List<RecallFlag> flags = recalls.ofItem(item.productId(), item.ref(), item.index(), state);
        if (flags.isEmpty()) {
            return Optional.empty();
        }
        RecallFlag flag = flags.get(flags.size() - 1);
        Optional<RecallNotice> notice = documentRepository.document(flag.doc()).map(RecallNotice::of);
        return Optional.of(new Verdict.Recall(
                flag.target().scope(),
                subject(flag.target(), item, product, lotLabel),
                notice.map(RecallNotice::reason).orElse(flag.reason()),
                notice.map(RecallNotice::remedy).orElse(""),
                notice.map(RecallNotice::translations).orElse(Map.of())));
    }

    private static String subject(
            RecallFlag.Target target, IssuedItem item, Optional<Product> product, String lotLabel) {
        return switch (target.scope()) {
            case "product" -> product.map(Product::name).orElse("");
            case "lot" -> lotLabel;
            case "unit" -> "";
            default -> item.ref();
        };
    }
}
