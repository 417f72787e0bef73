package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** A brand's own goods need no authorisation, so its people who only work for other brands may not move them. */
@ApplicationScoped
class OwnGoodsRule implements MovementRule {

    private final CurrentUser user;

    @Inject
    OwnGoodsRule(CurrentUser user) {
        this.user = user;
    }

    @Override
    public Stage stage() {
        return Stage.AUTHORISATION;
    }

    /** Those roles cannot work at a gate. */
    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure != Movement.Procedure.GATE;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        boolean refused = movement.shares().stream().anyMatch(SelectionBrandShare::own)
                && user.who()
                        .filter(who -> who.organisation().equals(self)
                                && Stream.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK)
                                        .noneMatch(who::has))
                        .isPresent();
        return refused ? List.of(new MovementRefusal("", "capture.needs-brand-role")) : List.of();
    }
}
