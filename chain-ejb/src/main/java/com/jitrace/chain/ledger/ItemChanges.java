package com.jitrace.chain.ledger;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.ItemMerkleTree;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * New values for items of one batch, as disjoint spans; a later value replaces an earlier one. They are collected until the block is sealed, so
 * that the tree is hashed once per block and not once per entry. All items that an entry changes alike share one value object; {@link #spans}
 * relies on that to write each value as text once.
 */
final class ItemChanges {
    private record Span(int last, CanonicalJson value) {}

    private final TreeMap<Integer, Span> spans = new TreeMap<>();

    void put(int first, int last, CanonicalJson value) {
        Map.Entry<Integer, Span> before = spans.lowerEntry(first);
        if (before != null && before.getValue().last() >= first) {
            Span cut = before.getValue();
            spans.put(before.getKey(), new Span(first - 1, cut.value()));
            if (cut.last() > last) {
                spans.put(last + 1, new Span(cut.last(), cut.value()));
            }
        }
        Map.Entry<Integer, Span> inside = spans.ceilingEntry(first);
        while (inside != null && inside.getKey() <= last) {
            spans.remove(inside.getKey());
            if (inside.getValue().last() > last) {
                spans.put(last + 1, inside.getValue());
            }
            inside = spans.ceilingEntry(first);
        }
        spans.put(first, new Span(last, value));
    }

    void putAll(ItemChanges later) {
        if (spans.isEmpty()) {
            spans.putAll(later.spans);
        } else {
            later.spans.forEach((first, span) -> put(first, span.last(), span.value()));
        }
    }

    /** Reports the values of first…last: changed ones from here, all others from the state below. */
    void runs(int first, int last, LedgerState.ItemRuns runs, LedgerState.ItemRange below) {
        int at = first;
        Map.Entry<Integer, Span> before = spans.floorEntry(first);
        Map.Entry<Integer, Span> next =
                before != null && before.getValue().last() >= first ? before : spans.higherEntry(first);
        while (next != null && next.getKey() <= last) {
            int from = Math.max(first, next.getKey());
            if (from > at) {
                below.items(at, from - 1, runs);
            }
            int to = Math.min(last, next.getValue().last());
            runs.run(from, to, next.getValue().value());
            at = to + 1;
            next = spans.higherEntry(next.getKey());
        }
        if (at <= last) {
            below.items(at, last, runs);
        }
    }

    ItemMerkleTree.Spans spans() {
        ItemMerkleTree.Spans all = new ItemMerkleTree.Spans();
        Map<CanonicalJson, String> texts = new IdentityHashMap<>();
        spans.forEach((first, span) ->
                all.add(first, span.last(), texts.computeIfAbsent(span.value(), CanonicalJson::toString)));
        return all;
    }
}
