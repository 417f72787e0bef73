package com.jitrace.app.web.console.goods;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.outcome.ChainRefusalExplainer;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.web.console.form.PlaceForm;
import com.jitrace.app.web.console.insight.PartyPlaceAndTimeWording;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PostRecordingWarnings;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows the result of a movement: the number of recorded items, or the obstacles with the goods concerned. */
@RequestScoped
public class MovementResultMessages {
    private static final int REFUSALS_SHOWN_MAX = 10;

    private final ConsolePageContext consolePageContext;
    private final PartyPlaceAndTimeWording partyPlaceAndTimeWording;
    private final PostRecordingWarnings postRecordingWarnings;

    @Inject
    MovementResultMessages(
            ConsolePageContext consolePageContext,
            PartyPlaceAndTimeWording partyPlaceAndTimeWording,
            PostRecordingWarnings postRecordingWarnings) {
        this.postRecordingWarnings = postRecordingWarnings;
        this.consolePageContext = consolePageContext;
        this.partyPlaceAndTimeWording = partyPlaceAndTimeWording;
    }

    /** Goes to the page with a message about the act, or stays and shows what is wrong. */
    public @Nullable String tell(String page, String act, RecordingResult recorded) {
        if (recorded instanceof RecordingResult.Waiting waiting
                && !waiting.leftOut().isEmpty()) {
            String names = waiting.leftOut().stream()
                    .limit(REFUSALS_SHOWN_MAX)
                    .map(goods -> consolePageContext.items(goods.toString()))
                    .collect(Collectors.joining(", "));
            int items =
                    waiting.leftOut().stream().mapToInt(ItemRangeOrUnit::count).sum();
            return consolePageContext.go(
                    page,
                    "goods.recorded.in-part",
                    waiting.items(),
                    items,
                    waiting.leftOut().size() > REFUSALS_SHOWN_MAX ? names + " …" : names);
        } else if (recorded instanceof RecordingResult.Waiting waiting) {
            warnOf(waiting.findings());
            return consolePageContext.go(
                    page,
                    waiting.outboxIds().isEmpty() && waiting.items() > 0
                            ? "goods.recorded.off-chain"
                            : "goods.recorded." + act,
                    waiting.items(),
                    waiting.unit().map(RecordingResult.Unit::label).orElse(""));
        }
        RecordingResult.NotRecorded not = (RecordingResult.NotRecorded) recorded;
        not.refusals().stream().limit(REFUSALS_SHOWN_MAX).forEach(this::show);
        int more = not.refusals().size() - REFUSALS_SHOWN_MAX;
        return more > 0 ? consolePageContext.refuse(consolePageContext.say("goods.more-troubles", more)) : null;
    }

    private void show(MovementRefusal refusal) {
        if (refusal.region().isPresent()) {
            consolePageContext.refuseAt(consolePageContext.parameter("place-field"), sentence(refusal));
        } else {
            consolePageContext.refuse(sentence(refusal));
        }
    }

    private String sentence(MovementRefusal refusal) {
        return refusal.blocked()
                .map(blocked -> sentence(refusal, blocked))
                .orElseGet(() -> (List.of("", MovementRefusal.TIME).contains(refusal.subject())
                                ? ""
                                : consolePageContext.items(refusal.subject()) + ": ")
                        + refusal.sentence(consolePageContext.text()));
    }

    private String sentence(MovementRefusal refusal, MovementObstacle blocked) {
        String other = blocked.why().namesParty() ? partyPlaceAndTimeWording.party(blocked.other()) : blocked.other();
        return refusal.sentence(
                consolePageContext.text(),
                name(blocked.goods()),
                blocked.goods().count(),
                other);
    }

    /** Shows them on the next page. */
    public void warnOf(List<PackFinding> findings) {
        postRecordingWarnings.keep(findings.stream()
                .map(finding -> finding.text().in(consolePageContext.text().language()))
                .toList());
    }

    /** The validators' finding about the goods, as a sentence. */
    String sentence(ChainRefusalExplainer.Said said) {
        return consolePageContext.say(
                said.some() ? "goods.said-some" : "goods.said",
                name(said.goods()),
                consolePageContext.say("goods.said." + said.finding().name()));
    }

    /** The goods in words, with items counted from 1. */
    private String name(ItemRangeOrUnit goods) {
        if (!goods.isItems()) {
            return consolePageContext.say("goods.named-unit", goods.unit());
        }
        return consolePageContext.say(
                goods.count() == 1 ? "goods.named-item" : "goods.named-items",
                goods.ref().value(),
                String.valueOf(goods.first() + 1),
                String.valueOf(goods.last() + 1));
    }

    /** Shows that the place is unknown, with similar ones. */
    public @Nullable String noPlace(PlaceForm place) {
        String near = place.meant(consolePageContext.text().language());
        String typed = place.typed();
        return consolePageContext.refuseAt(
                consolePageContext.parameter("place-field"),
                near.isEmpty()
                        ? consolePageContext.say("goods.place-unknown", typed)
                        : consolePageContext.say("goods.place-which", typed, near));
    }
}
