package com.jitrace.app.goods.context;

import com.jitrace.app.extension.BrandPackSettings;
import com.jitrace.app.extension.EnabledPackCache;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.JourneyGrouper;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the goods that wait for a pack which is no longer installed, in their brand's open database: those with one of its steps and, while it is
 * switched on, those of a product with one of its fields. A brand that misses no pack costs no query.
 */
@ApplicationScoped
public class MissingPackFinder {

    /** Items of a batch that this pack would have to check. */
    public record Waiting(String pack, IndexSpan items) {}

    private final EnabledPackCache enabledPackCache;
    private final PackContextCache packContextCache;
    private final JourneyGrouper journeyGrouper;
    private final CommitmentOpeningRepository commitmentOpeningRepository;
    private final ItemEventRepository itemEventRepository;

    @Inject
    MissingPackFinder(
            EnabledPackCache enabledPackCache,
            PackContextCache packContextCache,
            JourneyGrouper journeyGrouper,
            CommitmentOpeningRepository commitmentOpeningRepository,
            ItemEventRepository itemEventRepository) {
        this.itemEventRepository = itemEventRepository;
        this.enabledPackCache = enabledPackCache;
        this.packContextCache = packContextCache;
        this.journeyGrouper = journeyGrouper;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    /** @param spans ascending and disjoint */
    public List<Waiting> among(BatchRef ref, List<IndexSpan> spans) {
        List<Waiting> found = new ArrayList<>();
        for (BrandPackSettings missing : enabledPackCache.of().missing()) {
            String prefix = missing.pack() + ".";
            boolean ofProduct = missing.enabled()
                    && packContextCache.product(ref).stream()
                            .flatMap(product -> product.sheet().attributes().keySet().stream())
                            .anyMatch(name -> name.startsWith(prefix));
            (ofProduct ? spans : withSteps(prefix, ref, spans))
                    .forEach(items -> found.add(new Waiting(missing.pack(), items)));
        }
        return found;
    }

    private List<IndexSpan> withSteps(String prefix, BatchRef ref, List<IndexSpan> spans) {
        if (!itemEventRepository.hasBusinessSteps(ref)) {
            return List.of();
        }
        Map<String, Boolean> isOfPack = new HashMap<>();
        return journeyGrouper.of(ref, spans, Set.of()).stream()
                .filter(journey -> journey.events().stream()
                        .filter(ItemJourneyStep::isBusinessStep)
                        .anyMatch(event -> isOfPack.computeIfAbsent(event.doc(), doc -> namesStep(doc, prefix))))
                .map(journey -> journey.run().span())
                .toList();
    }

    private boolean namesStep(String commitment, String prefix) {
        return commitmentOpeningRepository.findAll(List.of(commitment)).stream()
                .flatMap(opening -> StepPackValuesDocument.of(opening).stream())
                .anyMatch(document -> document.step().startsWith(prefix));
    }
}
