package com.jitrace.app.sync.readmodel;

import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;

/** Items first…last (both included) of one batch in one state. */
public record ItemStateRun(int first, int last, ItemState state) {
    public ItemStateRun {
        if (first < 0 || last < first) {
            throw new IllegalArgumentException("not a run: " + first + "-" + last);
        }
    }

    /** Returns the ranges that an entry names. They are ascending and disjoint, as the chain demands. */
    public static List<IndexSpan> spansOf(BatchItems items) {
        return items.ranges().ranges().stream()
                .map(range -> new IndexSpan(range.first(), range.last()))
                .toList();
    }

    public IndexSpan span() {
        return new IndexSpan(first, last);
    }

    public int count() {
        return span().count();
    }

    boolean isContinuedBy(ItemStateRun next) {
        return last + 1 == next.first && state.equals(next.state);
    }

    /**
     * Applies a change to the items of some spans. Runs and spans must be ascending and disjoint; items in no run count as {@link ItemState#UNTOLD}.
     * Equal neighbours are merged, so that equal histories give equal runs, and UNTOLD items get no run.
     */
    public static List<ItemStateRun> change(
            List<ItemStateRun> runs, List<IndexSpan> spans, UnaryOperator<ItemState> change) {
        List<ItemStateRun> out = new ArrayList<>();
        Deque<ItemStateRun> left = new ArrayDeque<>(runs);
        for (IndexSpan span : spans) {
            moveBefore(span.first(), left, out);
            int next = span.first();
            while (!left.isEmpty() && left.getFirst().first <= span.last()) {
                ItemStateRun run = left.removeFirst();
                if (next < run.first) {
                    out.add(new ItemStateRun(next, run.first - 1, change.apply(ItemState.UNTOLD)));
                }
                int to = Math.min(run.last, span.last());
                out.add(new ItemStateRun(run.first, to, change.apply(run.state)));
                if (to < run.last) {
                    left.addFirst(new ItemStateRun(to + 1, run.last, run.state));
                }
                next = to + 1;
            }
            if (next <= span.last()) {
                out.add(new ItemStateRun(next, span.last(), change.apply(ItemState.UNTOLD)));
            }
        }
        out.addAll(left);
        return merged(out);
    }

    /** Moves all items before an index from {@code left} to {@code out}. */
    private static void moveBefore(int index, Deque<ItemStateRun> left, List<ItemStateRun> out) {
        while (!left.isEmpty() && left.getFirst().first < index) {
            ItemStateRun run = left.removeFirst();
            out.add(new ItemStateRun(run.first, Math.min(run.last, index - 1), run.state));
            if (run.last >= index) {
                left.addFirst(new ItemStateRun(index, run.last, run.state));
            }
        }
    }

    /** The runs cut to first…last, with {@link ItemState#UNTOLD} runs in the gaps. */
    public static List<ItemStateRun> within(List<ItemStateRun> runs, int first, int last) {
        List<ItemStateRun> out = new ArrayList<>();
        int next = first;
        for (ItemStateRun run : runs) {
            int from = Math.max(run.first, first);
            int to = Math.min(run.last, last);
            if (from <= to) {
                if (next < from) {
                    out.add(new ItemStateRun(next, from - 1, ItemState.UNTOLD));
                }
                out.add(new ItemStateRun(from, to, run.state));
                next = to + 1;
            }
        }
        if (next <= last) {
            out.add(new ItemStateRun(next, last, ItemState.UNTOLD));
        }
        return out;
    }

    static List<ItemStateRun> merged(List<ItemStateRun> runs) {
        List<ItemStateRun> out = new ArrayList<>();
        for (ItemStateRun run : runs) {
            if (run.state.equals(ItemState.UNTOLD)) {
                continue;
            }
            ItemStateRun before = out.isEmpty() ? null : out.get(out.size() - 1);
            if (before != null && before.isContinuedBy(run)) {
                out.set(out.size() - 1, new ItemStateRun(before.first, run.last, run.state));
            } else {
                out.add(run);
            }
        }
        return out;
    }
}
