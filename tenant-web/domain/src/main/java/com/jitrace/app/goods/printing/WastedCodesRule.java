package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;

/** Codes that are reported as wasted are not released while the report waits for the brand. */
@ApplicationScoped
class WastedCodesRule implements MovementRule {
    private final Databases databases;
    private final PrintOrderQueries printOrderQueries;

    @Inject
    WastedCodesRule(Databases databases, PrintOrderQueries printOrderQueries) {
        this.databases = databases;
        this.printOrderQueries = printOrderQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure == Movement.Procedure.PLAIN && act == AuthorisableAct.RELEASE;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return movement.shares().stream()
                .collect(Collectors.groupingBy(share -> share.party().tenant()))
                .entrySet()
                .stream()
                .flatMap(brand -> wasted(brand.getKey(), SelectionBrandShare.looseItemsOf(brand.getValue())).stream())
                .toList();
    }

    private List<MovementRefusal> wasted(OrganisationId brand, ItemSet released) {

        return databases.readOnly(brand, () -> printOrderQueries.unacceptedWaste(released.refs())).stream()
                .flatMap(wasted -> wasted.and(released).stretches().stream().limit(1))
                .map(first -> new MovementRefusal(first.ref() + "/" + first.first(), "print.wasted-not-released"))
                .toList();
    }
}
