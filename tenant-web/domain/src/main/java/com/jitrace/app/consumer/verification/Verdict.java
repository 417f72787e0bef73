package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.unsealing.ItemUnsealing;
import com.jitrace.app.consumer.unsealing.SealStatus;
import com.jitrace.app.consumer.unsealing.UnsealingObservation;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
        List<Step> journey,
        List<PublicPartView> inside,
        Optional<Sale> sale,
        Optional<Recall> recall,
        PlaceComparison comparison,
        Standing standing,
        Record record,
        ExpectedLabelContent label,
        PackVerdictReasons packs) {
    public Verdict {
        reasons = List.copyOf(reasons);
        journey = List.copyOf(journey);
        inside = List.copyOf(inside);
    }

    public static Verdict withoutItem(
            VerdictState state, String code, String brand, Optional<Recall> recall, long now) {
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
                Standing.NONE,
                new Record(0, 0, now, List.of()),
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
                Standing.NONE,
                new Record(0, 0, 0, List.of()),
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
     * One recorded event.
     *
     * @param event the certified event
     * @param city opened from its commitment, or ""
     * @param byBrand whether the brand itself recorded it; otherwise an authorised partner did
     * @param day at its place
     */
    public record Step(ItemJourneyStep event, String city, boolean byBrand, LocalDate day) {
        /** Whether this step of a journey is a shipment that its sender corrected at once. */
        public static boolean isTakenBack(List<Step> steps, int at) {
            ItemJourneyStep event = steps.get(at).event();
            return event.act().equals("ship")
                    && at + 1 < steps.size()
                    && steps.get(at + 1).event().act().equals("correct")
                    && steps.get(at + 1).event().author().equals(event.author());
        }

        /** What it says of the item's seal, if anything. */
        public Optional<UnsealingObservation> aboutSeal() {
            return UnsealingObservation.of(event, byBrand);
        }

        /** The division of its city, if that is a known one. */
        public Optional<String> division() {
            return city.isEmpty() ? Optional.empty() : AdministrativeDivisions.of(event.region(), city);
        }

        /** Its division or else its region; "" without a place. */
        public String area() {
            return division().orElse(AreaHierarchy.fromChain(event.region()));
        }
    }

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

    /**
     * A recall in force.
     *
     * @param scope product, lot, batch, unit or items
     * @param subject name of the product, label of the lot, or the batch's ref; "" for a unit
     * @param reason what is wrong, in the brand's words
     * @param remedy what to do, in the brand's words
     * @param translations by the language's tag
     */
    public record Recall(
            String scope, String subject, String reason, String remedy, Map<String, RecallNotice> translations) {
        public Recall(String scope, String subject, String reason, String remedy) {
            this(scope, subject, reason, remedy, Map.of());
        }

        /** Whether only the chain's short code is at hand in place of the brand's words. */
        boolean lacksWords() {
            return remedy.isEmpty() && reason.matches("[a-z0-9-]*");
        }

        Recall in(Texts reader) {
            return reader.pick(translations.keySet(), reason + remedy)
                    .map(translations::get)
                    .map(words -> new Recall(scope, subject, words.reason(), words.remedy()))
                    .orElse(this);
        }
    }

    /**
     * The item's status and its checks.
     *
     * @param status in the record, or "" without an item
     * @param lot its label, or ""
     * @param checks how often the code was checked
     * @param regions number of different regions that were chosen
     * @param firstCheck its day, or only its month, ISO 8601; or ""
     * @param checksSinceSale 0 for an item that is not sold
     */
    public record Standing(
            String status,
            String lot,
            int checks,
            int regions,
            String firstCheck,
            int checksSinceSale,
            SealStatus seal) {
        /** From this number on, checks are more than a buyer and a few friends make. */
        static final int MANY_CHECKS = 6;

        /** For a verdict without an item. */
        public static final Standing NONE = new Standing("", "", 0, 0, "", 0);

        /** For a product whose hidden codes do not mean "opened". */
        public Standing(String status, String lot, int checks, int regions, String firstCheck, int checksSinceSale) {
            this(status, lot, checks, regions, firstCheck, checksSinceSale, SealStatus.UNWATCHED);
        }

        public String firstMonth() {
            return CheckHistory.month(firstCheck);
        }
    }

    /**
     * The state of the read model from which the verdict comes.
     *
     * @param height of the last certified block in the read model; 0 = none
     * @param blockTime of that block, milliseconds since 1970, UTC
     * @param checkedAt milliseconds since 1970, UTC
     * @param waiting acts of the brand about this item that are not certified yet
     * @param still whether the network certifies no blocks at the moment
     */
    public record Record(long height, long blockTime, long checkedAt, List<String> waiting, boolean still) {
        /** From this age on, the page shows the age of the record. An idle chain certifies a block every minute. */
        public static final long AGE_SAID_MILLIS = 120_000;

        /** From this age on, no verdict is green. */
        public static final long STALE_MILLIS = 600_000;

        private static final long SECOND_MILLIS = 1_000;
        private static final long MINUTE_MILLIS = 60_000;

        public Record {
            waiting = List.copyOf(waiting);
        }

        /** With a network that certifies blocks. */
        public Record(long height, long blockTime, long checkedAt, List<String> waiting) {
            this(height, blockTime, checkedAt, waiting, false);
        }

        /** Age of the record in whole seconds, 0 when there is none. */
        public long ageSeconds() {
            return blockTime == 0 ? 0 : Math.max(0, checkedAt - blockTime) / SECOND_MILLIS;
        }

        /** Age of the record in whole minutes, 0 when there is none. */
        public long ageMinutes() {
            return blockTime == 0 ? 0 : Math.max(0, checkedAt - blockTime) / MINUTE_MILLIS;
        }

        public boolean ageIsSaid() {
            return blockTime > 0 && checkedAt - blockTime >= AGE_SAID_MILLIS;
        }

        public boolean isStale() {
            return blockTime > 0 && checkedAt - blockTime >= STALE_MILLIS;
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
        return journey.stream().map(Step::event).toList();
    }

    /** The log indices of the shipments that were not taken back. */
    public List<Long> shipments() {
        return IntStream.range(0, journey.size())
                .filter(at -> journey.get(at).event().act().equals("ship") && !Step.isTakenBack(journey, at))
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
        return reasons.stream().anyMatch(reason -> reason.detail().equals(detail));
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
