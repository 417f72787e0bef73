package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.Act;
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
    public boolean appliesTo(Movement.Procedure procedure, Act act) {
        return procedure == Movement.Procedure.PLAIN && act == Act.RELEASE;
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        return movement.shares().stream()
                .collect(Collectors.groupingBy(share -> share.party().tenant()))
                .entrySet()
                .stream()
                .flatMap(brand -> wasted(brand.getKey(), BrandShare.looseItemsOf(brand.getValue())).stream())
                .toList();
    }

    private List<Refusal> wasted(OrganisationId brand, Pieces released) {

        return databases.readOnly(brand, () -> printOrderQueries.unacceptedWaste(released.refs())).stream()
                .flatMap(wasted -> wasted.and(released).stretches().stream().limit(1))
                .map(first -> new Refusal(first.ref() + "/" + first.span().first(), "print.wasted-not-released"))
                .toList();
    }
}
