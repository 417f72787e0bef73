package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.serial.store.LinkedCodeRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;

/** A code that is printed on another item's box or bottle has no item of its own, so it is not released with the rest of its batch. */
@ApplicationScoped
class LinkedCodeRule implements MovementRule {
    private final Databases databases;
    private final LinkedCodeRepository linkedCodeRepository;

    @Inject
    LinkedCodeRule(Databases databases, LinkedCodeRepository linkedCodeRepository) {
        this.databases = databases;
        this.linkedCodeRepository = linkedCodeRepository;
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
                .flatMap(brand -> linked(brand.getKey(), SelectionBrandShare.looseItemsOf(brand.getValue())).stream())
                .toList();
    }

    private List<MovementRefusal> linked(OrganisationId brand, ItemSet released) {
        return databases.readOnly(
                brand,
                () -> released.refs().stream()
                        .flatMap(ref -> linkedCodeRepository.among(ref, released.indices(ref)).stream()
                                .limit(1)
                                .map(code -> new MovementRefusal(ref + "/" + code.itemIndex(), "line.linked-code")))
                        .toList());
    }
}
