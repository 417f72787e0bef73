package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.sync.projection.AwaitingProjection;
import java.util.stream.Stream;
import com.jitrace.app.sync.document.StepDocument;
import org.hibernate.Session;
import com.jitrace.chain.entry.Ranges;
import com.jitrace.spi.ProcessStep;
import com.jitrace.app.extension.OwnRules;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.Optional;
import java.util.Map;
import java.util.List;
import com.jitrace.chain.entry.ItemName;
import com.jitrace.app.goods.expected.ItemMap;
import java.time.Instant;
import jakarta.inject.Inject;
import java.util.HashMap;
import com.jitrace.app.goods.expected.ExpectedGoodsReader;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.Event;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.Place;
import com.jitrace.chain.entry.Observe;
import com.jitrace.chain.entry.Building;
import com.jitrace.app.sync.document.Opening;

/** Finds the organisation's steps that are not final yet, so that a brand's own rules know of a test that failed a moment ago. */
@ApplicationScoped
class PendingStepQueries {
    private static final List<String> SUBJECTS = Stream.of(Act.OBSERVE, Act.ASSEMBLE, Act.DISASSEMBLE).map(Act::written).toList();

    private final Databases databases;
    private final Outbox outbox;
    private final ExpectedGoodsReader expected;
    private final AwaitingProjection projection;

    @Inject
    PendingStepQueries(Databases databases, Outbox outbox, ExpectedGoodsReader expected, AwaitingProjection projection) {
        this.databases = databases;
        this.outbox = outbox;
        this.expected = expected;
        this.projection = projection;
    }

    /** The steps of each item, oldest first. Read the final steps afterwards: one that becomes final meanwhile then counts twice, which does no harm. */
    ItemMap<List<ProcessStep>> of(OrganisationId self, BrandShare share, OwnRules rules, Instant now) {
        ItemMap<List<ProcessStep>> steps = new ItemMap<>(List.of());
        ProcessStep.Party author = new ProcessStep.Party(share.party().id(), "", share.own());
        databases.read(self, session -> {
            List<Event> events = outbox.openWith(session, author.id(), SUBJECTS).stream()
                    .filter(statement -> statement instanceof Observe || statement instanceof Building)
                    .map(Event.class::cast)
                    .toList();
            Map<String, StepDocument> documents = new HashMap<>();
            Opening.read(session, events.stream().flatMap(event -> event.details().doc().stream()).distinct().toList())
                    .forEach(opening -> StepDocument.of(opening).ifPresent(document -> documents.put(opening.commitment(), document)));
            for (Event event : events) {
                StepDocument document = event.details().doc().map(documents::get).orElse(new StepDocument(event.type(), Map.of()));
                names(session, event, document, rules).forEach((name, items) -> {
                    ProcessStep step = new ProcessStep(
                            name,
                            event.details().at().map(Instant::ofEpochMilli).orElse(now),
                            event.details().place().map(Place::region).orElse(""),
                            "",
                            author,
                            Optional.empty(),
                            rules.description().stepValues(document));
                    steps.change(items, earlier -> Stream.concat(earlier.stream(), Stream.of(step)).toList());
                });
            }
            return steps;
        });
        if (!share.own()) {
            // a step can be final in the partner's database before the brand's has it
            projection.await(share.party().tenant());
        }
        return steps;
    }

    /** The items of an entry by the name of their step. */
    private Map<String, List<BatchItems>> names(Session session, Event event, StepDocument document, OwnRules rules) {
        if (event instanceof Building building) {
            ItemName item = building.item();
            return Map.of(
                    event.type(), List.of(new BatchItems(item.batch(), Ranges.of(item.index(), item.index()))),
                    event.act() == Act.ASSEMBLE ? "build-in" : "take-out", building.parts().items());
        }
        return rules.description()
                .businessStep(document.step())
                .map(step -> Map.of(step.id(), items(session, ((Observe) event).goods())))
                .orElse(Map.of());
    }

    private List<BatchItems> items(Session session, Goods goods) {
        return switch (goods) {
            case Goods.Loose loose -> loose.items();
            case Goods.OfUnit unit ->
                expected.read(session, new ExpectedGoodsReader.Wanted(List.of(), List.of(unit.unit()), false)).contents(unit.unit());
        };
    }
}
