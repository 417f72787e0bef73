package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.expected.PendingGoodsStateReader;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.projection.ProjectionWaiter;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.GoodsEventStatement;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.UnpackStatement;
import com.jitrace.spi.BusinessStep;
import com.jitrace.spi.ProcessStep;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the organisation's steps that are not final yet, so that a brand's own rules know of a test that failed a moment ago. */
@ApplicationScoped
class PendingStepReader {
    private final Databases databases;
    private final Outbox outbox;
    private final PendingGoodsStateReader pendingGoodsStateReader;
    private final ProjectionWaiter projectionWaiter;
    private final CommitmentOpeningRepository commitmentOpeningRepository;

    @Inject
    PendingStepReader(
            Databases databases,
            Outbox outbox,
            PendingGoodsStateReader pendingGoodsStateReader,
            ProjectionWaiter projectionWaiter,
            CommitmentOpeningRepository commitmentOpeningRepository) {
        this.databases = databases;
        this.outbox = outbox;
        this.pendingGoodsStateReader = pendingGoodsStateReader;
        this.projectionWaiter = projectionWaiter;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
    }

    /** The steps of each item, oldest first. Read the final steps afterwards: one that becomes final meanwhile then counts twice, which does no harm. */
    ItemValueMap<List<ProcessStep>> of(
            OrganisationId self, SelectionBrandShare share, BrandOwnRulePack rules, Instant now) {
        ItemValueMap<List<ProcessStep>> steps = new ItemValueMap<>(List.of());
        ProcessStep.Party author = new ProcessStep.Party(share.party().id().value(), "", share.own());
        databases.readOnly(self, () -> {
            List<GoodsEventStatement> events =
                    outbox.openOf(new PartyId(author.id()), rules.looksBackAt(AuthorisableAct.SELL.written())).stream()
                            .filter(GoodsEventStatement.class::isInstance)
                            .map(GoodsEventStatement.class::cast)
                            .toList();
            List<GoodsEventStatement> relevant = events.stream()
                    .filter(event -> event instanceof ObserveStatement
                            || event instanceof AssemblyStatement
                            || rules.looksBackAt(event.type()))
                    .toList();
            Map<String, StepPackValuesDocument> documents = new HashMap<>();
            commitmentOpeningRepository
                    .findAll(relevant.stream()
                            .flatMap(event -> event.details().doc().stream())
                            .distinct()
                            .toList())
                    .forEach(opening -> StepPackValuesDocument.of(opening)
                            .ifPresent(document -> documents.put(opening.commitment(), document)));
            for (GoodsEventStatement event : relevant) {
                StepPackValuesDocument document = event.details()
                        .doc()
                        .map(documents::get)
                        .orElse(new StepPackValuesDocument(event.type(), Map.of()));
                names(event, document, rules, events).forEach((name, items) -> {
                    ProcessStep step = new ProcessStep(
                            name,
                            document.madeAt(event.details().at().orElse(now.toEpochMilli())),
                            event.details().place().map(EventPlace::region).orElse(""),
                            "",
                            author,
                            Optional.empty(),
                            rules.description().stepValues(document));
                    steps.change(
                            items,
                            earlier -> Stream.concat(earlier.stream(), Stream.of(step))
                                    .toList());
                });
            }
            return steps;
        });
        if (!share.own()) {
            // a step can be final in the partner's database before the brand's has it
            projectionWaiter.await(share.party().tenant());
        }
        return steps;
    }

    /** The items of an entry by the name of their step. */
    private Map<String, List<BatchItems>> names(
            GoodsEventStatement event,
            StepPackValuesDocument document,
            BrandOwnRulePack rules,
            List<GoodsEventStatement> pending) {
        if (event instanceof AssemblyStatement building) {
            ItemReference item = building.item();
            return Map.of(
                    event.type(),
                    List.of(new BatchItems(item.batch(), IndexRanges.of(item.index(), item.index()))),
                    event.act() == AuthorisableAct.ASSEMBLE ? "build-in" : "take-out",
                    building.parts().items());
        }
        if (event instanceof PackingStatement packing) {
            return Map.of(event.type(), items(packing.contents(), pending));
        } else if (event instanceof MovementStatement movement) {
            PackingStatement.Contents goods = switch (movement.goods()) {
                case EventGoods.Loose loose -> new PackingStatement.Contents(loose.items(), List.of());
                case EventGoods.OfUnit unit -> new PackingStatement.Contents(List.of(), List.of(unit.unit()));
            };
            return Map.of(
                    rules.description()
                            .businessStep(document.step())
                            .map(BusinessStep::id)
                            .orElse(event.type()),
                    items(goods, pending));
        }
        return Map.of();
    }

    /** What a pending step takes out of a unit was in it at the steps before. */
    private List<BatchItems> items(PackingStatement.Contents goods, List<GoodsEventStatement> pending) {
        if (goods.units().isEmpty()) {
            return goods.items();
        }
        Set<String> units = new HashSet<>(goods.units());
        List<BatchItems> items = new ArrayList<>(goods.items());
        for (GoodsEventStatement event : pending) {
            if (event instanceof UnpackStatement unpack && units.contains(unpack.unit())) {
                units.addAll(unpack.contents().units());
                items.addAll(unpack.contents().items());
            }
        }
        PendingGoodsState now =
                pendingGoodsStateReader.read(new PendingGoodsStateReader.Wanted(List.of(), units, false));
        units.forEach(unit -> items.addAll(now.contents(unit)));
        return ItemListJoiner.joined(items.stream());
    }
}
