package com.jitrace.app.web.console.goods;

import com.jitrace.app.goods.delivery.DeliveryDecision;
import com.jitrace.app.goods.delivery.DeliveryState;
import com.jitrace.app.goods.delivery.ReportedPieces;
import com.jitrace.app.goods.delivery.SettlingDeliveries;
import com.jitrace.app.web.console.form.Numbers;
import com.jitrace.app.web.console.insight.TraceNames;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.faces.view.ViewScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
    private SettlingDeliveries settling;

    @Inject
    private TraceNames names;

    @Inject
    private Shell shell;

    private @Nullable List<ReportedPieces> lines;
    private final Map<String, String> typed = new HashMap<>();

    /** A possible decision. */
    public record Choice(String decision, String words) implements Serializable {}

    private List<ReportedPieces> lines() {
        if (lines == null) {
            lines = List.copyOf(settling.all());
        }
        return lines;
    }

    public List<ReportedPieces> open() {
        return lines().stream().filter(line -> line.state().isOpen()).toList();
    }

    public List<ReportedPieces> ended() {
        return lines().stream().filter(line -> !line.state().isOpen()).toList();
    }

    public String what(ReportedPieces line) {
        return shell.say("delivery.pieces." + line.kind(), line.count());
    }

    public String goods(ReportedPieces line) {
        String product = names.productOf(line.ref());
        return (product.isEmpty() ? "" : product + " · ") + line.ref() + " " + Numbers.of(line.first(), line.last());
    }

    public String partner(ReportedPieces line) {
        return shell.say(line.byUs() ? "delivery.said-by" : "delivery.sent-by", names.party(line.partner()));
    }

    /** Where the pieces are, worded for this side of the delivery. */
    public String state(ReportedPieces line) {
        if (line.recording()) {
            return shell.say("delivery.recording");
        } else if (line.askedBack() && line.state().isOpen() && line.state() != DeliveryState.GOING_BACK) {
            return shell.say(side(line) + "ASKED_BACK");
        }
        return shell.say(
                side(line) + line.state() + (line.state() == DeliveryState.AT_RECEIVER ? "." + line.kind() : ""));
    }

    private static String side(ReportedPieces line) {
        return line.byUs() ? "delivery.sender." : "delivery.receiver.";
    }

    /** The decisions that need no confirmation. */
    public List<Choice> choices(ReportedPieces line) {
        return line.decisions().stream()
                .filter(decision -> decision != DeliveryDecision.WRITE_OFF)
                .map(decision -> new Choice(decision.name(), shell.say("delivery.do." + key(line, decision))))
                .toList();
    }

    private static String key(ReportedPieces line, DeliveryDecision decision) {
        return switch (decision) {
            case TAKE_BACK, SEND_BACK -> decision + "." + line.state();
            case ASK_BACK, KEEP -> decision + "." + line.kind();
            default -> decision.name();
        };
    }

    /** Whether the pieces can be written off, which needs a typed confirmation because it is final. */
    public boolean canWriteOff(ReportedPieces line) {
        return line.decisions().contains(DeliveryDecision.WRITE_OFF);
    }

    public @Nullable String decide(ReportedPieces line, String decision) {
        return settle(line, DeliveryDecision.valueOf(decision));
    }

    public @Nullable String writeOff(ReportedPieces line) {
        String word = shell.say("delivery.word." + line.kind());
        String given = typed.getOrDefault(line.report(), "").trim();
        return given.toLowerCase(Locale.ROOT).equals(word.toLowerCase(Locale.ROOT))
                ? settle(line, DeliveryDecision.WRITE_OFF)
                : shell.refuse(shell.say("delivery.not-confirmed", word));
    }

    private @Nullable String settle(ReportedPieces line, DeliveryDecision decision) {
        SettlingDeliveries.Settlement outcome = settling.settle(line.report(), decision, Optional.empty());
        if (outcome instanceof SettlingDeliveries.Settled settled) {
            return shell.go(
                    "incoming", "delivery.done." + settled.done(), settled.items(), names.party(line.partner()));
        }
        lines = null;
        return shell.refuse(((SettlingDeliveries.NotSettled) outcome).refusal().sentence(shell.text()));
    }

    /** The typed confirmations, by report. */
    public Map<String, String> getTyped() {
        return typed;
    }
}
