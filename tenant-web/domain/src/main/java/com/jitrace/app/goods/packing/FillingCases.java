package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRules;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.account.SignedIn;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Packs neighbouring items into new cases, and these onto a new pallet, as one decision. A decision for each case would make every check read all
 * the uncertified ones before it.
 */
@ApplicationScoped
public class FillingCases {
    private final SelectionResolver resolver;
    private final MovementRules rules;
    private final CaseEntries entries;

    @Inject
    FillingCases(SelectionResolver resolver, MovementRules rules, CaseEntries entries) {
        this.resolver = resolver;
        this.rules = rules;
        this.entries = entries;
    }

    /** Packs all cases or none. */
    public PackingIntoCases.Outcome fill(SignedIn who, PackingIntoCases.Line line, Optional<PlaceInput> where) {
        ResolvedSelection items = resolver.resolve(who.organisation(), line.items());
        List<Refusal> refusals = items.refusals().isEmpty()
                ? rules.refusals(who.organisation(), Movement.ofEachItem(CaseEntries.PACK, where, items.shares()))
                : items.refusals();
        if (!refusals.isEmpty()) {
            return new PackingIntoCases.Stopped(refusals);
        }
        return entries.write(who, line, items.shares().getFirst(), where);
    }
}
