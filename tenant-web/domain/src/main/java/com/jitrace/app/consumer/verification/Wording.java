package com.jitrace.app.consumer.verification;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.supply.assembly.ShownPart;
import com.jitrace.app.sync.readmodel.Owner;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The texts of a verdict in one language, for pages and JSON. */
public record Wording(Verdict verdict, Texts text) {
    private static final Map<State, String> COLOURS = Map.ofEntries(
            Map.entry(State.RECALLED, "red"),
            Map.entry(State.STOLEN, "red"),
            Map.entry(State.UNKNOWN, "red"),
            Map.entry(State.CANCELLED, "red"),
            Map.entry(State.NOT_RELEASED, "red"),
            Map.entry(State.MISMATCH, "amber"),
            Map.entry(State.SOLD, "amber"),
            Map.entry(State.REPEATED, "amber"),
            Map.entry(State.OPEN, "blue"),
            Map.entry(State.MATCH, "green"),
            Map.entry(State.YOURS, "green"),
            Map.entry(State.RETIRED, "grey"),
            Map.entry(State.MISTYPED, "grey"),
            Map.entry(State.UNAVAILABLE, "grey"));

    /** red, amber, green, blue or grey. */
    public String colour() {
        return COLOURS.getOrDefault(verdict.state(), "grey");
    }

    /** The name of the state. */
    public String label() {
        return text.say("verdict." + verdict.state() + ".label");
    }

    /** Notes about an announced recovery, uncertified acts and, if it matters, the age of the record. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        verdict.owner()
                .flatMap(Owner::recovery)
                .ifPresent(recovery -> notes.add(text.say("note.recovery", day(recovery.from()))));
        if (LabelText.suggestsOtherKeyboard(verdict.code())) {
            notes.add(text.say("receiving.keyboard"));
        }
        verdict.record().waiting().forEach(act -> notes.add(text.say("note.waiting", text.say("act." + act))));
        if (verdict.record().still()) {
            notes.add(text.say("note.still"));
        }
        if (verdict.record().ageIsSaid()) {
            notes.add(text.say("note.age", verdict.record().ageMinutes()));
        } else if (verdict.record().still()) {
            notes.add(text.say("note.age-seconds", verdict.record().ageSeconds()));
        }
        return notes;
    }

    /**
     * The first sentence. Soon after a sale it addresses the buyer, who is the most likely person to scan the code; otherwise it describes the code.
     */
    public String headline() {
        return isJustSold() ? text.say("verdict.SOLD.fresh.head") : recorded();
    }

    /** What the record says of the code, the same for every consumer. */
    public String recorded() {
        return text.say("verdict." + variant() + ".head", values());
    }

    /** The second part: at most one more sentence and one instruction. */
    public String advice() {
        return isJustSold()
                ? text.say("verdict.SOLD.fresh.text", recorded())
                : text.say("verdict." + variant() + ".text", values());
    }

    private boolean isJustSold() {
        return verdict.state() == State.SOLD
                && verdict.owner().isEmpty()
                && verdict.sale()
                        .filter(sale -> sale.isFresh(verdict.record().checkedAt()))
                        .isPresent();
    }

    private String variant() {
        return switch (verdict.state()) {
            case SOLD -> verdict.sale().isEmpty() ? "SOLD.owned" : cityOfSale().isEmpty() ? "SOLD.nocity" : "SOLD";
            case REPEATED -> verdict.standing().regions() < 2 ? "REPEATED.oneplace" : "REPEATED";
            case OPEN -> open();
            default -> verdict.state().name();
        };
    }

    /** The text for OPEN; it asks for the consumer's place only when none was given. */
    private String open() {
        if (verdict.record().isStale()) {
            return "OPEN.stale";
        } else if (verdict.isSaid(VerdictRules.PART_RECALLED)) {
            return "OPEN.part-recalled";
        } else if (verdict.isSaid(VerdictRules.PART_HELD)) {
            return "OPEN.part-held";
        }
        return verdict.place().isEmpty() ? "OPEN" : "OPEN.noplace";
    }

    private String cityOfSale() {
        return verdict.sale()
                .filter(sale -> !Regions.isCalled(sale.region(), sale.city()))
                .map(Verdict.Sale::city)
                .orElse("");
    }

