package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.code.CodeLookup;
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
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemRunBuffer;
import com.jitrace.app.sync.readmodel.ItemRunTable;
import com.jitrace.app.sync.readmodel.ItemRunTableRepository;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Item numbers are public, and the chain takes a return from any authorised partner. So a partner must send the codes of items that it does not
 * hold, was not sent and did not sell. Pending steps do not count, because the chain may refuse them. A serial that can be guessed shows no
 * more than an item number.
 */
@ApplicationScoped
class PossessionRule implements MovementRule {
    private final StaleRefusalChecker staleRefusalChecker;
    private final CodeLookup codeLookup;
    private final ItemRunTableRepository itemRunTableRepository;

    @Inject
    PossessionRule(
            StaleRefusalChecker staleRefusalChecker,
            CodeLookup codeLookup,
            ItemRunTableRepository itemRunTableRepository) {
        this.codeLookup = codeLookup;
        this.staleRefusalChecker = staleRefusalChecker;
        this.itemRunTableRepository = itemRunTableRepository;
    }

    @Override
    public Stage stage() {
        return Stage.CUSTODY;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return act == AuthorisableAct.RETURN;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        List<MovementObstacle> blocked = new ArrayList<>();
        for (SelectionBrandShare share : movement.shares()) {
            if (share.own()) {
                continue;
            }
            ItemSet named = ItemSet.ofItems(share.items());
            Set<BatchRef> guessable =
                    named.refs().stream().filter(codeLookup::isGuessable).collect(Collectors.toSet());
            ItemSet byNumbers = named.without(movement.input().scanned())
                    .or(ItemSet.of(named.stretches().stream()
                            .filter(some -> guessable.contains(some.ref()))
                            .toList()));
            if (!byNumbers.isEmpty()) {
                blocked.addAll(staleRefusalChecker.confirmed(
                        self, () -> ofOthers(share.party().id(), byNumbers, guessable)));
            }
        }
        return MovementObstacle.refusals(blocked);
    }

    /** The custodian of a sold item is its seller. */
    private List<MovementObstacle> ofOthers(PartyId party, ItemSet named, Set<BatchRef> guessable) {
        ItemRunBuffer certified = itemRunTableRepository.buffer(ItemRunTable.READ_MODEL);
        certified.preload(named.items());
        ItemSet own = ItemSet.of(named.stretches().stream()
                .flatMap(some -> certified.within(some.ref(), some.span()).stream()
                        .filter(run -> run.state().custodian().equals(party)
                                || run.state().addressee().equals(party))
                        .map(run -> ItemNumberRange.of(some.ref(), run.span())))
                .toList());
        return named.without(own).stretches().stream()
                .map(some -> ItemRangeOrUnit.items(some.ref(), some.first(), some.last()))
                .map(goods -> MovementObstacle.of(
                        guessable.contains(goods.ref())
                                ? MovementRefusalReason.GUESSABLE_SERIAL
                                : MovementRefusalReason.CODES_NEEDED,
                        goods,
                        ""))
                .toList();
    }
}
