package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.spi.ItemContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the accepted steps of a list have done to each item so far. */
public final class AcceptedItemSteps {

    /** @param document its name and values, as packs will read them */
    public record Done(MovementAction action, Optional<PlaceInput> where, long at, StepPackValuesDocument document) {}

    /**
     * @param steps oldest first; only the newest ones unless it {@link #isComplete}
     * @param release with all days that its lot will have
     */
    public record History(List<Done> steps, Optional<MovementAction.Release> release, boolean predictable) {
        /** Whether it has all steps. Each step copies those before it, so their number is limited. */
        public boolean isComplete() {
            return steps.size() <= ItemContext.STEPS_MAX;
        }

        private History and(Done next) {
            return new History(
                    Stream.concat(steps.stream().skip(isComplete() ? 0 : 1), Stream.of(next))
                            .toList(),
                    next.action instanceof MovementAction.Release released ? Optional.of(released) : release,
                    predictable && !(next.action instanceof MovementAction.Unpredictable));
        }
    }

    private final ItemValueMap<History> histories = new ItemValueMap<>(new History(List.of(), Optional.empty(), true));

    public List<ItemValueMap.Part<History>> of(List<BatchItems> items) {
        return histories.of(items);
    }

    void add(List<BatchItems> items, Done step) {
        histories.change(items, history -> history.and(step));
    }
}