    private Object[] values() {
        return switch (verdict.state()) {
            case SOLD ->
                verdict.sale()
                        .map(sale -> new Object[] {day(LocalDate.parse(sale.day())), sale.city(), place(sale.region())})
                        .orElseGet(() -> new Object[] {"", "", ""});
            case RECALLED ->
                verdict.recall()
                        .map(recall -> recall(recall.in(text.language())))
                        .orElseGet(() -> new Object[] {"", "", ""});
            case REPEATED -> repeated(verdict.standing());
            case MISMATCH -> new Object[] {mismatch()};
            case OPEN -> new Object[] {verdict.brand(), verdict.record().ageMinutes()};
            default -> new Object[] {verdict.brand(), verdict.fitting()};
        };
    }

    private Object[] recall(Verdict.Recall recall) {
        return new Object[] {
            text.say("recall.subject." + recall.scope(), recall.subject()),
            unpunctuated(recall.reason()),
            recall.remedy().isEmpty() ? text.say("recall.remedy") : unpunctuated(recall.remedy())
        };
    }

    private Object[] repeated(Verdict.Standing standing) {
        String month = standing.firstMonth().isEmpty() ? "" : month(YearMonth.parse(standing.firstMonth()));
        return new Object[] {standing.checks(), standing.regions(), month};
    }

    private String mismatch() {
        return verdict.reasons().stream()
                .filter(reason -> reason.answer() == Verdict.Answer.DIFFERS && text.has("mismatch." + reason.detail()))
                .findFirst()
                .map(reason ->
                        text.say("mismatch." + reason.detail(), place(verdict.place()), place(reason.argument())))
                .orElseGet(() -> text.say("mismatch.other"));
    }

    /** The number of pieces inside, when they were built in, and their maker as far as it is public. */
    public String inside(ShownPart part) {
        String first = day(part.builtIn().first());
        String last = day(part.builtIn().last());
        String maker = part.maker() == ShownPart.Maker.UNTOLD
                ? ""
                : " · " + text.say("inside.maker." + part.maker(), verdict.brand());
        return text.say("inside.pieces", part.pieces()) + " · "
                + (first.equals(last) ? text.say("inside.day", first) : text.say("inside.days", first, last)) + maker;
    }

    /** The text about a recalled or held part, or "". */
    public String warning(ShownPart part) {
        return part.condition() == ShownPart.Condition.IN_ORDER
                ? ""
                : text.say("inside." + part.condition(), verdict.brand());
    }

    /** What happened at a step of the journey. */
    public String act(Verdict.Step step) {
        return text.say(
                isPurchase(step) ? "act.purchase" : "act." + step.event().act());
    }

    /** Who stated a step. The brand only carries what an owner signs or says. */
    public String author(Verdict.Step step) {
        if (Owner.ACTS.contains(step.event().act()) || isPurchase(step)) {
            return text.say("journey.owner");
        }
        return step.byBrand() ? verdict.brand() : text.say("journey.partner");
    }

    private boolean isPurchase(Verdict.Step step) {
        return Owner.purchases(verdict.events()).contains(step.event());
    }

    /** A question's answer as a sentence. */
    public String why(Verdict.Reason reason) {
        return switch (reason.question()) {
            case ISSUED -> text.say("why.issued", verdict.brand());
            case STATUS -> text.say("why." + reason.detail(), reason.argument());
            case PLACE ->
                reason.detail().equals("place.elsewhere") && reason.argument().isEmpty()
                        ? text.say("why.place.no-market", place(verdict.place()))
                        : text.say("why." + reason.detail(), place(verdict.place()), place(reason.argument()));
            case HISTORY ->
                text.say(
                        "why." + reason.detail(),
                        verdict.standing().checks(),
                        verdict.standing().regions());
        };
    }

    /** A region's name with its country, or "". */
    public String place(String region) {
        return region.isEmpty() ? "" : Regions.name(region, text.language());
    }

    /** The day (UTC) of a time in milliseconds since 1970. */
    public String day(long millis) {
        return day(LocalDate.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC));
    }

    private String day(LocalDate date) {
        return DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG)
                .withLocale(text.language().locale())
                .format(date);
    }

    private String month(YearMonth month) {
        Locale locale = text.language().locale();
        String pattern = text.language() == Language.CHINESE ? "uuuu年M月" : "MMMM uuuu";
        return DateTimeFormatter.ofPattern(pattern, locale).format(month);
    }

    /** Removes the final full stop, because the surrounding sentence has its own. */
    private static String unpunctuated(String sentence) {
        return sentence.trim().replaceAll("[.。]+$", "");
    }
}
