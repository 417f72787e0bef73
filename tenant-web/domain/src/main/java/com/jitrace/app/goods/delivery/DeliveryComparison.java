package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.selection.Pieces;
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
    record Scan(String typed, Pieces pieces) {
        /** Whether it names exactly one piece, not a case, a pallet or a range of a batch. */
        boolean isSingle() {
            return pieces.count() == 1;
        }

        Scan without(Pieces some) {
            return new Scan(typed, pieces.without(some));
        }
    }

    private static final int SUBJECT_CHARACTERS_MAX = 40;

    private final Pieces there;
    private final Pieces damaged;
    private final Pieces missing;
    private final Pieces surplus;
    private final List<Difference> differences;

    private DeliveryComparison(
            Pieces there, Pieces damaged, Pieces missing, Pieces surplus, List<Difference> differences) {
        this.there = there;
        this.damaged = damaged;
        this.missing = missing;
        this.surplus = surplus;
        this.differences = differences;
    }

    static DeliveryComparison of(Pieces expected, List<Scan> sound, List<Scan> broken) {
        Pieces damaged = all(broken);
        List<Difference> differences = new ArrayList<>();
        Pieces seen = damaged;
        Pieces surplus = Pieces.NONE;
        for (Scan scan : sound) {
            Pieces tooMuch = scan.pieces().without(expected).without(seen);
            if (!tooMuch.isEmpty()) {
                surplus = surplus.or(tooMuch);
                differences.add(new Difference(Kind.SURPLUS, shortened(scan.typed()), tooMuch.count()));
            }
            seen = seen.or(scan.pieces());
        }
        Pieces missing = expected.without(seen);
        differences.addAll(stretches(Kind.MISSING, missing));
        differences.addAll(stretches(Kind.DAMAGED, damaged));
        sound.forEach(scan -> unknown(scan, differences));
        broken.forEach(scan -> unknown(scan, differences));
        differences.sort(Comparator.comparing(Difference::kind));
        return new DeliveryComparison(
                all(sound).and(expected).without(damaged), damaged, missing, surplus, List.copyOf(differences));
    }

    private static Pieces all(List<Scan> scans) {
        return scans.stream().map(Scan::pieces).reduce(Pieces.NONE, Pieces::or);
    }

    private static void unknown(Scan scan, List<Difference> differences) {
        if (scan.pieces().isEmpty()) {
            differences.add(new Difference(Kind.UNKNOWN, shortened(scan.typed()), 1));
        }
    }

    private static List<Difference> stretches(Kind kind, Pieces pieces) {
        return pieces.stretches().stream()
                .map(one -> new Difference(
                        kind,
                        one.ref() + " " + one.span().first() + "-" + one.span().last(),
                        one.count()))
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

    Pieces there() {
        return there;
    }

    Pieces damaged() {
        return damaged;
    }

    Pieces missing() {
        return missing;
    }

    /** Unexpected pieces of brands for which this organisation works. */
    Pieces surplus() {
        return surplus;
    }
}
