package com.jitrace.app.testing;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** A further rule for movements, which applies to nothing until a test switches it on. */
@ApplicationScoped
public class TestRule implements MovementRule {
    /** It borrows a text with two numbers. */
    public static final Refusal REFUSAL = new Refusal("", "recall.secured").withArguments(7, 1200);

    public static final String SENTENCE = "7 of 1,200 items are off sale";

    private final List<Movement> asked = new CopyOnWriteArrayList<>();
    private volatile boolean on;

    /** Refuses every movement during the work. */
    public <T> T refusing(Supplier<T> work) {
        asked.clear();
        on = true;
        try {
            return work.get();
        } finally {
            on = false;
        }
    }

    /** The movements that it refused during the last such work. */
    public List<Movement> asked() {
        return List.copyOf(asked);
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, Act act) {
        return on;
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        asked.add(movement);
        return List.of(REFUSAL);
    }
}
