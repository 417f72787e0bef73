package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.supply.hold.ItemsWithBlockedPartsFinder;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Nobody sells an item that contains a part which its brand has held or recalled. */
@ApplicationScoped
class BlockedContentsRule implements MovementRule {
    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final QueryCache cache;
    private final ItemsWithBlockedPartsFinder.Factory blockedContentsFactory;
    private final PartQueries partQueries;

    @Inject
    BlockedContentsRule(
            Databases databases,
            ReadModelQueries readModelQueries,
            QueryCache cache,
            ItemsWithBlockedPartsFinder.Factory blockedContentsFactory,
            PartQueries partQueries) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.cache = cache;
        this.blockedContentsFactory = blockedContentsFactory;
        this.partQueries = partQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return act == AuthorisableAct.SELL;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return movement.shares().stream()
                .flatMap(share -> share.items().stream()
                        .flatMap(items -> blocked(share.party().tenant(), items)
                                .mapToObj(index -> MovementObstacle.of(
                                                MovementRefusalReason.BLOCKED_PARTS,
                                                ItemRangeOrUnit.items(items.batch(), index, index),
                                                "")
                                        .refusal())))
                .toList();
    }

    /** The brand's database has every assembly of its goods, and its holds. */
    private IntStream blocked(OrganisationId brand, BatchItems items) {
        String ref = items.batch();
        if (!databases.readOnly(
                brand, () -> cache.get(PartQueries.HAS_CONTENTS, List.of(ref), () -> partQueries.hasContents(ref)))) {
            return IntStream.empty();
        }
        List<IndexRanges.Range> ranges = items.ranges().ranges();
        BitSet blocked = databases.inTransaction(
                brand,
                () -> blockedContentsFactory
                        .create(readModelQueries)
                        .among(
                                ref,
                                new ItemStateRun.Span(
                                        ranges.getFirst().first(),
                                        ranges.getLast().last())));
        return ranges.stream()
                .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()))
                .filter(blocked::get);
    }
}
