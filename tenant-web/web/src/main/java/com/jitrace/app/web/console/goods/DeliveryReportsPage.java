package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.delivery.DamagedOrMissingPieces;
import com.jitrace.app.goods.delivery.DeliveryDiscrepancyDecision;
import com.jitrace.app.goods.delivery.DiscrepancySettlementService;
import com.jitrace.app.goods.delivery.ReportedPieceState;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.console.form.ItemNumberIndexConverter;
import com.jitrace.app.web.console.insight.DisplayNameLookup;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.faces.view.ViewScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.Serializable;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows reports of missing and damaged pieces and takes decisions about them. The rows are kept for as long as the page is open, so that a new
 * report cannot move another row under a button.
 */
@Named
@ViewScoped
public class DeliveryReportsPage implements Serializable {
    private static final long serialVersionUID = 1L;

    @Inject
    private DiscrepancySettlementService discrepancySettlementService;

    @Inject
    private DisplayNameLookup displayNameLookup;

    @Inject
    private ConsolePageContext consolePageContext;

    private @Nullable List<DamagedOrMissingPieces> lines;
    private final Map<String, String> typed = new HashMap<>();

    /** A possible decision. */
    public record Choice(String decision, String words) implements Serializable {}

    private List<DamagedOrMissingPieces> lines() {
        if (lines == null) {
            lines = List.copyOf(discrepancySettlementService.all());
        }
        return lines;
    }

    /** One line for each row; it stands for all lines of its {@link #row}. */
    public List<DamagedOrMissingPieces> open() {
        return firstOfEachRow().filter(line -> line.state().isOpen()).toList();
    }

    public List<DamagedOrMissingPieces> ended() {
        return firstOfEachRow().filter(line -> !line.state().isOpen()).toList();
    }

    private Stream<DamagedOrMissingPieces> firstOfEachRow() {
        return rows().values().stream().map(List::getFirst);
    }

    private Map<Object, List<DamagedOrMissingPieces>> rows() {
        return lines().stream()
                .collect(Collectors.groupingBy(DeliveryReportsPage::rowKey, LinkedHashMap::new, Collectors.toList()));
    }

    /** What was reported of one pallet or case in one count, and has fared alike, is one row. */
    private static Object rowKey(DamagedOrMissingPieces line) {
        return List.of(
                line.outermost().isEmpty()
                        ? line.report() + " " + (line.state().isOpen() ? line.first() : line.state())
                        : line.outermost(),
                line.reportedAt(),
                line.kind(),
                line.partner().value(),
                line.state(),
                line.askedBack(),
                line.recording(),
                line.decisions());
    }

    private List<DamagedOrMissingPieces> row(DamagedOrMissingPieces line) {
        Object key = rowKey(line);
        return lines().stream().filter(other -> rowKey(other).equals(key)).toList();
    }

    public String what(DamagedOrMissingPieces line) {
        return consolePageContext.say(
                "delivery.pieces." + line.kind(),
                row(line).stream().mapToInt(DamagedOrMissingPieces::count).sum());
    }

    public String goods(DamagedOrMissingPieces line) {
        List<ItemNumberRange> all = ItemSet.of(row(line).stream()
                        .map(one -> new ItemNumberRange(one.ref(), one.first(), one.last()))
                        .toList())
                .stretches();
        ItemNumberRange first = all.getFirst();
        String product = displayNameLookup.productOf(first.ref());
        return (product.isEmpty() ? "" : product + " · ") + first.ref() + " "
                + ItemNumberIndexConverter.of(first.first(), first.last()) + (all.size() > 1 ? " …" : "")
                + (line.outermost().isEmpty()
                        ? ""
                        : " · " + consolePageContext.say("goods.named-unit", line.outermost()));
    }

    public String partner(DamagedOrMissingPieces line) {
        return consolePageContext.say(
                line.byUs() ? "delivery.said-by" : "delivery.sent-by", displayNameLookup.party(line.partner()));
    }

    /** Where the pieces are, worded for this side of the delivery. */
    public String state(DamagedOrMissingPieces line) {
        if (line.recording()) {
            return consolePageContext.say("delivery.recording");
        } else if (line.askedBack() && line.state().isOpen() && line.state() != ReportedPieceState.GOING_BACK) {
            return consolePageContext.say(side(line) + "ASKED_BACK");
        }
        return consolePageContext.say(
                side(line) + line.state() + (line.state() == ReportedPieceState.AT_RECEIVER ? "." + line.kind() : ""));
    }

    private static String side(DamagedOrMissingPieces line) {
        return line.byUs() ? "delivery.sender." : "delivery.receiver.";
    }

    /** The decisions that need no confirmation. */
    public List<Choice> choices(DamagedOrMissingPieces line) {
        return line.decisions().stream()
                .filter(decision -> decision != DeliveryDiscrepancyDecision.WRITE_OFF)
                .map(decision ->
                        new Choice(decision.name(), consolePageContext.say("delivery.do." + key(line, decision))))
                .toList();
    }

    private static String key(DamagedOrMissingPieces line, DeliveryDiscrepancyDecision decision) {
        return switch (decision) {
            case TAKE_BACK, SEND_BACK -> decision + "." + line.state();
            case ASK_BACK, KEEP -> decision + "." + line.kind();
            default -> decision.name();
        };
    }

    /** Whether the pieces can be written off, which needs a typed confirmation because it is final. */
    public boolean canWriteOff(DamagedOrMissingPieces line) {
        return line.decisions().contains(DeliveryDiscrepancyDecision.WRITE_OFF);
    }

    public @Nullable String decide(DamagedOrMissingPieces line, String decision) {
        return settle(line, DeliveryDiscrepancyDecision.valueOf(decision));
    }

    public @Nullable String writeOff(DamagedOrMissingPieces line) {
        String word = consolePageContext.say("delivery.word." + line.kind());
        String given = typed.getOrDefault(line.report(), "").trim();
        return given.toLowerCase(Locale.ROOT).equals(word.toLowerCase(Locale.ROOT))
                ? settle(line, DeliveryDiscrepancyDecision.WRITE_OFF)
                : consolePageContext.refuse(consolePageContext.say("delivery.not-confirmed", word));
    }

    private @Nullable String settle(DamagedOrMissingPieces line, DeliveryDiscrepancyDecision decision) {
        int items = 0;
        DeliveryDiscrepancyDecision done = decision;
        for (String report : row(line).stream()
                .map(DamagedOrMissingPieces::report)
                .distinct()
                .toList()) {
            switch (discrepancySettlementService.settle(report, decision, Optional.empty())) {
                case DiscrepancySettlementService.Settled settled -> {
                    items += settled.items();
                    done = settled.done();
                }
                case DiscrepancySettlementService.NotSettled not -> {
                    lines = null;
                    return consolePageContext.refuse(not.refusal().sentence(consolePageContext.text()));
                }
            }
        }
        return consolePageContext.go(
                "incoming", "delivery.done." + done, items, displayNameLookup.party(line.partner()));
    }

    /** The typed confirmations, by report. */
    public Map<String, String> getTyped() {
        return typed;
    }
}
