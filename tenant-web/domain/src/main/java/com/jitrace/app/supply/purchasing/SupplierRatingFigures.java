package com.jitrace.app.supply.purchasing;

import com.jitrace.app.supply.decision.GateRefusalReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The numbers for one part number of one supplier, in pieces.
 *
 * @param key names the pair for {@link SupplierRatingQueries#refused}
 * @param partner the name of the other side
 */
public record SupplierRatingFigures(
        String key, String partner, String part, Whereabouts pieces, Quality quality, List<PartOrder> orders) {
    /**
     * Where the pieces are; no piece is in two of these.
     *
     * @param blocked in the works, but held or recalled
     */
    public record Whereabouts(
            long onTheWay, long atGate, long usable, long blocked, long builtIn, long scrapped, long sentBack) {
        long all() {
            return onTheWay + atGate + usable + blocked + builtIn + scrapped + sentBack;
        }
    }

    /**
     * What was found.
     *
     * @param judged pieces that a gate accepted or refused
     * @param refusals pieces by the first reason against them; not those that came in afterwards
     * @param recalled pieces that came in and are recalled now
     * @param held pieces that are held and not recalled, also if they are built in or scrapped
     */
    public record Quality(long judged, List<Refused> refusals, long recalled, long held) {
        public long refused() {
            return refusals.stream().mapToLong(Refused::pieces).sum();
        }
    }

    public record Refused(GateRefusalReason reason, long pieces) {}

    public long ordered() {
        return orders.stream().mapToLong(PartOrder::missing).sum();
    }

    public long late() {
        return orders.stream()
                .filter(order -> order.state() == PartOrder.State.LATE)
                .mapToLong(PartOrder::missing)
                .sum();
    }

    /** 0 to 100: the mean of the share of judged pieces that are neither refused nor recalled and the share of due pieces that came in time, reduced by the
     * share of all pieces that are held. Empty if there is none of the three. */
    public Optional<Integer> score() {
        List<PartOrder> due = orders.stream()
                .filter(order -> order.state() == PartOrder.State.LATE || order.state() == PartOrder.State.DELIVERED)
                .toList();
        List<Double> shares = new ArrayList<>();
        if (quality.judged() > 0) {
            shares.add(100.0 * (quality.judged() - quality.refused() - quality.recalled()) / quality.judged());
        }
        if (!due.isEmpty()) {
            shares.add(100.0
                    * due.stream().mapToLong(PartOrder::inTime).sum()
                    / due.stream().mapToLong(PartOrder::pieces).sum());
        }
        if (shares.isEmpty() && quality.held() == 0) {
            return Optional.empty();
        }
        double mean = shares.stream().mapToDouble(Double::doubleValue).average().orElse(100);
        // a factor, so that a hold lowers the score also where no gate has judged the pieces
        long all = Math.max(1, Math.max(pieces.all(), quality.held()));
        return Optional.of((int) (mean * (all - quality.held()) / all));
    }
}
