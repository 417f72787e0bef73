package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.outcome.RefusedRecords;
import com.jitrace.app.web.console.layout.HomePage;
import com.jitrace.app.web.console.layout.Submissions;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** Explains in lists why the chain refused a record. */
@Named
@RequestScoped
public class Refusals {
    private final RefusedRecords refused;
    private final MovementOutcome outcome;
    private final HomePage home;

    @Inject
    Refusals(RefusedRecords refused, MovementOutcome outcome, HomePage home) {
        this.refused = refused;
        this.outcome = outcome;
        this.home = home;
    }

    /** The validators' finding about the goods, or else what to do. */
    public String of(Submissions.Row row) {
        return row.state().equals("refused") && home.isMovingGoods()
                ? refused.find(row.id()).map(outcome::sentence).orElse(row.advice())
                : row.advice();
    }
}
