package com.jitrace.app.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Neighbouring items of a batch that the caller knows. {@link ItemNumberRange} also names the batch.
 *
 * @param first counted from 0
 * @param last included, counted from 0
 */
public record IndexSpan(int first, int last) {
    /** Returns ascending spans that cover these. Two are joined if the second begins at most so far behind the first. */
    public static List<IndexSpan> hulls(int distanceMax, List<IndexSpan> spans) {
        List<IndexSpan> hulls = new ArrayList<>();
        for (IndexSpan span :
                spans.stream().sorted(Comparator.comparingInt(IndexSpan::first)).toList()) {
            if (!hulls.isEmpty() && span.first() - hulls.getLast().last() <= distanceMax) {
                IndexSpan hull = hulls.removeLast();
                hulls.add(new IndexSpan(hull.first(), Math.max(hull.last(), span.last())));
            } else {
                hulls.add(span);
            }
        }
        return hulls;
    }

    public int count() {
        return last - first + 1;
    }

    public boolean contains(int index) {
        return first <= index && index <= last;
    }

    public boolean overlaps(IndexSpan other) {
        return first <= other.last && other.first <= last;
    }

    /** Returns the items in both spans. */
    public Optional<IndexSpan> and(IndexSpan other) {
        int from = Math.max(first, other.first);
        int to = Math.min(last, other.last);
        return from <= to ? Optional.of(new IndexSpan(from, to)) : Optional.empty();
    }

    /** Returns the items of this span that are not in the other one. */
    public List<IndexSpan> without(IndexSpan gone) {
        if (and(gone).isEmpty()) {
            return List.of(this);
        }
        List<IndexSpan> left = new ArrayList<>(2);
        if (first < gone.first) {
            left.add(new IndexSpan(first, gone.first - 1));
        }
        if (last > gone.last) {
            left.add(new IndexSpan(gone.last + 1, last));
        }
        return left;
    }
}
