package com.jitrace.app.consumer.verification;

import com.jitrace.app.supply.assembly.PublicPartView;
import java.util.List;
import java.util.Optional;

/**
 * Which words and colour a verdict's first screen has. Within a state, the gravest reason decides.
 *
 * @param key its texts are {@code verdict.<key>.head} and {@code .text}
 * @param colour red, amber, green, blue or grey
 */
record VerdictVariant(String key, String colour) {
    /** A good item, before a place has decided anything. */
    static final VerdictVariant ON_RECORD = new VerdictVariant("OPEN", "blue");

    static final VerdictVariant HELD = new VerdictVariant("OPEN.held", "blue");

    static final VerdictVariant STALE = new VerdictVariant("OPEN.stale", "blue");
    static final VerdictVariant NO_PLACES = new VerdictVariant("OPEN.noplace", "blue");
    static final VerdictVariant NOT_SHIPPED = new VerdictVariant("OPEN.not-shipped", "blue");
    static final VerdictVariant SOLD = new VerdictVariant("SOLD", "blue");
    static final VerdictVariant REPEATED = new VerdictVariant("REPEATED", "amber");
    static final VerdictVariant OFTEN_SINCE_SALE = new VerdictVariant("SOLD.often", "amber");
    static final VerdictVariant OTHER_REGION = new VerdictVariant("MISMATCH.other-region", "blue");
    static final VerdictVariant OTHER_MARKET = new VerdictVariant("MISMATCH", "blue");
    static final VerdictVariant BUILT_IN = new VerdictVariant("MISMATCH.built-in", "blue");
    static final VerdictVariant JUST_OPENED = new VerdictVariant("OPENED", "blue");
    static final VerdictVariant OPENED_BY_OTHERS = new VerdictVariant("OPENED.before", "amber");
    static final VerdictVariant SUPPLIED = new VerdictVariant("SOLD.supplied", "blue");
    static final VerdictVariant TESTER = new VerdictVariant("REPEATED.tester", "blue");
    static final VerdictVariant EXPIRED = new VerdictVariant("MISMATCH.expired", "amber");
    static final VerdictVariant SHOWN_IN_PUBLIC = new VerdictVariant("REPEATED.public", "grey");

    /** A hold comes before each calm answer, also that of a sold item. */
    static VerdictVariant of(Verdict verdict) {
        VerdictVariant ofState = ofState(verdict);
        return ofState.colour().equals("blue") && verdict.isSaid(VerdictRules.HELD) ? HELD : ofState;
    }

    private static VerdictVariant ofState(Verdict verdict) {
        String state = verdict.state().name();
        return switch (verdict.state()) {
            case STOLEN ->
                verdict.isDisputed()
                        ? new VerdictVariant("STOLEN.disputed", "amber")
                        : new VerdictVariant(state, "red");
            case UNKNOWN ->
                verdict.isGuessable()
                        ? new VerdictVariant(
                                "UNKNOWN.guessable",
                                verdict.label().possibleRecalls().isEmpty() ? "grey" : "amber")
                        : new VerdictVariant(state, "red");
            case RECALLED, CANCELLED, NOT_RELEASED -> new VerdictVariant(state, "red");
            case RETIRED, MISTYPED -> new VerdictVariant(state, "grey");
            case UNAVAILABLE ->
                new VerdictVariant(
                        state,
                        verdict.isSaid(VerdictWording.WARNED) ? verdict.argumentOf(VerdictWording.WARNED) : "grey");
            case MATCH, YOURS -> new VerdictVariant(state, "green");
            case REPEATED -> ofChecks(verdict).orElse(REPEATED);
            case OPENED -> opened(verdict);
            case MISMATCH -> mismatch(verdict);
            case SOLD ->
                verdict.isSaid(VerdictRules.CUSTOMER_RECALLED)
                        ? new VerdictVariant("SOLD.recalled", "red")
                        : sold(verdict);
            case OPEN -> open(verdict);
        };
    }

    /** Whether its words are about the code's checks; several states share those. */
    boolean isAboutChecks() {
        return key.startsWith(VerdictState.REPEATED.name());
    }

    boolean isAboutSeal() {
        return equals(JUST_OPENED) || equals(OPENED_BY_OTHERS);
    }

    /** Only a red history comes before the warning, but any doubt comes before the good news. */
    private static VerdictVariant opened(Verdict verdict) {
        Optional<VerdictVariant> checks = ofChecks(verdict);
        return verdict.isOpenedByOthers()
                ? checks.filter(variant -> variant.colour().equals("red")).orElse(OPENED_BY_OTHERS)
                : checks.or(() -> unusual(verdict)).orElse(JUST_OPENED);
    }

