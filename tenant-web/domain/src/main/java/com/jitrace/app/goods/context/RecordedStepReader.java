package com.jitrace.app.goods.context;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.sync.document.StepValueCommitments;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.JourneyGrouper;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.spi.StepHistory;
import com.jitrace.spi.packfile.StepDefinition;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the certified steps of one item with their values, in the caller's transaction on its brand's database. */
@Dependent
public class RecordedStepReader {
    private static final String OWN = BrandOwnRulePack.PACK + ".";

    /** @param values empty for a step without own values */
    public record RecordedStep(ItemJourneyStep event, Optional<StepValueCommitments> values) {}

    /** The steps of one item. The openings are keyed by their commitments. */
    public record RecordedSteps(JourneyGrouper.SharedJourney journey, Map<String, CommitmentOpening> openings) {
        /** The id of the item's lot, or "". */
        public String lot() {
            return journey.run().state().lot();
        }

        /** What rules call {@code last}: the step of this kind that was made last, unless one that ends it has followed. */
        public Optional<RecordedStep> last(StepDefinition step) {
            return new StepHistory<>(journey.events(), this::name, this::madeAt)
                    .last(step.id(), step.endedBy())
                    .map(event -> new RecordedStep(event, opening(event).flatMap(StepValueCommitments::of)));
        }

        private Instant madeAt(ItemJourneyStep event) {
            return opening(event)
                    .flatMap(StepPackValuesDocument::of)
                    .map(document -> document.madeAt(event.happenedAt()))
                    .orElse(Instant.ofEpochMilli(event.happenedAt()));
        }

        private String name(ItemJourneyStep event) {
            return opening(event)
                    .flatMap(StepPackValuesDocument::of)
                    .map(StepPackValuesDocument::step)
                    .filter(id -> id.startsWith(OWN))
                    .map(id -> id.substring(OWN.length()))
                    .orElse(PackHistoryBuilder.name(event));
        }

        private Optional<CommitmentOpening> opening(ItemJourneyStep event) {
            return Optional.ofNullable(openings.get(event.doc()));
        }
    }

    private final CommitmentOpeningRepository commitmentOpeningRepository;
    private final JourneyGrouper journeyGrouper;

    @Inject
    RecordedStepReader(CommitmentOpeningRepository commitmentOpeningRepository, JourneyGrouper journeyGrouper) {
        this.commitmentOpeningRepository = commitmentOpeningRepository;
        this.journeyGrouper = journeyGrouper;
    }

    public RecordedSteps read(BatchRef ref, int index) {
        JourneyGrouper.SharedJourney journey = journeyGrouper
                .of(ref, List.of(new IndexSpan(index, index)), Set.of())
                .getFirst();
        List<String> commitments = journey.events().stream()
                .map(ItemJourneyStep::doc)
                .filter(doc -> !doc.isEmpty())
                .toList();
        return new RecordedSteps(
                journey,
                commitmentOpeningRepository.findAll(commitments).stream()
                        .collect(Collectors.toMap(CommitmentOpening::commitment, opening -> opening)));
    }
}
