package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.unsealing.ItemUnsealing;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The answer to a check of a code. Apart from the place and {@link #seenIn the browser}, it is the same for every consumer.
 *
 * @param code as typed; normalised when it is well-formed
 * @param item the issued item, if there is one
 * @param brand name of the brand, or ""
 * @param domain validated domain of the brand, or ""
 * @param product the brand's product data
 * @param reasons the questions and their answers, in the order of the page
 * @param journey the recorded events, oldest first
 * @param inside the parts that the brand shows to everyone
 * @param sale where and when it was sold
 * @param recall the recall in force
 * @param comparison the consumer's place and those of the item
 * @param standing status of the item, and how often it was checked
 * @param record the state of the read model
 * @param label what should be printed on the item
 */
public record Verdict(
        VerdictState state,
        String code,
        Optional<IssuedItem> item,
        String brand,
        String domain,
        Optional<ProductData> product,
        List<Reason> reasons,
        List<DatedJourneyStep> journey,
        List<PublicPartView> inside,
        Optional<Sale> sale,
        Optional<RecallInForce> recall,
        PlaceComparison comparison,
        ItemStanding standing,
        RecordFreshness record,
        ExpectedLabelContent label,
        PackVerdictReasons packs) {
    public Verdict {
        reasons = List.copyOf(reasons);
        journey = List.copyOf(journey);
        inside = List.copyOf(inside);
    }

    public static Verdict withoutItem(
            VerdictState state, String code, String brand, Optional<RecallInForce> recall, long now) {
        return new Verdict(
                state,
                code,
                Optional.empty(),
                brand,
                "",
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                recall,
                PlaceComparison.NONE,
                ItemStanding.NONE,
                new RecordFreshness(0, 0, now, List.of()),
                ExpectedLabelContent.NONE,
                PackVerdictReasons.NONE);
    }

    /** The consumer's area that was compared, or "". */
    public String place() {
        return comparison.consumer().area();
    }

    /** Whether a restore may have lost something that speaks against the item. */
    public boolean mayLackWarning() {
        return isSaid(VerdictWording.RECORDS_LOST) || isSaid(VerdictWording.WARNINGS_LOST);
    }

    /** Whether it was given without the database. */
    public boolean isWithoutDatabase() {
        return state == VerdictState.UNAVAILABLE || (item.isEmpty() && product.isEmpty() && !brand.isEmpty());
    }

    public Verdict with(VerdictState newState, Reason further) {
        return new Verdict(
                newState,
                code,
                item,
                brand,
                domain,
                product,
                Stream.concat(reasons.stream(), Stream.of(further)).toList(),
                journey,
                inside,
                sale,
                recall,
                comparison,
                standing,
                record,
                label,
                packs);
    }

    Verdict with(PackVerdictReasons ofPacks) {
        return new Verdict(
                state,
                code,
                item,
                brand,
                domain,
                product,
                reasons,
                journey,
                inside,
                sale,
                recall,
                comparison,
                standing,
                record,
                label,
                ofPacks);
    }

    /** Only the journey and its places. Steps are compared by identity, so it is equal only for items that share them in the cache of journeys. */
    public Verdict journeyAlone() {
        return new Verdict(
                VerdictState.OPEN,
                "",
                Optional.empty(),
                brand,
                "",
                Optional.empty(),
                reasons.stream()
                        .filter(reason -> reason.question() == Question.PLACE)
                        .toList(),
                journey,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                comparison,
                ItemStanding.NONE,
                new RecordFreshness(0, 0, 0, List.of()),
                ExpectedLabelContent.NONE,
                PackVerdictReasons.NONE);
    }

    /** The product as the item's label has it, which may be an earlier version than {@link #product}. */
    public Optional<ProductData> productAsReleased() {
        return label.asReleased().or(() -> product);
    }

    /**
     * The questions that are answered from the record. Whether the code belongs to this very item is a question that only the consumer can answer,
     * by comparing the item with its description.
     */
    public enum Question {
        /** Did the brand issue the code? The answer has a cryptographic proof. */
        ISSUED,
        /** Does the recorded status allow what the consumer is doing? The answer is an indication. */
        STATUS,
        /** Does the recorded place fit the consumer's place? The answer is an indication. */
        PLACE,
        /** Was the code checked as often as the code of a single item would be? The answer is an indication. */
        HISTORY,
        /** Did the item's NFC tag sign this check? Only items with a tag have this question. */
        TAG
    }

    public enum Answer {
        FITS,
        DIFFERS,
        NOT_CHECKED
    }

    /**
     * A question and its answer.
     *
     * @param detail key of a text that says more, or ""
     * @param argument for that text
     */
    public record Reason(Question question, Answer answer, String detail, String argument) {}

    /**
     * A recorded sale.
     *
     * @param day ISO 8601, at its place
     * @param city or ""
     * @param region ISO 3166-2
     */
    public record Sale(String day, String city, String region) {
        public String country() {
            return region.substring(0, 2);
        }

        /** The division of its city, if that is a known one. */
        public Optional<String> division() {
            return city.isEmpty() ? Optional.empty() : AdministrativeDivisions.of(region, city);
        }

        /** Its division or else its region. */
        public String area() {
            return division().orElse(AreaHierarchy.fromChain(region));
        }
    }

    /** The item's adopted serial, or "". */
    public String serial() {
        return argumentOf(PublicSerialLookup.ADOPTED);
    }

    /** Whether it is about a product only, because its serials can be guessed. */
    public boolean isGuessable() {
        return isSaid(PublicSerialLookup.GUESSABLE);
    }

    /** The events of the journey. */
    public List<ItemJourneyStep> events() {
        return journey.stream().map(DatedJourneyStep::event).toList();
    }

    /** The log indices of the shipments that were not taken back. */
    public List<Long> shipments() {
        return IntStream.range(0, journey.size())
                .filter(at ->
                        journey.get(at).event().act().equals("ship") && !DatedJourneyStep.isTakenBack(journey, at))
                .mapToObj(at -> journey.get(at).event().leafIndex())
                .toList();
    }

    public Optional<ItemOwnership> owner() {
        return ItemOwnership.of(events());
    }

    public Optional<ItemUnsealing> unsealing() {
        return standing.seal().unsealing();
    }

    /** The verdict for the browser that has this secret, which may be the one in which the item was opened. */
    public Verdict seenIn(String browserSecret) {
        return unsealing().filter(first -> first.wasIn(browserSecret, code)).isPresent()
                ? with(state, new Reason(Question.STATUS, Answer.FITS, VerdictRules.OPENED_HERE, ""))
                : this;
    }

    /** Whether another browser opened the item. */
    public boolean isOpenedInAnotherBrowser() {
        return unsealing().isPresent() && !isSaid(VerdictRules.OPENED_HERE);
    }

    /** Whether somebody else opened the item, and not just now at the consumer's table. */
    public boolean isOpenedByOthers() {
        return isOpenedByOthersThanAt(place());
    }

    /** @param area where the consumer is, or "" */
    public boolean isOpenedByOthersThanAt(String area) {
        return isOpenedInAnotherBrowser()
                && unsealing()
                        .filter(first -> !first.isRecent(record.checkedAt()) || first.isFarFrom(area))
                        .isPresent();
    }

    /** Whether the brand or the owner has reported the item as lost or stolen. */
    public boolean isLostOrStolen() {
        return state == VerdictState.STOLEN || isSaid(VerdictRules.LOST);
    }

    /** Whether the item counts as sold only because a buyer registered it. */
    public boolean isSoldByBuyersWord() {
        return sale.isPresent() && ItemOwnership.isSaleUnrecorded(events());
    }

    /** Whether the record shows that an earlier holder may know the hidden code. */
    public boolean isHiddenCodeKnown() {
        return journey.stream()
                .map(step -> step.event().act())
                .anyMatch(act -> act.equals("return") || act.equals("void"));
    }

    /** Whether one of the reasons has this detail. */
    boolean isSaid(String detail) {
        // a page asks very often, and a stream would cost more than the comparisons
        for (Reason reason : reasons) {
            if (reason.detail().equals(detail)) {
                return true;
            }
        }
        return false;
    }

    /** NOT_CHECKED also for a question that was not asked. */
    public Answer answerTo(Question question) {
        return reasons.stream()
                .filter(reason -> reason.question() == question)
                .map(Reason::answer)
                .findFirst()
                .orElse(Answer.NOT_CHECKED);
    }

    /** The argument of the reason with this detail, or "". */
    String argumentOf(String detail) {
        return reasons.stream()
                .filter(reason -> reason.detail().equals(detail))
                .map(Reason::argument)
                .findFirst()
                .orElse("");
    }

    public boolean isDisputed() {
        return owner().filter(owner -> owner.registration().disputedAt().isPresent())
                .isPresent();
    }

    /**
     * A reference for questions about this verdict: the first ten hex digits of a hash over the code, the state, the place, the height and the time.
     */
    public String reference() {
        String answered = String.join(
                "\n", code, state.name(), place(), String.valueOf(record.height()), String.valueOf(record.checkedAt()));
        String hex = Hash.over(answered.getBytes(StandardCharsets.UTF_8)).hex().toUpperCase(Locale.ROOT);
        return hex.substring(0, 5) + "-" + hex.substring(5, 10);
    }

    /** Whether its sale was to a manufacturer, and no buyer has registered it since. */
    public boolean isSupplied() {
        return isSaid(VerdictRules.SUPPLIED) && owner().isEmpty();
    }
}
