package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.scananalysis.CodeCopyMark;
import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.consumer.scananalysis.SuspicionLevel;
import com.jitrace.app.consumer.scananalysis.SuspicionScore;
import com.jitrace.app.consumer.verification.Verdict.Answer;
import com.jitrace.app.consumer.verification.Verdict.Question;
import com.jitrace.app.consumer.verification.Verdict.Reason;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.NearestTownFinder;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The rules that derive a verdict's state and reasons from the facts. They have no side effects, so that a test can produce every state by its real
 * cause.
 *
 * <p>A missing record is never held against the consumer, and nothing is green against something that is known.
 */
record VerdictRules(VerdictState state, List<Reason> reasons) {
    /** A part inside is recalled, but not the item. */
    static final String PART_RECALLED = "status.part-recalled";

    /** A part inside is held back because of its quality. */
    static final String PART_HELD = "status.part-held";

    /** The brand holds the item back. The reason stays inside the company. */
    static final String HELD = "status.held";

    static final String MISSING = "status.missing";
    static final String LOST = "status.lost";
    static final String PARTNER_ENDED = "status.partner-ended";
    static final String EXPIRED = "status.expired";
    static final String CONSUMED = "status.consumed";
    static final String SOLD = "status.sold";
    static final String OPENED = "status.opened";
    static final String OPENED_HERE = "status.opened-here";
    static final String SUPPLIED = "status.supplied";
    static final String CUSTOMER_RECALLED = "status.customer-recalled";

    /** The place is outside the item's way, but goods get there in ordinary ways too. */
    static final String OTHER_REGION = "place.other-region";

    /** A position in a city next to the territory. */
    static final String NEIGHBOURING = "place.neighbouring";

    /** A region or country of which the territory has only some cities. */
    static final String TOO_WIDE = "place.too-wide";

    /** A city of which the territory has only some counties. */
    static final String COUNTY_NEEDED = "place.county-needed";

    /** Far from the brand, which records its shipments and has none for this item. */
    static final String NOT_SHIPPED = "place.not-shipped";

    static final String IN_MARKET = "place.market";
    static final String ANYWHERE = "place.anywhere";
    static final String OWNED = "place.owned";

    static final String QUIET = "history.quiet";
    static final String AFTER_SALE = "history.after-sale";
    static final String REPEATED = "history.repeated";
    static final String SECOND_CLAIMS = "history.second-claims";
    static final String WIDESPREAD = "history.widespread";
    static final String EXPLAINED = "history.explained";
    static final String COPIED = "history.copied";
    static final String SHOWN_IN_PUBLIC = "history.public";
    static final String TESTER = "history.tester";
    static final String OFTEN = "history.often";
    static final String UNDER_REVIEW = "history.under-review";

    /** From this number on, checks are unusual for one item. */
    private static final int OFTEN_CHECKS = 10;

    /** Ten checks in a week leave at least so many points, after the daily limit and their fading. */
    private static final int OFTEN_POINTS = 35;

    /** From this number on, the page says that several people had the hidden code. */
    private static final int SEVERAL_CLAIMS = 2;

    static VerdictRules of(VerdictItemFacts facts, CheckLocation location) {
        Reason issued = new Reason(Question.ISSUED, Answer.FITS, "", "");
        List<Reason> reasons = new ArrayList<>(List.of(issued, status(facts), place(facts, location), history(facts)));
        facts.seal().unsealing().ifPresent(first -> {
            reasons.removeIf(reason -> reason.question() == Question.STATUS && reason.answer() == Answer.FITS);
            reasons.add(new Reason(Question.STATUS, Answer.DIFFERS, OPENED, first.openedOn()));
        });
        if (isHeld(facts)
                && reasons.stream().noneMatch(reason -> reason.detail().equals(HELD))) {
            reasons.add(new Reason(Question.STATUS, Answer.NOT_CHECKED, HELD, ""));
        }
        return new VerdictRules(state(facts, reasons), List.copyOf(reasons));
    }

