package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.selection.ItemSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The difference between the expected and the received pieces of a delivery. */
public final class DeliveryComparison {
    /** Kinds of difference; the REST API uses the names. */
    public enum Kind {
        MISSING,
        SURPLUS,
        UNKNOWN,
        DAMAGED
    }

    /**
     * One difference.
     *
     * @param subject the code or unit as scanned, or the batch and its items counted from 0: {@code 7F3KQ 4-9}
     */
    public record Difference(Kind kind, String subject, int items) {}

    /** A scanned or typed text and the pieces that it names; no pieces when this organisation does not know it. */
    record Scan(String typed, ItemSet pieces) {
        /** Whether it names exactly one piece, not a case, a pallet or a range of a batch. */
        boolean isSingle() {
            return pieces.count() == 1;
        }

        Scan without(ItemSet some) {
            return new Scan(typed, pieces.without(some));
        }
    }

    private static final int SUBJECT_CHARACTERS_MAX = 40;

    private final ItemSet there;
    private final ItemSet damaged;
    private final ItemSet missing;
    private final ItemSet surplus;
    private final List<Difference> differences;

    private DeliveryComparison(
            ItemSet there, ItemSet damaged, ItemSet missing, ItemSet surplus, List<Difference> differences) {
        this.there = there;
        this.damaged = damaged;
        this.missing = missing;
        this.surplus = surplus;
        this.differences = differences;
    }

    static DeliveryComparison of(ItemSet expected, List<Scan> sound, List<Scan> broken) {
        ItemSet damaged = all(broken);
        List<Difference> differences = new ArrayList<>();
        ItemSet seen = damaged;
        ItemSet surplus = ItemSet.NONE;
        for (Scan scan : sound) {
            ItemSet tooMuch = scan.pieces().without(expected).without(seen);
            if (!tooMuch.isEmpty()) {
                surplus = surplus.or(tooMuch);
                differences.add(new Difference(Kind.SURPLUS, shortened(scan.typed()), tooMuch.count()));
            }
            seen = seen.or(scan.pieces());
        }
        ItemSet missing = expected.without(seen);
        differences.addAll(stretches(Kind.MISSING, missing));
        differences.addAll(stretches(Kind.DAMAGED, damaged));
        sound.forEach(scan -> unknown(scan, differences));
        broken.forEach(scan -> unknown(scan, differences));
        differences.sort(Comparator.comparing(Difference::kind));
        return new DeliveryComparison(
                all(sound).and(expected).without(damaged), damaged, missing, surplus, List.copyOf(differences));
    }

    private static ItemSet all(List<Scan> scans) {
        return scans.stream().map(Scan::pieces).reduce(ItemSet.NONE, ItemSet::or);
    }

    private static void unknown(Scan scan, List<Difference> differences) {
        if (scan.pieces().isEmpty()) {
            differences.add(new Difference(Kind.UNKNOWN, shortened(scan.typed()), 1));
        }
    }

    private static List<Difference> stretches(Kind kind, ItemSet pieces) {
        return pieces.stretches().stream()
                .map(one -> new Difference(kind, one.ref() + " " + one.first() + "-" + one.last(), one.count()))
                .toList();
    }

    private static String shortened(String typed) {
        return typed.substring(0, Math.min(typed.length(), SUBJECT_CHARACTERS_MAX));
    }

    /** The number of pieces that came as expected. */
    public int count() {
        return there.count();
    }

    /** Every difference, by kind. */
    public List<Difference> differences() {
        return differences;
    }

    ItemSet there() {
        return there;
    }

    ItemSet damaged() {
        return damaged;
    }

    ItemSet missing() {
        return missing;
    }

    /** Unexpected pieces of brands for which this organisation works. */
    ItemSet surplus() {
        return surplus;
    }
}
