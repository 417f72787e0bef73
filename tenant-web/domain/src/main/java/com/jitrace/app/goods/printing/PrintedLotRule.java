package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Items are not released with another lot than the one on their labels, because a recall of the printed lot would miss them. */
@ApplicationScoped
class PrintedLotRule implements MovementRule {

    private final Databases databases;
    private final PrintedLotFinder printedLotFinder;

    @Inject
    PrintedLotRule(Databases databases, PrintedLotFinder printedLotFinder) {
        this.databases = databases;
        this.printedLotFinder = printedLotFinder;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure == Movement.Procedure.PLAIN && act == AuthorisableAct.RELEASE;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        String lot = movement.input().lot();
        if (lot.isEmpty()) {
            return List.of();
        }
        return movement.shares().stream()
                .flatMap(share -> databases
                        .readOnly(
                                share.party().tenant(),
                                () -> printedLotFinder.contradicting(ItemSet.ofItems(share.items()), lot))
                        .stream())
                .map(obstacle -> obstacle.refusal().withArguments(lot))
                .toList();
    }
}
