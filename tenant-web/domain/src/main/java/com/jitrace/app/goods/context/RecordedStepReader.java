package com.jitrace.app.goods.context;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.sync.document.StepValueCommitments;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.JourneyGrouper;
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

/** The certified steps of one item with their values, in a session of its brand's database. */
public final class RecordedStepReader {
    private static final String OWN = BrandOwnRulePack.PACK + ".";

    /** @param values empty for a step without own values */
    public record RecordedStep(ItemJourneyStep event, Optional<StepValueCommitments> values) {}

    private final JourneyGrouper.SharedJourney journey;
    private final Map<String, CommitmentOpening> openings;

    public RecordedStepReader(
            CommitmentOpeningRepository commitmentOpeningRepository,
            JourneyGrouper journeyGrouper,
            String ref,
            int index) {
        this.journey = journeyGrouper
                .of(ref, List.of(new ItemStateRun.Span(index, index)), Set.of())
                .getFirst();
        this.openings =
                commitmentOpeningRepository
                        .findAll(journey.events().stream()
                                .map(ItemJourneyStep::doc)
                                .filter(doc -> !doc.isEmpty())
                                .toList())
                        .stream()
                        .collect(Collectors.toMap(CommitmentOpening::commitment, opening -> opening));
    }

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

    /** Holds what each {@link RecordedStepReader} needs, so that its callers do not. */
    @Dependent
    public static class Factory {
        private final CommitmentOpeningRepository commitmentOpeningRepository;
        private final JourneyGrouper journeyGrouper;

        @Inject
        Factory(CommitmentOpeningRepository commitmentOpeningRepository, JourneyGrouper journeyGrouper) {
            this.commitmentOpeningRepository = commitmentOpeningRepository;
            this.journeyGrouper = journeyGrouper;
        }

        public RecordedStepReader create(String ref, int index) {
            return new RecordedStepReader(commitmentOpeningRepository, journeyGrouper, ref, index);
        }
    }
}
