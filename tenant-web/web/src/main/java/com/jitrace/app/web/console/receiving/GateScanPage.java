package com.jitrace.app.web.console.receiving;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.supply.decision.GatePartUnit;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.supply.decision.GateVerdictKind;
import com.jitrace.app.supply.receiving.DecidedScanQueries;
import com.jitrace.app.supply.receiving.GateScan;
import com.jitrace.app.supply.receiving.GateScanService;
import com.jitrace.app.supply.receiving.GateSnapshotService;
import com.jitrace.app.supply.receiving.ReceivingGateService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The page of a receiving gate: scan, see the decision, scan the next part. The page works without a script; with it, answers are faster and
 * scanning continues while the device is offline.
 */
@Named
@RequestScoped
public class GateScanPage {
    private static final int ROWS = 30;
    private static final List<String> WORDS = List.of(
            "keyboard",
            "entered.CUSTOMER",
            "entered.LINK",
            "live.network",
            "live.offline",
            "live.age",
            "live.no-snapshot",
            "live.pending",
            "live.unknown-offline",
            "live.let-in",
            "live.refused-after",
            "live.signed-out",
            "live.failed",
            "live.no-camera",
            "live.measure-first",
            "live.unreadable",
            "live.sample-good",
            "live.to-measure",
            "live.next-piece",
            "live.keep-out",
            "errand.MEASURE",
            "errand.FETCH",
            "errand.SAMPLE",
            "errand.TAKE_OUT",
            "finding.maker",
            "finding.maker-missing",
            "finding.gate",
            "finding.gate-missing",
            "put-aside",
            "unit-parts",
            "target",
            "value",
            "standing.NOTED",
            "standing.WAITING",
            "standing.FINAL",
            "standing.REFUSED");

    /** Reasons with a different text for units than for parts. */
    private static final Set<GateRefusalReason> OF_UNITS =
            EnumSet.of(GateRefusalReason.NOT_ADDRESSED, GateRefusalReason.ALREADY_RECEIVED, GateRefusalReason.IN_UNIT);

    private final ReceivingGateService receivingGateService;
    private final GateScanService gateScanService;
    private final DecidedScanQueries decidedScanQueries;
    private final GateSnapshotService gateSnapshotService;
    private final ConsolePageContext consolePageContext;

    private String code = "";
    private @Nullable Answer answer;

    @Inject
    GateScanPage(
            ReceivingGateService receivingGateService,
            GateScanService gateScanService,
            DecidedScanQueries decidedScanQueries,
            GateSnapshotService gateSnapshotService,
            ConsolePageContext consolePageContext) {
        this.receivingGateService = receivingGateService;
        this.gateScanService = gateScanService;
        this.decidedScanQueries = decidedScanQueries;
        this.gateSnapshotService = gateSnapshotService;
        this.consolePageContext = consolePageContext;
    }

    /**
     * The decision in large type.
     *
     * @param decision its name, which selects the colour
     * @param reasons a sentence for each reason
     */
    public record Answer(String decision, String sign, String word, List<String> reasons, String code) {}

    public record Row(
            String when, String code, String decision, String sign, String word, String why, String standing) {}

    public record Choice(String id, String name, String site) {}

    public List<Choice> choices() {
        return receivingGateService.all().stream()
                .map(view -> new Choice(
                        view.gate().id(), view.gate().name(), view.gate().site()))
                .toList();
    }

    /** The gate in the address or the form, else the only one; "" = none is chosen yet. */
    public String getGate() {
        String wanted = consolePageContext.parameter("gate");
        List<Choice> all = choices();
        return all.stream()
                .map(Choice::id)
                .filter(id -> id.equals(wanted) || all.size() == 1)
                .findFirst()
                .orElse("");
    }

    public String name() {
        return choices().stream()
                .filter(choice -> choice.id().equals(getGate()))
                .map(Choice::name)
                .findFirst()
                .orElse("");
    }

    public @Nullable String scan() {
        return judge(code);
    }

    /** Decides about a part without a code. */
    public @Nullable String scanNothing() {
        return judge("");
    }

    private @Nullable String judge(String seen) {
        GateScanService.Answer judged =
                gateScanService.scan(getGate(), List.of(GateScanInput.of(seen))).get(0);
        code = "";
        if (judged instanceof GateScanService.Decided done) {
            answer = answer(done);
        } else if (judged instanceof GateScanService.MeasurementsAsked asked) {
            answer = new Answer(
                    "MEASURE",
                    "?",
                    consolePageContext.say("receiving.decision.MEASURE"),
                    List.of(consolePageContext.say("receiving.measure-how")),
                    title(asked.product(), seen));
        } else {
            return consolePageContext.refuse(consolePageContext.say("receiving.no-gate"));
        }
        return null;
    }

    /** The part number and the code; of a link, people know the code that is printed beside it. */
    private static String title(String product, String seen) {
        String printed = seen.contains("://")
                ? ScannedLabelText.code(seen).map(Code::value).orElse(seen)
                : seen;
        return product.isEmpty() ? printed : product + " · " + printed;
    }

