package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.outcome.ChainRefusalExplainer;
import com.jitrace.app.web.console.layout.HomePage;
import com.jitrace.app.web.console.layout.SubmissionList;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** Explains in lists why the chain refused a record. */
@Named
@RequestScoped
public class ChainRefusalTexts {
    private final ChainRefusalExplainer chainRefusalExplainer;
    private final MovementResultMessages movementResultMessages;
    private final HomePage home;

    @Inject
    ChainRefusalTexts(
            ChainRefusalExplainer chainRefusalExplainer, MovementResultMessages movementResultMessages, HomePage home) {
        this.chainRefusalExplainer = chainRefusalExplainer;
        this.movementResultMessages = movementResultMessages;
        this.home = home;
    }

    /** The validators' finding about the goods, or else what to do. */
    public String of(SubmissionList.Row row) {
        return row.state().equals("refused") && home.isMovingGoods()
                ? chainRefusalExplainer
                        .find(row.id())
                        .map(movementResultMessages::sentence)
                        .orElse(row.advice())
                : row.advice();
    }
}
