package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.unsealing.UnsealingObservation;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.text.Texts;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The texts of a verdict in one language, for pages and JSON. */
public final class VerdictWording {
    /** The details of reasons that a restore adds; their argument is the day of its backup. */
    public static final String RECORDS_LOST = "status.records-lost";

    public static final String DETAILS_LOST = "status.details-lost";
    public static final String WARNINGS_LOST = "status.warnings-lost";

    /** The detail of a reason without the database: the code's last check warned. Its argument is that warning's colour. */
    public static final String WARNED = "status.warned";

    private final Verdict verdict;
    private final Texts text;
    private final VerdictVariant variant;

    public VerdictWording(Verdict verdict, Texts text) {
        this.verdict = verdict;
        this.text = text;
        this.variant = VerdictVariant.of(verdict);
    }

    public Verdict verdict() {
        return verdict;
    }

    public Texts text() {
        return text;
    }

    VerdictVariant variant() {
        return variant;
    }

    /** red, amber, green, blue or grey. An item that a pack advises against is at least amber. */
    public String colour() {
        String colour = variant.colour();
        return verdict.packs().adviseAgainst() && !colour.equals("red") ? "amber" : colour;
    }

    /** The verdict in a few words: those of the variant, or else the name of the state. */
    public String label() {
        String own = "verdict." + variant.key() + ".label";
        return text.say(text.has(own) ? own : "verdict." + verdict.state() + ".label");
    }

    /** Whether nothing speaks against the item, although the answer is not green. */
    public boolean isReassuring() {
        return !verdict.packs().adviseAgainst()
                && !verdict.mayLackWarning()
                && !verdict.isSaid(VerdictRules.HELD)
                && List.of(
                                VerdictVariant.ON_RECORD,
                                VerdictVariant.NO_PLACES,
                                VerdictVariant.SOLD,
                                VerdictVariant.JUST_OPENED,
                                VerdictVariant.BUILT_IN,
                                VerdictVariant.SUPPLIED)
                        .contains(variant);
    }

    /** Whether the answer, a pack or a note advises caution. */
    public boolean warns() {
        return List.of("red", "amber").contains(colour()) || hasWarningNote();
    }

    /** Whether it warns of nothing but that the item has an owner. */
    public boolean warnsOnlyOfOwner() {
        return verdict.owner().isPresent()
                && variant.equals(VerdictVariant.ofSale(verdict))
                && !verdict.isOpenedByOthers()
                && !hasWarningNote();
    }

    /** Whether something stops the item or warns of it beside its state, such as a hold, a part inside, its expiry or a pack. */
    public boolean hasWarningNote() {
        return verdict.packs().findings().stream().anyMatch(finding -> !finding.isNote())
                || verdict.label().isExpired()
                || Stream.of(
                                VerdictRules.HELD,
                                VerdictRules.PART_HELD,
                                VerdictRules.PART_RECALLED,
                                VerdictRules.PARTNER_ENDED)
                        .anyMatch(verdict::isSaid)
                || verdict.inside().stream().anyMatch(part -> part.condition() != PublicPartView.Condition.IN_ORDER)
                || verdict.record().waiting().contains("recall");
    }

    /** Whether it has neither a warning nor a doubt. */
    public boolean isGoodNews() {
        return !warns()
                && (colour().equals("green") || isReassuring() || variant.equals(VerdictVariant.ofSale(verdict)));
    }

    /** The verdict in one word. A state alone does not say this: a good item is OPEN, and so is one that may have lost a warning. */
    public enum Assessment {
        CLEAR,
        DOUBT,
        WARNING
    }

    public Assessment assessment() {
        if (warns()) {
            return Assessment.WARNING;
        }
        return isGoodNews() && !verdict.mayLackWarning() ? Assessment.CLEAR : Assessment.DOUBT;
    }

    /** Whether the headline and the advice say that the record is not current. */
    public boolean isStale() {
        return variant.equals(VerdictVariant.STALE);
    }