    /** A hold says nothing more about an item that is recalled, or that should not be on the market at all. */
    private static boolean isHeld(VerdictItemFacts facts) {
        return facts.held()
                && facts.recall().isEmpty()
                && Set.of(ItemState.RELEASED, ItemState.SOLD, ItemState.CONSUMED)
                        .contains(facts.status());
    }

    /** A sold item stays SOLD. A loss or an expiry is the graver news, so it stays a MISMATCH. */
    private static boolean isOpened(VerdictItemFacts facts) {
        return facts.status().equals(ItemState.RELEASED)
                && facts.seal().unsealing().isPresent()
                && !facts.way().isGone()
                && !isExpiredUnsold(facts);
    }

    /** Checks the conditions in the order of {@link VerdictState}; the caller has handled mistyped and unknown codes. */
    private static VerdictState state(VerdictItemFacts facts, List<Reason> reasons) {
        if (facts.recall().isPresent()) {
            return VerdictState.RECALLED;
        } else if (facts.isStolen()) {
            return VerdictState.STOLEN;
        } else if (isRetiredUnsold(facts)) {
            return VerdictState.RETIRED;
        } else if (facts.status().equals(ItemState.CANCELLED) || facts.status().equals(ItemState.DESTROYED)) {
            return VerdictState.CANCELLED;
        } else if (facts.status().equals(ItemState.ISSUED) || facts.status().isEmpty()) {
            return VerdictState.NOT_RELEASED;
        } else if (isOpened(facts)) {
            return VerdictState.OPENED;
        } else if (facts.status().equals(ItemState.CONSUMED)
                || facts.way().isGone()
                || isExpiredUnsold(facts)
                || has(reasons, Question.PLACE, Answer.DIFFERS)) {
            return VerdictState.MISMATCH;
        } else if (facts.status().equals(ItemState.SOLD)) {
            return VerdictState.SOLD;
        } else if (has(reasons, Question.HISTORY, Answer.DIFFERS)) {
            return VerdictState.REPEATED;
        }
        return reasons.stream().allMatch(reason -> reason.answer() == Answer.FITS)
                ? VerdictState.MATCH
                : VerdictState.OPEN;
    }

    /** A sale stays true after the brand's last licence, and its buyer goes on reading it. */
    private static boolean isRetiredUnsold(VerdictItemFacts facts) {
        return facts.retired()
                && !facts.way().mark().stopsGoods()
                && !facts.status().equals(ItemState.SOLD);
    }

    private static boolean isExpiredUnsold(VerdictItemFacts facts) {
        return facts.status().equals(ItemState.RELEASED) && facts.label().isExpired();
    }

    private static boolean has(List<Reason> reasons, Question question, Answer answer) {
        return reasons.stream().anyMatch(reason -> reason.question() == question && reason.answer() == answer);
    }

    private static Reason status(VerdictItemFacts facts) {
        if (facts.recall().isPresent()) {
            return new Reason(Question.STATUS, Answer.DIFFERS, "status.recalled", "");
        }
        if (facts.isStolen()) {
            return new Reason(Question.STATUS, Answer.DIFFERS, "status.stolen", "");
        }
        if (isRetiredUnsold(facts)) {
            return new Reason(Question.STATUS, Answer.NOT_CHECKED, "status.retired", "");
        }
        if (facts.way().mark().stopsGoods()) {
            return new Reason(Question.STATUS, Answer.DIFFERS, LOST, "");
        }
        if (facts.way().missing()) {
            return new Reason(Question.STATUS, Answer.DIFFERS, MISSING, "");
        }
        if (isExpiredUnsold(facts)) {
            return new Reason(
                    Question.STATUS,
                    Answer.DIFFERS,
                    EXPIRED,
                    LotDates.text(facts.label().days().expires()));
        }
        return switch (facts.status()) {
            case ItemState.RELEASED -> released(facts);
            case ItemState.SOLD -> new Reason(Question.STATUS, Answer.DIFFERS, facts.supplied() ? SUPPLIED : SOLD, "");
            case ItemState.CANCELLED -> new Reason(Question.STATUS, Answer.DIFFERS, "status.cancelled", "");
            case ItemState.CONSUMED -> new Reason(Question.STATUS, Answer.DIFFERS, CONSUMED, facts.builtInto());
            case ItemState.DESTROYED -> new Reason(Question.STATUS, Answer.DIFFERS, "status.destroyed", "");
            default -> new Reason(Question.STATUS, Answer.DIFFERS, "status.issued", "");
        };
    }

