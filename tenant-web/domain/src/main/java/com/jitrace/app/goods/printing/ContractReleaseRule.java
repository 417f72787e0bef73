package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.movement.StaleRefusalChecker;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/**
 * A contract manufacturer releases only labels that it has: those that it scans, and by numbers those of its print orders. Only the brand's record
 * knows whether they are still unused.
 */
@ApplicationScoped
class ContractReleaseRule implements MovementRule {

    private final StaleRefusalChecker staleRefusalChecker;
    private final CodeStateSorter codeStateSorter;
    private final PrintOrderQueries printOrderQueries;

    @Inject
    ContractReleaseRule(
            StaleRefusalChecker staleRefusalChecker,
            CodeStateSorter codeStateSorter,
            PrintOrderQueries printOrderQueries) {
        this.staleRefusalChecker = staleRefusalChecker;
        this.codeStateSorter = codeStateSorter;
        this.printOrderQueries = printOrderQueries;
    }

    @Override
    public Stage stage() {
        return Stage.CUSTODY;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure == Movement.Procedure.PLAIN && act == AuthorisableAct.RELEASE;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return MovementObstacle.refusals(movement.shares().stream()
                .filter(share -> !share.own())
                .flatMap(share ->
                        staleRefusalChecker
                                .confirmed(
                                        share.party().tenant(),
                                        () -> blocked(share, movement.input().scanned()))
                                .stream())
                .toList());
    }

    private List<MovementObstacle> blocked(SelectionBrandShare share, ItemSet scanned) {
        ItemSet named = ItemSet.ofItems(share.items());
        ItemSet unseen = printOrderQueries
                .downloadedItems(named.refs(), share.party().id())
                .stream()
                .reduce(named.without(scanned), ItemSet::without);
        ItemSet seen = named.without(unseen);
        ItemSet used = seen.without(having(seen, ItemState.ISSUED));
        ItemSet cancelled = having(used, ItemState.CANCELLED);
        return Stream.of(
                        blocked(unseen, MovementRefusalReason.NOT_PRINTED_HERE),
                        blocked(cancelled, MovementRefusalReason.CANCELLED),
                        blocked(used.without(cancelled), MovementRefusalReason.RELEASED))
                .flatMap(List::stream)
                .toList();
    }

    private ItemSet having(ItemSet items, String status) {
        return ItemSet.of(items.items().stream()
                        .flatMap(batch -> {
                            List<IndexSpan> spans = ItemStateRun.spansOf(batch);
                            return codeStateSorter
                                    .having(
                                            new BatchRef(batch.batch()),
                                            new IndexSpan(
                                                    spans.getFirst().first(),
                                                    spans.getLast().last()),
                                            status)
                                    .stretches()
                                    .stream();
                        })
                        .toList())
                .and(items);
    }

    private static List<MovementObstacle> blocked(ItemSet items, MovementRefusalReason why) {
        return items.stretches().stream()
                .map(some -> MovementObstacle.of(why, ItemRangeOrUnit.items(some.ref(), some.first(), some.last()), ""))
                .toList();
    }
}