    /** Also outside the territory, because a buyer would lie about their place if it cost the voucher. */
    public boolean earnsVoucher() {
        boolean ofPlace = isMeantForOtherRegion() || variant.equals(VerdictVariant.NOT_SHIPPED);
        return isGoodNews() || (ofPlace && !warns());
    }

    /** What is said about the consumer's place and those of the item. */
    public PlaceComparisonWording places() {
        return new PlaceComparisonWording(verdict, text);
    }

    public boolean isMeantForOtherRegion() {
        return List.of(VerdictVariant.OTHER_REGION, VerdictVariant.OTHER_MARKET).contains(variant);
    }

    /** The warnings of packs, and then the platform's own notes. */
    public List<String> notes() {
        return Stream.concat(
                        verdict.packs().findings().stream()
                                .filter(finding -> !finding.isNote())
                                .map(finding -> finding.in(text)),
                        ownNotes().stream())
                .toList();
    }

    /** The notes and the warnings about parts, for readers who are not shown what is inside. */
    public List<String> notesWithParts() {
        Stream<String> parts = verdict.inside().stream()
                .filter(part -> !warning(part).isEmpty())
                .map(part -> part.name() + ": " + warning(part));
        return Stream.concat(notes().stream(), parts).toList();
    }

    /** The platform's own notes. */
    public List<String> ownNotes() {
        return new VerdictNotes(this).all();
    }

    static boolean isOfRestore(Verdict.Reason reason) {
        return List.of(RECORDS_LOST, DETAILS_LOST, WARNINGS_LOST).contains(reason.detail());
    }

    /** What backs the owner's registration, as a sentence. */
    public Optional<String> backing() {
        return verdict.owner()
                .map(owner -> text.say("m.backing." + owner.registration().backing()));
    }

    /** The first sentence. */
    public String headline() {
        return variant.isAboutSeal()
                ? opened().orElseThrow()
                : text.say("verdict." + variant.key() + ".head", values());
    }

    /** When and where the item was opened, as a sentence. */
    public Optional<String> opened() {
        return verdict.unsealing()
                .map(first -> first.openedOn().isEmpty()
                        ? text.say("verdict.OPENED.no-day.head")
                        : text.say(
                                first.area().isEmpty() ? "verdict.OPENED.no-place.head" : "verdict.OPENED.head",
                                day(LocalDate.parse(first.openedOn())),
                                Regions.shortName(first.area(), text.language())));
    }

    /** What the record says of the code. For a sold item that is its sale, also where the headline speaks of something else. */
    public String recorded() {
        if (verdict.state() != VerdictState.SOLD || verdict.isSaid(VerdictRules.CUSTOMER_RECALLED)) {
            return headline();
        }
        VerdictVariant sale = verdict.sale().isPresent() && !verdict.isSupplied()
                ? VerdictVariant.SOLD
                : VerdictVariant.ofSale(verdict);
        return text.say("verdict." + sale.key() + ".head", sale());
    }

    /** What to do. */
    public String advice() {
        return verdict.recall().filter(RecallInForce::lacksWords).isPresent()
                ? text.say("verdict.RECALLED.general.text", verdict.brand())
                : text.say("verdict." + variant.key() + ".text", values());
    }

    /** The item's status in a few words. Where the headline has the sale or the opening, only the origin is left to say. */
    public String status() {
        List<Verdict.Reason> reasons = verdict.reasons().stream()
                .filter(reason -> reason.question() == Verdict.Question.STATUS)
                .toList();
        if (reasons.stream().allMatch(reason -> reason.answer() == Verdict.Answer.FITS)) {
            return text.say(verdict.standing().seal().isIntact() ? "page.row.sealed" : "page.row.unsold");
        }
        return variant.isAboutChecks() || isGoodNews()
                ? text.say("page.row.issued")
                : text.say("page.row.label", label());
    }

    /** Further facts of a sale: its day and place unless the headline has them, who stated it, and how often the code was checked since. */
    public List<String> aboutTheSale() {
        List<String> facts = new ArrayList<>();
        if (!recorded().equals(headline())) {
            facts.add(recorded());
        }
        backing().ifPresent(facts::add);
        if (backing().isEmpty() && verdict.state() == VerdictState.SOLD && verdict.isSoldByBuyersWord()) {
            facts.add(text.say("sale.unrecorded"));
        }
        if (countsSinceSale() && !variant.equals(VerdictVariant.OFTEN_SINCE_SALE)) {
            facts.add(text.say("sale.checks", verdict.standing().checksSinceSale()));
        }
        return facts;
    }