    private static Optional<VerdictVariant> ofChecks(Verdict verdict) {
        if (verdict.isSaid(VerdictRules.COPIED)) {
            return Optional.of(new VerdictVariant("REPEATED.copied", "red"));
        } else if (verdict.isSaid(VerdictRules.WIDESPREAD)) {
            return Optional.of(new VerdictVariant("REPEATED.widespread", "red"));
        } else if (NfcTagVerdictRules.warning(verdict).isPresent()) {
            return NfcTagVerdictRules.warning(verdict);
        } else if (verdict.isSaid(VerdictRules.SECOND_CLAIMS)) {
            return Optional.of(new VerdictVariant("REPEATED.claims", "amber"));
        } else if (verdict.isSaid(VerdictRules.REPEATED) || verdict.isSaid(VerdictRules.AFTER_SALE)) {
            boolean sinceSale = verdict.standing().checksSinceSale() >= ItemStanding.MANY_CHECKS;
            return Optional.of(sinceSale ? OFTEN_SINCE_SALE : REPEATED);
        } else if (verdict.isSaid(VerdictRules.TESTER)) {
            return Optional.of(TESTER);
        }
        return Optional.of(SHOWN_IN_PUBLIC).filter(shown -> verdict.isSaid(VerdictRules.SHOWN_IN_PUBLIC));
    }

    /** For checks that are no warning, but too unusual for good news. */
    private static Optional<VerdictVariant> unusual(Verdict verdict) {
        if (verdict.isSaid(VerdictRules.OFTEN)) {
            return Optional.of(new VerdictVariant("REPEATED.often", "blue"));
        }
        return Optional.of(new VerdictVariant("REPEATED.under-review", "blue"))
                .filter(any -> verdict.isSaid(VerdictRules.UNDER_REVIEW));
    }

    /** The status comes before all but a red history, and the history before the place. */
    private static VerdictVariant mismatch(Verdict verdict) {
        Optional<VerdictVariant> checks = ofChecks(verdict);
        Optional<VerdictVariant> red = checks.filter(variant -> variant.colour().equals("red"));
        if (verdict.isSaid(VerdictRules.LOST)) {
            return new VerdictVariant("MISMATCH.lost", "red");
        } else if (verdict.isSaid(VerdictRules.MISSING)) {
            return red.orElse(new VerdictVariant("MISMATCH.missing", "amber"));
        } else if (verdict.isSaid(VerdictRules.EXPIRED)) {
            return red.orElse(EXPIRED);
        } else if (verdict.isSaid(VerdictRules.OPENED)) {
            return opened(verdict);
        } else if (verdict.isSaid(VerdictRules.CONSUMED)) {
            return checks.or(() -> unusual(verdict)).orElse(BUILT_IN);
        }
        return checks.orElse(verdict.isSaid(VerdictRules.OTHER_REGION) ? OTHER_REGION : OTHER_MARKET);
    }

    private static VerdictVariant sold(Verdict verdict) {
        if (verdict.isSaid(VerdictRules.OPENED) && ofSale(verdict).colour().equals("blue")) {
            return opened(verdict);
        }
        return ofChecks(verdict)
                .or(() ->
                        unusual(verdict).filter(any -> ofSale(verdict).colour().equals("blue")))
                .orElseGet(() -> ofSale(verdict));
    }

    /** What the record says of a sold item, whatever its checks. A buyer may scan it months later, so only an owner or an expiry warns. */
    static VerdictVariant ofSale(Verdict verdict) {
        boolean owned = verdict.owner().isPresent();
        String key = owned || verdict.sale().isEmpty() ? "SOLD.owned" : SOLD.key();
        return new VerdictVariant(
                verdict.isSupplied() ? SUPPLIED.key() : key,
                owned || verdict.label().isExpired() ? "amber" : "blue");
    }

    /** Whether each held part inside is held only on its supplier's notice. */
    static boolean isOnlyOfSuppliers(Verdict verdict) {
        List<PublicPartView> held = verdict.inside().stream()
                .filter(part -> part.condition() == PublicPartView.Condition.HELD)
                .toList();
        return !held.isEmpty() && held.stream().allMatch(PublicPartView::onSuppliersNotice);
    }

    private static VerdictVariant open(Verdict verdict) {
        Optional<VerdictVariant> checks = ofChecks(verdict).or(() -> unusual(verdict));
        if (verdict.isSaid(VerdictRules.HELD)) {
            return HELD;
        } else if (verdict.isSaid(VerdictRules.PART_RECALLED)) {
            return new VerdictVariant("OPEN.part-recalled", "blue");
        } else if (verdict.isSaid(VerdictRules.PART_HELD)) {
            return new VerdictVariant(isOnlyOfSuppliers(verdict) ? "OPEN.part-notice" : "OPEN.part-held", "blue");
        } else if (checks.isPresent()) {
            return checks.get();
        } else if (verdict.record().isStale()) {
            return STALE;
        } else if (verdict.isSaid(VerdictRules.PARTNER_ENDED)) {
            return new VerdictVariant("OPEN.partner-ended", "blue");
        } else if (verdict.mayLackWarning()) {
            return new VerdictVariant("OPEN.restored", "blue");
        } else if (verdict.isSaid(VerdictRules.NOT_SHIPPED)) {
            return NOT_SHIPPED;
        }
        boolean undecided = verdict.place().isEmpty()
                || verdict.isSaid(VerdictRules.NEIGHBOURING)
                || verdict.isSaid(VerdictRules.TOO_WIDE)
                || verdict.isSaid(VerdictRules.COUNTY_NEEDED);
        return NfcTagVerdictRules.invitation(verdict).orElse(undecided ? ON_RECORD : NO_PLACES);
    }
}
