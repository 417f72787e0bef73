package com.jitrace.app.goods.custody;

import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The states of one batch's items as disjoint runs of equal states. The cost of reading or changing a range grows with the number of runs in it, not
 * with the number of items.
 */
final class BatchRuns {
    private final TreeMap<Integer, Run> runs = new TreeMap<>();

    void know(List<Run> more) {
        for (Run run : more) {
            cutAt(run.first());
            cutAt(run.last() + 1);
            runs.subMap(run.first(), true, run.last(), true).clear();
            runs.put(run.first(), run);
        }
    }

    /** The runs cut to first…last; unknown items are {@link ItemState#UNTOLD}. */
    List<Run> within(int first, int last) {
        Map.Entry<Integer, Run> before = runs.floorEntry(first);
        int from = before != null && before.getValue().last() >= first ? before.getKey() : first;
        return Run.within(List.copyOf(runs.subMap(from, true, last, true).values()), first, last);
    }

    void change(int first, int last, UnaryOperator<ItemState> change) {
        List<Run> changed = new ArrayList<>();
        for (Run run : within(first, last)) {
            changed.add(new Run(run.first(), run.last(), change.apply(run.state())));
        }

        know(changed);
    }

    private void cutAt(int index) {
        Map.Entry<Integer, Run> before = runs.lowerEntry(index);
        if (before != null && before.getValue().last() >= index) {
            Run whole = before.getValue();
            runs.put(whole.first(), new Run(whole.first(), index - 1, whole.state()));
            runs.put(index, new Run(index, whole.last(), whole.state()));
        }
    }
}