    /** Whether the checks since the sale stand in place of all earlier ones. */
    public boolean countsSinceSale() {
        return verdict.state() == VerdictState.SOLD
                && !verdict.isSaid(VerdictRules.SUPPLIED)
                && verdict.standing().checks() > 0;
    }

    /** Whether and when the code was checked before; empty for a code without an item. */
    public Optional<String> earlierChecks() {
        ItemStanding standing = verdict.standing();
        String first = standing.firstCheck();
        if (standing.checks() == 0 || first.isEmpty()) {
            return Optional.of(text.say("checks.first"))
                    .filter(any -> !standing.status().isEmpty() && !verdict.mayLackWarning());
        }
        return Optional.of(
                first.equals(standing.firstMonth())
                        ? text.say("checks.since-month", standing.checks(), text.month(YearMonth.parse(first)))
                        : text.say("checks.since-day", standing.checks(), day(localDayOf(LocalDate.parse(first)))));
    }

    /** Checks are counted by UTC days. East of Greenwich, one on the morning of the release would seem to come a day before it. */
    private LocalDate localDayOf(LocalDate checked) {
        return verdict.journey().stream()
                .findFirst()
                .map(DatedJourneyStep::day)
                .filter(checked.plusDays(1)::equals)
                .orElse(checked);
    }

    private Object[] values() {
        if (variant.isAboutChecks()) {
            return repeated(verdict.standing());
        } else if (variant.equals(VerdictVariant.HELD)) {
            return new Object[] {verdict.brand()};
        }
        return switch (verdict.state()) {
            case SOLD ->
                variant.equals(VerdictVariant.OFTEN_SINCE_SALE)
                        ? new Object[] {verdict.standing().checksSinceSale()}
                        : sale();
            case RECALLED ->
                verdict.recall().map(recall -> recall(recall.in(text))).orElseGet(() -> new Object[] {"", "", ""});
            case MISMATCH ->
                new Object[] {
                    verdict.argumentOf(VerdictRules.CONSUMED),
                    verdict.brand(),
                    Regions.shortName(verdict.place(), text.language()),
                    expiry()
                };
            default -> new Object[] {verdict.brand()};
        };
    }

    private Object[] sale() {
        return verdict.sale()
                .map(sale -> new Object[] {
                    day(LocalDate.parse(sale.day())),
                    "",
                    Regions.cityOrRegion(sale.city(), sale.region(), text.language())
                })
                .orElseGet(() -> new Object[] {"", "", ""});
    }

    Object[] recall(RecallInForce recall) {
        // a restore may have lost the name of a lot; the words for a unit need none
        String scope = recall.subject().isEmpty() ? "unit" : recall.scope();
        return new Object[] {
            text.say("recall.subject." + scope, recall.subject()),
            unpunctuated(recall.reason()),
            recall.remedy().isEmpty() ? text.say("recall.remedy") : unpunctuated(recall.remedy())
        };
    }

    private Object[] repeated(ItemStanding standing) {
        String month = standing.firstMonth().isEmpty() ? "" : text.month(YearMonth.parse(standing.firstMonth()));
        return new Object[] {standing.checks(), standing.regions(), month, verdict.brand()};
    }

    /** The number of pieces inside, when they were built in, and their maker as far as it is public. */
    public String inside(PublicPartView part) {
        String first = day(part.builtIn().first());
        String last = day(part.builtIn().last());
        String maker = part.maker() == PublicPartView.Maker.UNTOLD
                ? ""
                : " · " + text.say("inside.maker." + part.maker(), verdict.brand());
        return part.unit().amount(part.pieces()).orElseGet(() -> text.say("inside.pieces", part.pieces())) + " · "
                + (part.used() ? text.say("inside.used") + " · " : "")
                + (first.equals(last) ? text.say("inside.day", first) : text.say("inside.days", first, last)) + maker;
    }

