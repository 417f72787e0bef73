package com.jitrace.app.testing;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A further rule for movements, which applies to nothing until a test switches it on. */
@ApplicationScoped
public class TestRule implements MovementRule {
    /** It borrows a text with two numbers. */
    public static final MovementRefusal REFUSAL = new MovementRefusal("", "recall.secured").withArguments(7, 1200);

    public static final String SENTENCE = "7 of 1,200 items are off sale";

    private final List<Movement> asked = new CopyOnWriteArrayList<>();
    private volatile boolean on;
    private volatile Optional<Consumer<Movement>> watcher = Optional.empty();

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

    /** Shows the watcher each movement that packs are asked about during the work, and refuses none. */
    public <T> T watchingPacks(Consumer<Movement> asked, Supplier<T> work) {
        watcher = Optional.of(asked);
        try {
            return work.get();
        } finally {
            watcher = Optional.empty();
        }
    }

    /** The movements that it refused during the last such work. */
    public List<Movement> asked() {
        return List.copyOf(asked);
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return on || watcher.isPresent();
    }

    @Override
    public Stage stage() {
        return watcher.isPresent() ? Stage.PACKS : MovementRule.super.stage();
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        watcher.ifPresent(one -> one.accept(movement));
        if (!on) {
            return List.of();
        }
        asked.add(movement);
        return List.of(REFUSAL);
    }
}
