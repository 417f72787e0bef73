package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.scananalysis.CheckedItemCache;
import com.jitrace.app.consumer.unsealing.ItemUnsealing;
import com.jitrace.app.consumer.unsealing.OpenedItemRepository;
import com.jitrace.app.consumer.unsealing.SealStatus;
import com.jitrace.app.consumer.unsealing.UnsealingObservation;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.sync.document.ChainReferencedDocumentRepository;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.journey.JourneyCache;
import com.jitrace.app.sync.projection.ProjectionProgress;
import com.jitrace.app.sync.readmodel.CertifiedRecall;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reads an item's journey, sale and recall, with the texts that the chain has only as hashes. */
@Dependent
class ItemHistoryReader {
    private final ChainReferencedDocumentRepository chainReferencedDocumentRepository;
    private final JourneyCache journeyCache;
    private final QueryCache cache;
    private final CheckedItemCache checkedItemCache;
    private final OpenedItemRepository openedItemRepository;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    ItemHistoryReader(
            ChainReferencedDocumentRepository chainReferencedDocumentRepository,
            JourneyCache journeyCache,
            QueryCache cache,
            CheckedItemCache checkedItemCache,
            OpenedItemRepository openedItemRepository,
            CommitmentOpeningRepository commitmentOpeningRepository) {
        this.checkedItemCache = checkedItemCache;
        this.cache = cache;
        this.journeyCache = journeyCache;
        this.chainReferencedDocumentRepository = chainReferencedDocumentRepository;
        this.openedItemRepository = openedItemRepository;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    /** @param openings of the steps' commitments by commitment, unless they were erased */
    record Journey(List<DatedJourneyStep> steps, Map<String, CommitmentOpening> openings) {}

    JourneyCache.ItemAtCursor recorded(IssuedItem item, ProjectionProgress.Progress progress) {
        return journeyCache.of(item.brand(), new ItemReference(item.ref().value(), item.index()), progress.dueHeight());
    }

    CheckHistory checks(IssuedItem item, long now) {
        return checkedItemCache.of(item.brand(), item.ref(), item.index(), now);
    }

    Journey journey(List<ItemJourneyStep> events, PartyId brandParty) {
        List<String> commitments = events.stream()
                .map(ItemJourneyStep::opening)
                .filter(opening -> !opening.isEmpty())
                .distinct()
                .toList();
        List<CommitmentOpening> known = cache.get(
                CommitmentOpening.OF_COMMITMENTS, commitments, () -> commitmentOpeningRepository.findAll(commitments));
        Map<String, CommitmentOpening> openings = (known.size() == commitments.size()
                        ? known
                        : commitmentOpeningRepository.findAll(commitments))
                .stream().collect(Collectors.toMap(CommitmentOpening::commitment, opening -> opening));
        List<DatedJourneyStep> steps = new ArrayList<>();
        String region = events.stream()
                .map(ItemJourneyStep::region)
                .filter(named -> !named.isEmpty())
                .findFirst()
                .orElse("");
        for (ItemJourneyStep event : events) {
            region = event.region().isEmpty() ? region : event.region();
            Optional<CommitmentOpening> opening = Optional.ofNullable(openings.get(event.opening()));
            steps.add(new DatedJourneyStep(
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
    private static LocalDate day(String sealed, ItemJourneyStep event, String region) {
        return sealed.isEmpty()
                ? TimeZones.day(event.happenedAt(), event.act().equals("sell") ? "" : region)
                : LocalDate.parse(sealed);
    }

    Optional<Verdict.Sale> sale(List<DatedJourneyStep> journey, String status) {
        if (!status.equals(ItemState.SOLD)) {
            return Optional.empty();
        }
        List<ItemJourneyStep> events =
                journey.stream().map(DatedJourneyStep::event).toList();
        List<ItemJourneyStep> purchases = ItemOwnership.purchases(events);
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
    SealStatus seal(IssuedItem item, List<DatedJourneyStep> journey) {
        return new SealStatus(
                true,
                openedItemRepository
                        .find(item.ref(), item.index())
                        .map(OpenedItemRepository.Row::inForce)
                        .orElseGet(() -> journey.reversed().stream()
                                .filter(step -> step.aboutSeal().isPresent())
                                .findFirst()
                                .filter(step -> step.aboutSeal().get() == UnsealingObservation.OPENED)
                                .map(step -> new ItemUnsealing(
                                        step.event().blockTime(), step.day().toString(), step.area(), ""))));
    }

    Optional<RecallInForce> recall(
            IssuedItem item, Optional<Product> product, String lotLabel, List<CertifiedRecall> flags) {
        if (flags.isEmpty()) {
            return Optional.empty();
        }
        CertifiedRecall flag = flags.get(flags.size() - 1);
        Optional<RecallNotice> notice =
                chainReferencedDocumentRepository.document(flag.doc()).map(RecallNotice::of);
        return Optional.of(new RecallInForce(
                flag.target().scope(),
                subject(flag.target(), item, product, lotLabel),
                notice.map(RecallNotice::reason).orElse(flag.reason()),
                notice.map(RecallNotice::remedy).orElse(""),
                notice.map(RecallNotice::translations).orElse(Map.of())));
    }

    private static String subject(
            CertifiedRecall.Target target, IssuedItem item, Optional<Product> product, String lotLabel) {
        return switch (target.scope()) {
            case "product" -> product.map(Product::name).orElse("");
            case "lot" -> lotLabel;
            case "unit" -> "";
            default -> item.ref().value();
        };
    }
}