    /** The text about a recalled or held part, or "". */
    public String warning(PublicPartView part) {
        return part.condition() == PublicPartView.Condition.IN_ORDER
                ? ""
                : text.say(part.onSuppliersNotice() ? "inside.notice" : "inside." + part.condition(), verdict.brand());
    }

    /** What happened at a step of the journey. */
    public String act(DatedJourneyStep step) {
        return text.say(
                isPurchase(step)
                        ? "act.purchase"
                        : "act."
                                + step.aboutSeal()
                                        .map(UnsealingObservation::kind)
                                        .orElse(step.event().act()));
    }

    /** Who stated a step. The brand only carries what an owner signs or says. */
    public String author(DatedJourneyStep step) {
        if (ItemOwnership.ACTS.contains(step.event().act()) || isPurchase(step)) {
            return text.say("journey.owner");
        } else if (step.aboutSeal().equals(Optional.of(UnsealingObservation.OPENED))) {
            return text.say("journey.consumer");
        }
        return step.byBrand() ? verdict.brand() : text.say("journey.partner");
    }

    private boolean isPurchase(DatedJourneyStep step) {
        return ItemOwnership.purchases(verdict.events()).contains(step.event());
    }

    /** The answer as it is marked. A buyer expects a sale, or a part inside its product, so those get no cross. */
    public Verdict.Answer answer(Verdict.Reason reason) {
        return List.of(VerdictRules.SOLD, VerdictRules.SUPPLIED, VerdictRules.CONSUMED, VerdictRules.OPENED)
                                .contains(reason.detail())
                        && colour().equals("blue")
                ? Verdict.Answer.FITS
                : reason.answer();
    }

    /** A question's answer as a sentence. */
    public String why(Verdict.Reason reason) {
        if (isOfRestore(reason)) {
            return text.say("why." + reason.detail(), day(LocalDate.parse(reason.argument())));
        } else if (reason.detail().equals(VerdictRules.OPENED)) {
            return opened().orElseThrow();
        } else if (reason.detail().equals(VerdictRules.PART_HELD) && VerdictVariant.isOnlyOfSuppliers(verdict)) {
            return text.say("why.status.part-notice");
        }
        return switch (reason.question()) {
            case ISSUED ->
                text.say(
                        reason.detail().startsWith("serial.") ? "why." + reason.detail() : "why.issued",
                        verdict.brand(),
                        reason.argument());
            case STATUS ->
                text.say(
                        "why." + reason.detail(),
                        reason.detail().equals(VerdictRules.EXPIRED) ? expiry() : reason.argument());
            case PLACE -> places().why(reason);
            case TAG -> text.say("why." + reason.detail(), reason.argument());
            case HISTORY -> history(reason.detail(), verdict.standing());
        };
    }

    /** Many checks are stated as a plain number, also where they are no warning. */
    private String history(String detail, ItemStanding standing) {
        boolean many = detail.equals(VerdictRules.QUIET) && standing.checks() >= ItemStanding.MANY_CHECKS;
        return text.say(
                "why." + (many ? VerdictRules.REPEATED : detail),
                standing.checks(),
                standing.regions(),
                standing.checksSinceSale());
    }

    /** An area's full name, or "". */
    public String place(String area) {
        return area.isEmpty() ? "" : Regions.name(area, text.language());
    }

    /** The day of a time in milliseconds since 1970: that of its step, if it is the block of one, else that of UTC. */
    public String day(long millis) {
        return day(verdict.journey().stream()
                .filter(step -> step.event().blockTime() == millis)
                .map(DatedJourneyStep::day)
                .reduce((earlier, later) -> later)
                .orElseGet(() -> TimeZones.day(millis, "")));
    }

    String expiry() {
        return verdict.label().days().expires().map(this::day).orElse("");
    }

    public String day(LocalDate date) {
        return text.day(date);
    }

    /** Removes the final full stop, because the surrounding sentence has its own. */
    private static String unpunctuated(String sentence) {
        return sentence.trim().replaceAll("[.。]+$", "");
    }
}
