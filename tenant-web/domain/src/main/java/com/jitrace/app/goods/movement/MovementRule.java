package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.List;
import java.util.Set;

/**
 * A reason to refuse movements. Each bean of this type is asked before one is recorded, whatever its procedure. Of the signed-in user it may consider
 * only organisation and roles, because simultaneous sales of several users are judged together.
 */
public interface MovementRule {
    /** The rules of a stage are asked only when no earlier stage has refused. */
    enum Stage {
        /** Whether the goods may take this way at all. */
        ROUTE,
        AUTHORISATION,
        /** Whether the organisation has the goods, in a state that allows the act. */
        CUSTODY,
        /** Everything else. These rules may tell about the goods, because the organisation has them. */
        CONDITION,
        /** The rules of industry packs. */
        PACKS
    }

    default Stage stage() {
        return Stage.CONDITION;
    }

    /** Whether the rule is asked about such movements. */
    default boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return true;
    }

    /** Whether simultaneous sales of these brands' goods are shown to it one by one. Packs are promised that, and it costs queries for each. */
    default boolean seesEachRequestAlone(Set<OrganisationId> brands) {
        return stage() == Stage.PACKS;
    }

    /** Why the organisation cannot record the movement; empty if it can. Called outside any transaction, also for dry runs, so it changes nothing. */
    List<MovementRefusal> refusals(OrganisationId self, Movement movement);

    /** The same for a rule that has more to say than refusals. */
    default MovementRuleResult judge(OrganisationId self, Movement movement) {
        return MovementRuleResult.of(refusals(self, movement));
    }
}