    /** The status fits only while the item is not on hold, all shown parts are in order, the record is current, and the holder is authorised. */
    private static Reason released(VerdictItemFacts facts) {
        if (facts.held()) {
            return new Reason(Question.STATUS, Answer.NOT_CHECKED, HELD, "");
        } else if (facts.isInside(PublicPartView.Condition.RECALLED)) {
            return new Reason(Question.STATUS, Answer.NOT_CHECKED, PART_RECALLED, "");
        } else if (facts.isInside(PublicPartView.Condition.HELD)) {
            return new Reason(Question.STATUS, Answer.NOT_CHECKED, PART_HELD, "");
        } else if (facts.record().isStale()) {
            return new Reason(
                    Question.STATUS,
                    Answer.NOT_CHECKED,
                    "status.stale",
                    String.valueOf(facts.record().ageMinutes()));
        } else if (facts.way().partnerEnded()) {
            return new Reason(Question.STATUS, Answer.NOT_CHECKED, PARTNER_ENDED, "");
        }
        return new Reason(Question.STATUS, Answer.FITS, "status.released", "");
    }

    /** The place fits where the item was last recorded or sold and, before a sale, in the territory of its holder. A sold item may be anywhere. */
    private static Reason place(VerdictItemFacts facts, CheckLocation location) {
        if (facts.owner().isPresent()) {
            return new Reason(Question.PLACE, Answer.NOT_CHECKED, OWNED, "");
        } else if (facts.status().equals(ItemState.CONSUMED)
                || facts.supplied()
                || facts.way().mark() != GoodsMarkKind.NONE) {
            return new Reason(Question.PLACE, Answer.NOT_CHECKED, ANYWHERE, "");
        } else if (location.isEmpty()) {
            return new Reason(Question.PLACE, Answer.NOT_CHECKED, "place.not-asked", "");
        } else if (facts.sale().isPresent()) {
            return isAt(facts.lastPlace(), location)
                    ? new Reason(Question.PLACE, Answer.FITS, "place.fits", facts.lastRegion())
                    : new Reason(Question.PLACE, Answer.NOT_CHECKED, "place.sold-elsewhere", facts.lastRegion());
        }
        return placeBeforeSale(facts, location);
    }

    /** The arguments stay ISO codes, as programs expect them. */
    private static Reason placeBeforeSale(VerdictItemFacts facts, CheckLocation location) {
        ItemExpectedLocation way = facts.way();
        String last = facts.lastRegion();
        ItemExpectedLocation.Fit fit = way.fit(location);
        if (fit == ItemExpectedLocation.Fit.NEIGHBOUR) {
            return new Reason(Question.PLACE, Answer.NOT_CHECKED, NEIGHBOURING, last);
        } else if (fit == ItemExpectedLocation.Fit.OUTSIDE) {
            return new Reason(
                    Question.PLACE,
                    Answer.DIFFERS,
                    facts.isWithinReach(location.region()) ? OTHER_REGION : "place.elsewhere",
                    last);
        } else if (way.needsCity(location)) {
            return new Reason(Question.PLACE, Answer.NOT_CHECKED, TOO_WIDE, last);
        } else if (way.needsCounty(location)) {
            return new Reason(Question.PLACE, Answer.NOT_CHECKED, COUNTY_NEEDED, last);
        } else if (way.lacksShipmentTo(location)) {
            return new Reason(Question.PLACE, Answer.NOT_CHECKED, NOT_SHIPPED, last);
        }
        boolean inMarket =
                location.areas().anyMatch(area -> way.covers(area) || (!way.withPartner() && facts.isAtHome(area)));
        boolean atLastPlace =
                Regions.known(last) && Regions.known(location.region()) && isAt(facts.lastPlace(), location);
        // outside a partner's territory, only the last record lets a place fit
        if (atLastPlace || (!inMarket && way.withPartner() && !way.territory().isEmpty())) {
            return new Reason(Question.PLACE, Answer.FITS, "place.fits", last);
        }
        // goods leave a brand that records no shipments too
        return inMarket
                ? new Reason(Question.PLACE, Answer.FITS, IN_MARKET, location.region())
                : new Reason(Question.PLACE, Answer.NOT_CHECKED, "place.nothing-recorded", "");
    }

