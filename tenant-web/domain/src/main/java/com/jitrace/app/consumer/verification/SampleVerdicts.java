package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.unsealing.ItemUnsealing;
import com.jitrace.app.consumer.unsealing.SealStatus;
import com.jitrace.app.consumer.verification.Verdict.Answer;
import com.jitrace.app.consumer.verification.Verdict.Question;
import com.jitrace.app.consumer.verification.Verdict.Reason;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.sync.readmodel.ItemState;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Sample verdicts for every state, with which a brand can preview its page. They name no real item. */
public final class SampleVerdicts {
    /** Shown in place of a code. */
    public static final String CODE = "SAMPLE";

    private static final String REGION = "DE-HH";
    private static final String CITY = "Hamburg";
    private static final String ELSEWHERE = "US-NY";
    private static final int CHECKS = 14;
    private static final int REGIONS = 5;

    private SampleVerdicts() {}

    /**
     * The brand and the product of the preview.
     *
     * @param item any issued item of the product; only its batch's reference is used, to find the pictures
     * @param inside the parts that the product's page shows
     */
    public record Subject(
            String brand,
            String domain,
            Optional<ProductData> product,
            Optional<IssuedItem> item,
            List<PublicPartView> inside) {}

    /** A sample verdict of this state at the given time. */
    public static Verdict of(VerdictState state, Subject subject, long now) {
        boolean known =
                state != VerdictState.UNKNOWN && state != VerdictState.MISTYPED && state != VerdictState.UNAVAILABLE;
        String day =
                Instant.ofEpochMilli(now).atOffset(ZoneOffset.UTC).toLocalDate().toString();
        String month = YearMonth.from(Instant.ofEpochMilli(now).atOffset(ZoneOffset.UTC))
                .toString();
        boolean checked = state == VerdictState.MATCH || state == VerdictState.MISMATCH;
        return new Verdict(
                state,
                CODE,
                known ? subject.item() : Optional.empty(),
                known ? subject.brand() : "",
                known ? subject.domain() : "",
                known ? subject.product() : Optional.empty(),
                known ? reasons(state, day) : List.of(),
                List.of(),
                known ? subject.inside() : List.of(),
                state == VerdictState.SOLD ? Optional.of(new Verdict.Sale(day, CITY, REGION)) : Optional.empty(),
                state == VerdictState.RECALLED
                        ? Optional.of(new RecallInForce(
                                "product",
                                subject.product().map(ProductData::name).orElse(subject.brand()),
                                "…",
                                ""))
                        : Optional.empty(),
                checked ? PlaceComparison.at(state == VerdictState.MATCH ? REGION : ELSEWHERE) : PlaceComparison.NONE,
                standing(state, month, new ItemUnsealing(now, day, REGION, "")),
                new RecordFreshness(0, 0, now, List.of()),
                ExpectedLabelContent.NONE,
                PackVerdictReasons.NONE);
    }

    private static ItemStanding standing(VerdictState state, String month, ItemUnsealing unsealing) {
        return switch (state) {
            case REPEATED -> new ItemStanding(ItemState.RELEASED, "", CHECKS, REGIONS, month, 0);
            case SOLD -> new ItemStanding(ItemState.SOLD, "", 1, 1, month, 1);
            case OPENED ->
                new ItemStanding(ItemState.RELEASED, "", 1, 1, month, 0, new SealStatus(true, Optional.of(unsealing)));
            default -> ItemStanding.NONE;
        };
    }

    private static List<Reason> reasons(VerdictState state, String day) {
        return List.of(
                new Reason(Question.ISSUED, Answer.FITS, "", ""), status(state, day), place(state), history(state));
    }

    private static Reason status(VerdictState state, String day) {
        return switch (state) {
            case RECALLED -> new Reason(Question.STATUS, Answer.DIFFERS, "status.recalled", "");
            case STOLEN -> new Reason(Question.STATUS, Answer.DIFFERS, "status.stolen", "");
            case RETIRED -> new Reason(Question.STATUS, Answer.NOT_CHECKED, "status.retired", "");
            case CANCELLED -> new Reason(Question.STATUS, Answer.DIFFERS, "status.cancelled", "");
            case NOT_RELEASED -> new Reason(Question.STATUS, Answer.DIFFERS, "status.issued", "");
            case OPENED -> new Reason(Question.STATUS, Answer.DIFFERS, VerdictRules.OPENED, day);
            case SOLD -> new Reason(Question.STATUS, Answer.DIFFERS, "status.sold", "");
            default -> new Reason(Question.STATUS, Answer.FITS, "status.released", "");
        };
    }

    private static Reason place(VerdictState state) {
        return switch (state) {
            case MATCH -> new Reason(Question.PLACE, Answer.FITS, "place.fits", REGION);
            case MISMATCH -> new Reason(Question.PLACE, Answer.DIFFERS, "place.elsewhere", REGION);
            default -> new Reason(Question.PLACE, Answer.NOT_CHECKED, "place.not-asked", "");
        };
    }

    private static Reason history(VerdictState state) {
        return state == VerdictState.REPEATED
                ? new Reason(Question.HISTORY, Answer.DIFFERS, "history.repeated", "")
                : new Reason(Question.HISTORY, Answer.FITS, "history.quiet", "");
    }
}
