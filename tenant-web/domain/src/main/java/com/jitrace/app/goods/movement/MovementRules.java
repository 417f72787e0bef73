package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;

/** The one list of the rules for movements. */
@ApplicationScoped
public class MovementRules {

    private final List<MovementRule> rules;

    @Inject
    MovementRules(@Any Instance<MovementRule> found) {
        // by name, so that the order of refusals does not depend on the container
        this.rules = found.stream()
                .sorted(Comparator.comparing(rule -> rule.getClass().getSimpleName()))
                .toList();
    }

    /** The first refusals of the first stage that has any; empty when the movement can be recorded. */
    public List<MovementRefusal> firstRefusals(OrganisationId self, Movement movement) {
        return judge(self, movement).refusals();
    }

    /** The same, and what packs add. */
    public MovementRuleResult judge(OrganisationId self, Movement movement) {
        MovementRuleResult ruling = MovementRuleResult.of(List.of());
        for (MovementRule.Stage stage : MovementRule.Stage.values()) {
            for (MovementRule rule : of(stage, movement.procedure(), movement.act())) {
                ruling = ruling.and(rule.judge(self, movement));
            }
            if (!ruling.refusals().isEmpty()) {
                return MovementRuleResult.of(ruling.refusals().stream()
                        .limit(MovementRuleResult.REFUSALS_MAX)
                        .toList());
            }
        }
        return ruling;
    }

    List<MovementRule> of(MovementRule.Stage stage, Movement.Procedure procedure, AuthorisableAct act) {
        return rules.stream()
                .filter(rule -> rule.stage() == stage && rule.appliesTo(procedure, act))
                .toList();
    }
}
