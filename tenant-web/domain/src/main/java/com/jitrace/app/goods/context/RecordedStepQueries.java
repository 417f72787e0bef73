package com.jitrace.app.goods.context;

import com.jitrace.app.extension.OwnRules;
import com.jitrace.app.sync.document.Opening;
import com.jitrace.app.sync.document.OpeningRepository;
import com.jitrace.app.sync.document.SealedStep;
import com.jitrace.app.sync.document.StepDocument;
import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.readmodel.SharedJourneys;
import com.jitrace.spi.packfile.StepDefinition;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The certified steps of one item with their values, in a session of its brand's database. */
public final class RecordedStepQueries {
    private static final String OWN = OwnRules.PACK + ".";

    /** @param values empty for a step without own values */
    public record RecordedStep(ItemEvent event, Optional<SealedStep> values) {}

    private final SharedJourneys.SharedJourney journey;
    private final Map<String, Opening> openings;

    public RecordedStepQueries(
            OpeningRepository openingRepository, SharedJourneys sharedJourneys, String ref, int index) {
        this.journey = sharedJourneys
                .of(ref, List.of(new Run.Span(index, index)), Set.of())
                .getFirst();
        this.openings =
                openingRepository
                        .findAll(journey.events().stream()
                                .map(ItemEvent::doc)
                                .filter(doc -> !doc.isEmpty())
                                .toList())
                        .stream()
                        .collect(Collectors.toMap(Opening::commitment, opening -> opening));
    }

    /** The id of the item's lot, or "". */
    public String lot() {
        return journey.run().state().lot();
    }

    /** What rules call {@code last}: the newest step of this kind, unless one that ends it has followed. */
    public Optional<RecordedStep> last(StepDefinition step) {
        for (ItemEvent event : journey.events().reversed()) {
            Optional<Opening> opening = Optional.ofNullable(openings.get(event.doc()));
            String name = opening.flatMap(StepDocument::of)
                    .map(StepDocument::step)
                    .filter(id -> id.startsWith(OWN))
                    .map(id -> id.substring(OWN.length()))
                    .orElse(PastSteps.name(event));
            if (name.equals(step.id())) {
                return Optional.of(new RecordedStep(event, opening.flatMap(SealedStep::of)));
            } else if (step.endedBy().contains(name)) {
                break;
            }
        }
        return Optional.empty();
    }

    /** Holds what each {@link RecordedStepQueries} needs, so that its callers do not. */
    @Dependent
    public static class Factory {
        private final OpeningRepository openingRepository;
        private final SharedJourneys sharedJourneys;

        @Inject
        Factory(OpeningRepository openingRepository, SharedJourneys sharedJourneys) {
            this.openingRepository = openingRepository;
            this.sharedJourneys = sharedJourneys;
        }

        public RecordedStepQueries create(String ref, int index) {
            return new RecordedStepQueries(openingRepository, sharedJourneys, ref, index);
        }
    }
}
