package com.jitrace.app.supply.decision;

import com.jitrace.app.supply.gate.GatePartNumberCoverage;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A gate's decision about a part. It depends only on facts, the gate's settings and measurements, not on a clock, a database or the chain.
 *
 * @param decision the result
 * @param reasons against the part, in the order of {@link GateRefusalReason}; empty when it is accepted
 */
public record GateDecision(GateVerdictKind decision, List<GateRefusalReason> reasons) {
    public GateDecision {
        reasons = List.copyOf(reasons);
        if ((decision == GateVerdictKind.ACCEPT) != reasons.isEmpty()) {
            throw new IllegalArgumentException(decision + " with the reasons " + reasons);
        }
    }

    /** The decision for these reasons; the most severe one counts. */
    public static GateDecision because(Collection<GateRefusalReason> reasons) {
        GateVerdictKind hardest = reasons.stream()
                .map(GateRefusalReason::decision)
                .max(Comparator.naturalOrder())
                .orElse(GateVerdictKind.ACCEPT);
        return new GateDecision(hardest, reasons.stream().sorted().distinct().toList());
    }

    /** The decision from the known facts, before any measurement. */
    public static GateDecision of(GateScanFacts facts, GatePartNumberCoverage expected) {
        return because(
                switch (facts) {
                    case GateScanFacts.Known known -> reasons(known, expected);
                    case GateScanFacts.NoCode none -> Set.of(GateRefusalReason.NO_CODE);
                    case GateScanFacts.Mistyped text -> Set.of(GateRefusalReason.MISTYPED);
                    case GateScanFacts.SeveralBoxes lot -> Set.of(GateRefusalReason.SEVERAL_BOXES);
                    case GateScanFacts.Unknown code -> Set.of(GateRefusalReason.UNKNOWN);
                });
    }

    private static Set<GateRefusalReason> reasons(GateScanFacts.Known known, GatePartNumberCoverage expected) {
        Set<GateRefusalReason> reasons = EnumSet.noneOf(GateRefusalReason.class);
        switch (known.where()) {
            case ENDED -> reasons.add(GateRefusalReason.CANCELLED);
            case HERE, BUILT_IN -> reasons.add(GateRefusalReason.ALREADY_RECEIVED);
            case ELSEWHERE -> reasons.add(GateRefusalReason.NOT_ADDRESSED);
            case ARRIVING_IN_UNIT -> reasons.add(GateRefusalReason.IN_UNIT);
            case ARRIVING -> {
                // no reason against it
            }
        }
        if (!known.authorisedThen() || !known.authorisedNow()) {
            reasons.add(GateRefusalReason.NOT_AUTHORISED);
        }
        if (!expected.products().contains(known.product())) {
            reasons.add(
                    expected.elsewhere().contains(known.product())
                            ? GateRefusalReason.WRONG_PLACE
                            : GateRefusalReason.WRONG_PART);
        }
        if (known.warnings().recalled()) {
            reasons.add(GateRefusalReason.RECALLED);
        }
        if (known.warnings().held()) {
            reasons.add(GateRefusalReason.ON_HOLD);
        }
        if (known.warnings().expired().isPresent()) {
            reasons.add(GateRefusalReason.AGAINST_RULE);
        }
        reasons.addAll(known.warnings().lasting());
        return reasons;
    }

    /** The same decision with further reasons from measurements. */
    public GateDecision and(Collection<GateRefusalReason> more) {
        return because(
                java.util.stream.Stream.concat(reasons.stream(), more.stream()).toList());
    }

    /**
     * The decision for a part that a device let in while it was offline: if it cannot be accepted now, it is quarantined and not rejected, because
     * it is inside already.
     */
    GateDecision afterAcceptingOffline() {
        return decision == GateVerdictKind.ACCEPT
                ? this
                : new GateDecision(
                        GateVerdictKind.QUARANTINE,
                        and(List.of(GateRefusalReason.ACCEPTED_OFFLINE)).reasons());
    }

    /** For a part whose record may still come: it waits, unless something else speaks against it. */
    public Optional<GateDecision> awaitingRecord() {
        Set<GateRefusalReason> ofMissingRecord = EnumSet.of(
                GateRefusalReason.MISTYPED,
                GateRefusalReason.UNKNOWN,
                GateRefusalReason.NOT_ADDRESSED,
                GateRefusalReason.NOT_AUTHORISED);
        return Optional.of(because(List.of(GateRefusalReason.AWAITS_RECORD)))
                .filter(waiting -> !isAccepted() && ofMissingRecord.containsAll(reasons));
    }

    public boolean awaitsRecord() {
        return reasons.contains(GateRefusalReason.AWAITS_RECORD);
    }

    public boolean isAccepted() {
        return decision == GateVerdictKind.ACCEPT;
    }

    /** Whether a second person may accept the part; every reason must allow it. */
    public boolean isOverridable() {
        return !reasons.isEmpty() && reasons.stream().allMatch(GateRefusalReason::isOverridable);
    }

    /** A good part that a device put aside is not accepted yet, because it still lies among the bad ones. */
    public GateDecision after(GateScanInput.Offline offline) {
        return switch (offline) {
            case NOTHING -> this;
            case LET_IN -> afterAcceptingOffline();
            case PUT_ASIDE -> isAccepted() ? and(List.of(GateRefusalReason.TO_FETCH)) : this;
        };
    }

    /** Where it leaves the part. */
    public GatePartStatus state() {
        if (isAccepted()) {
            return GatePartStatus.IN;
        }
        return reasons.contains(GateRefusalReason.TO_FETCH) ? GatePartStatus.FETCH : GatePartStatus.ASIDE;
    }

    /** Whether its entries on the chain change custody. */
    public boolean moves() {
        return isAccepted()
                || reasons.contains(GateRefusalReason.OPENED)
                || reasons.contains(GateRefusalReason.SENT_BACK);
    }
}
