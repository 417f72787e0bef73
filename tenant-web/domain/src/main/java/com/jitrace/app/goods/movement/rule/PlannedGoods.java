package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.context.ContextQuery;
import com.jitrace.app.goods.context.ItemContexts;
import com.jitrace.app.goods.context.ItemGroup;
import com.jitrace.app.goods.expected.ItemLists;
import com.jitrace.app.goods.expected.ItemMap;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.StepInput;
import com.jitrace.app.goods.movement.step.Action;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the goods of a planned movement as their brand's packs see them. */
@ApplicationScoped
class PlannedGoods {
    record Found(String brandParty, List<ItemGroup> groups) {
        static final Found NONE = new Found("", List.of());
    }

    private final Databases databases;
    private final Organisations organisations;
    private final SelectionResolver resolver;
    private final ItemContexts contexts;
    private final Clock clock;

    @Inject
    PlannedGoods(
            Databases databases,
            Organisations organisations,
            SelectionResolver resolver,
            ItemContexts contexts,
            Clock clock) {
        this.databases = databases;
        this.organisations = organisations;
        this.resolver = resolver;
        this.contexts = contexts;
        this.clock = clock;
    }

    /** Items of one batch, and the lot that this step or an earlier one of its list gives them, or "". */
    private record BatchAndLot(String ref, String lot) {}

    Found of(OrganisationId self, Movement movement, BrandShare share) {
        OrganisationId brand = share.party().tenant();
        String brandParty = organisations.brandParty(brand);
        StepInput input = movement.input();
        Map<BatchAndLot, List<BatchItems>> items =
                input.earlier().of(BrandShare.itemsOf(resolver.opened(self, share))).stream()
                        .collect(Collectors.groupingBy(
                                part -> new BatchAndLot(
                                        part.ref(),
                                        part.value()
                                                .release()
                                                .flatMap(Action.Release::lot)
                                                .orElse(input.lot())),
                                LinkedHashMap::new,
                                Collectors.mapping(ItemMap.Part::items, Collectors.toList())));
        PlannedContexts planned = new PlannedContexts(input, share.party().id(), brandParty);
        List<ItemGroup> groups = new ArrayList<>();
        items.forEach((key, some) -> {
            ContextQuery query = new ContextQuery(
                    ContextQuery.Purpose.RULES,
                    brandParty,
                    "",
                    clock.instant(),
                    movement.where().map(PlaceInput::region).orElse(""),
                    key.lot());
            List<Run.Span> spans = Run.Span.of(ItemLists.joined(some.stream()).getFirst());
            databases
                    .read(brand, session -> contexts.of(session, query, key.ref(), spans))
                    .forEach(group -> groups.addAll(planned.of(group)));
        });
        return new Found(brandParty, groups);
    }
}