    /** Whether one of the consumer's cities is that of the place. Towns as close as Lyon and Villeurbanne count as one. */
    private static boolean isAt(String place, CheckLocation location) {
        String city = AdministrativeDivisions.city(place);
        return location.areas()
                .map(AdministrativeDivisions::city)
                .anyMatch(area -> AreaHierarchy.overlap(city, area)
                        || (AdministrativeDivisions.known(city)
                                && AdministrativeDivisions.known(area)
                                && AdministrativeDivisions.kilometres(city, area).stream()
                                        .anyMatch(kilometres -> kilometres <= NearestTownFinder.TOLERANCE_KILOMETRES)));
    }

    /** The answer depends on earlier checks, and on the brand's marks and alerts. It is the same for every consumer. */
    private static Reason history(VerdictItemFacts facts) {
        CodeCopyMark mark = facts.history().mark();
        SuspicionScore score = facts.history().score();
        String points = String.valueOf(Math.round(score.total()));
        if (mark == CodeCopyMark.COPIED) {
            return new Reason(Question.HISTORY, Answer.DIFFERS, COPIED, "");
        } else if (mark == CodeCopyMark.SHOWN_IN_PUBLIC) {
            return new Reason(Question.HISTORY, Answer.NOT_CHECKED, SHOWN_IN_PUBLIC, "");
        } else if (facts.way().mark() == GoodsMarkKind.TESTER) {
            return new Reason(Question.HISTORY, Answer.NOT_CHECKED, TESTER, "");
        } else if (score.level() == SuspicionLevel.RED) {
            return new Reason(Question.HISTORY, Answer.DIFFERS, WIDESPREAD, points);
        } else if (score.level() == SuspicionLevel.AMBER) {
            return new Reason(
                    Question.HISTORY,
                    Answer.DIFFERS,
                    score.secondClaims() >= SEVERAL_CLAIMS ? SECOND_CLAIMS : REPEATED,
                    points);
        }
        return belowAmber(facts);
    }

    /** One keen owner makes many checks too, so they warn only after a crowded day. */
    private static Reason belowAmber(VerdictItemFacts facts) {
        CheckHistory history = facts.history();
        boolean explained = history.mark() == CodeCopyMark.EXPLAINED;
        boolean often = explained
                ? history.score().total() >= OFTEN_POINTS && history.checks() >= OFTEN_CHECKS
                : history.checks() >= OFTEN_CHECKS || facts.checksSinceSale() >= ItemStanding.MANY_CHECKS;
        if (!explained
                && facts.checksSinceSale() >= OFTEN_CHECKS
                && history.score().crowdedDays() > 0) {
            return new Reason(Question.HISTORY, Answer.DIFFERS, AFTER_SALE, String.valueOf(facts.checksSinceSale()));
        } else if (often) {
            return new Reason(Question.HISTORY, Answer.NOT_CHECKED, OFTEN, String.valueOf(history.checks()));
        } else if (facts.doubted()) {
            return new Reason(Question.HISTORY, Answer.NOT_CHECKED, UNDER_REVIEW, "");
        }
        return new Reason(Question.HISTORY, Answer.FITS, explained ? EXPLAINED : QUIET, "");
    }
}
