package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.extension.BrandOwnRulePack;
import com.jitrace.app.extension.EnabledPack;
import com.jitrace.app.goods.context.PackContextHistoryEditor;
import com.jitrace.app.goods.context.PackContextPurpose;
import com.jitrace.app.goods.context.PackItemContextFactory;
import com.jitrace.app.goods.context.SimilarItemGroup;
import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementDetailsInput;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.spi.Circumstances;
import com.jitrace.spi.ProcessStep;
import com.jitrace.spi.packfile.Fact;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the goods of a planned movement as their brand's packs see them. */
@ApplicationScoped
class PlannedGoodsReader {
    record Found(PartyId brandParty, List<SimilarItemGroup> groups) {
        static final Found NONE = new Found(PartyId.NONE, List.of());
    }

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final SelectionResolver resolver;
    private final PackItemContextFactory packItemContextFactory;
    private final PendingStepReader pending;
    private final Clock clock;

    @Inject
    PlannedGoodsReader(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            SelectionResolver resolver,
            PackItemContextFactory packItemContextFactory,
            PendingStepReader pending,
            Clock clock) {
        this.pending = pending;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.resolver = resolver;
        this.packItemContextFactory = packItemContextFactory;
        this.clock = clock;
    }

    /** Items of one batch, and the lot that this step or an earlier one of its list gives them, or "". */
    private record BatchAndLot(BatchRef ref, String lot) {}

    /**
     * @param own the brand's own rules, if they are asked too
     * @param retaining the packs that are asked about the items with their steps in any case
     */
    Found of(
            OrganisationId self,
            Movement movement,
            SelectionBrandShare share,
            Optional<BrandOwnRulePack> own,
            List<EnabledPack> retaining) {
        OrganisationId brand = share.party().tenant();
        PartyId brandParty = organisationDirectory.brandParty(brand);
        MovementDetailsInput input = movement.input();
        Map<BatchAndLot, List<BatchItems>> items =
                input.earlier().of(SelectionBrandShare.itemsOf(resolver.opened(self, share))).stream()
                        .collect(Collectors.groupingBy(
                                part -> new BatchAndLot(
                                        part.ref(),
                                        part.value()
                                                .release()
                                                .flatMap(MovementAction.Release::lot)
                                                .orElse(input.lot())),
                                LinkedHashMap::new,
                                Collectors.mapping(ItemValueMap.Part::items, Collectors.toList())));
        PlannedStepPackContexts planned =
                new PlannedStepPackContexts(input, share.party().id(), brandParty);
        ItemValueMap<List<ProcessStep>> notFinal = own.filter(rules -> rules.uses(Fact.Scope.LAST))
                .map(rules -> pending.of(self, share, rules, clock.instant()))
                .orElseGet(() -> new ItemValueMap<>(List.of()));
        List<SimilarItemGroup> stored = new ArrayList<>();
        items.forEach((key, some) -> {
            PackContextPurpose query = new PackContextPurpose(
                    PackContextPurpose.Purpose.RULES,
                    brandParty,
                    "",
                    clock.instant(),
                    movement.where().map(PlaceInput::region).orElse(""),
                    key.lot());
            List<IndexSpan> spans =
                    ItemStateRun.spansOf(ItemListJoiner.joined(some.stream()).getFirst());
            stored.addAll(databases.readOnly(
                    brand, () -> packItemContextFactory.of(query.withOwn(own), key.ref(), spans, retaining)));
        });
        Set<String> markets = movement.addressee().isEmpty() || stored.isEmpty()
                ? Set.of()
                : databases.readOnly(
                        brand, () -> packItemContextFactory.markets(movement.addressee(), clock.instant()));
        return new Found(
                brandParty,
                stored.stream()
                        .flatMap(group -> asked(group, notFinal, checkpoint(movement), markets))
                        .flatMap(group -> planned.of(group).stream())
                        .toList());
    }

    private static Circumstances.Checkpoint checkpoint(Movement movement) {
        if (movement.procedure() == Movement.Procedure.GATE && movement.act() == AuthorisableAct.RECEIVE) {
            return Circumstances.Checkpoint.GATE;
        }
        return movement.procedure() == Movement.Procedure.ASSEMBLY && movement.act() == AuthorisableAct.RELEASE
                ? Circumstances.Checkpoint.FINAL_CHECK
                : Circumstances.Checkpoint.NONE;
    }

    /** Divides a group where its pending steps differ. Installed packs are promised final steps only. */
    private static Stream<SimilarItemGroup> asked(
            SimilarItemGroup group,
            ItemValueMap<List<ProcessStep>> notFinal,
            Circumstances.Checkpoint checkpoint,
            Set<String> markets) {
        ItemStateRun run = group.run();
        return notFinal
                .of(List.of(new BatchItems(group.ref().value(), IndexRanges.of(run.first(), run.last()))))
                .stream()
                .map(part -> new SimilarItemGroup(
                        group.ref(),
                        new ItemStateRun(part.first(), part.last(), run.state()),
                        group.packs().stream()
                                .map(item -> item.askedAt(checkpoint, markets))
                                .map(item -> item.pack().isOwn()
                                        ? item.withContext(
                                                PackContextHistoryEditor.followedBy(item.context(), part.value()))
                                        : item)
                                .toList()));
    }
}