    private Answer answer(GateScanService.Decided decided) {
        GateScan scan = decided.scan();
        return new Answer(
                scan.decision().name(),
                sign(scan.decision()),
                word(scan),
                Stream.of(
                                decided.ruleTexts().isEmpty() ? sentences(scan).stream() : ofReasons(scan).stream(),
                                decided.ruleTexts().stream()
                                        .map(text -> text.in(
                                                consolePageContext.text().language())),
                                decided.findings().stream().map(one -> one.in(consolePageContext.text())),
                                decided.sample().stream().map(lot -> lot.in(consolePageContext.text())))
                        .flatMap(some -> some)
                        .toList(),
                title(decided.product(), scan.seen()));
    }

    /** The reasons as sentences; for a unit also its number of parts, and those that must not come in. The script has the same logic. */
    private List<String> sentences(GateScan scan) {
        List<String> all = ofReasons(scan);
        return scan.reasons().contains(GateRefusalReason.AGAINST_RULE)
                ? Stream.concat(
                                all.stream(),
                                Stream.of(scan.words(consolePageContext.text().language())))
                        .toList()
                : all;
    }

    private List<String> ofReasons(GateScan scan) {
        return scan.unit().map(unit -> sentences(scan, unit)).orElseGet(() -> reasons(scan.reasons()));
    }

    private List<String> sentences(GateScan scan, GatePartUnit unit) {
        List<String> all = new ArrayList<>(List.of(consolePageContext.say("receiving.unit-parts", unit.parts())));
        unit.ownOf(scan.reasons())
                .forEach(reason -> all.add(consolePageContext.say(
                        (OF_UNITS.contains(reason) ? "receiving.unit." : "receiving.reason.") + reason)));
        unit.troubles()
                .forEach(some -> all.add(
                        consolePageContext.items(some.shown()) + ": " + String.join(" ", reasons(some.reasons()))));
        return all;
    }

    private List<String> reasons(List<GateRefusalReason> reasons) {
        return reasons.stream()
                .map(reason -> consolePageContext.say("receiving.reason." + reason))
                .toList();
    }

    /** The script has the same logic. */
    private String word(GateScan scan) {
        return consolePageContext.say("receiving.decision." + (scan.awaitsSample() ? "SAMPLE_DUE" : scan.decision()));
    }

    private static String sign(GateVerdictKind decision) {
        return switch (decision) {
            case ACCEPT -> "✓";
            case QUARANTINE -> "!";
            case REJECT -> "✗";
        };
    }

    public Optional<Answer> answered() {
        return Optional.ofNullable(answer);
    }

    public @Nullable Answer getAnswer() {
        return answer;
    }

    public List<Row> rows() {
        return decidedScanQueries.newest(getGate(), Long.MAX_VALUE, ROWS).orElse(List.of()).stream()
                .map(this::row)
                .toList();
    }

    /** Also for the history of a gate. */
    Row row(DecidedScanQueries.View view) {
        String when = consolePageContext.minute(view.scan().decidedAt());
        String seen = view.scan().seen();
        String title = title(view.product(), view.scan().item().isPresent() ? consolePageContext.items(seen) : seen);
        if (view.scan().isGoodSample()) {
            return new Row(when, title, "SAMPLED", "?", consolePageContext.say("receiving.decision.SAMPLED"), "", "");
        }
        GateVerdictKind decision = view.scan().decision();
        return new Row(
                when,
                title,
                decision.name(),
                sign(decision),
                word(view.scan()),
                String.join(" ", sentences(view.scan())),
                decision == GateVerdictKind.ACCEPT || view.standing() == DecidedScanQueries.Standing.REFUSED
                        ? consolePageContext.say("receiving.standing." + view.standing())
                        : "");
    }

    /** The key that signs offline snapshots; the script accepts no other. */
    public String key() {
        return gateSnapshotService.key();
    }

    /** Every text for the script, as JSON. */
    public String words() {
        CanonicalJson words = CanonicalJson.EMPTY;
        for (String key : WORDS) {
            words = words.with(key, raw("receiving." + key));
        }
        for (GateRefusalReason reason : GateRefusalReason.values()) {
            words = words.with("reason." + reason, raw("receiving.reason." + reason));
        }
        for (GateRefusalReason reason : OF_UNITS) {
            words = words.with("unit." + reason, raw("receiving.unit." + reason));
        }
        for (String decision : List.of("ACCEPT", "QUARANTINE", "REJECT", "MEASURE", "SAMPLED", "SAMPLE_DUE")) {
            words = words.with("decision." + decision, raw("receiving.decision." + decision));
        }
        return words.with("item", raw("goods.named-item"))
                .with("items", raw("goods.named-items"))
                .toString();
    }

    /** The text with its placeholders unchanged, which the script replaces. */
    private String raw(String key) {
        return consolePageContext.say(key, "{0}", "{1}", "{2}");
    }

    public String getCode() {
        return code;
    }

    public void setCode(@Nullable String code) {
        this.code = code == null ? "" : code;
    }
}
