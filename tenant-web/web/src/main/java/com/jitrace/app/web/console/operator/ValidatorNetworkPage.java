package com.jitrace.app.web.console.operator;

import com.jitrace.app.governance.EquivocationReportService;
import com.jitrace.app.governance.ProposalService;
import com.jitrace.app.governance.ValidatorChangeService;
import com.jitrace.app.sync.chainstatus.NetworkStatusService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import com.jitrace.chain.gateway.ValidatorCount;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows the validators as this node sees them, and why blocks do not become final. */
@Named
@RequestScoped
public class ValidatorNetworkPage {
    private static final long SHOWN_AS_MILLIS_MAX = 10_000;
    private static final long MILLIS_A_SECOND = 1_000;
    private static final long BYTES_A_MEBIBYTE = 1 << 20;
    private static final String NOTHING = "—";
    private final NetworkStatusService networkStatusService;
    private final EquivocationReportService equivocationReportService;
    private final ValidatorChangeService validatorChangeService;
    private final ConsolePageContext consolePageContext;
    private @Nullable ChainNetworkStatus seen;
    private String key = "";

    @Inject
    ValidatorNetworkPage(
            NetworkStatusService networkStatusService,
            EquivocationReportService equivocationReportService,
            ValidatorChangeService validatorChangeService,
            ConsolePageContext consolePageContext) {
        this.networkStatusService = networkStatusService;
        this.equivocationReportService = equivocationReportService;
        this.validatorChangeService = validatorChangeService;
        this.consolePageContext = consolePageContext;
    }

    public record Fact(String id, String label, String value) {}

    public record Validator(String name, String keyHash, boolean well, String state, String last, String height) {}

    /** The state of the network, read once for the whole page. */
    private ChainNetworkStatus state() {
        if (seen == null) {
            seen = networkStatusService.now();
        }
        return seen;
    }

    /** How many faulty validators a network of this size tolerates, and its quorum. */
    public String promise() {
        int n = state().validators().size();
        if (n == 1) {
            return consolePageContext.say("network.one");
        }
        return consolePageContext.say("network.quorum", n, state().faulty(), state().quorum());
    }

    /** Why no blocks become final; "" while they do. */
    public String standstill() {
        return state().standstill().map(consolePageContext::sentence).orElse("");
    }

    /** Why this node has halted; "" while it votes. */
    public String haltReason() {
        return state().haltReason().orElse("");
    }

    public List<Fact> facts() {
        ChainNetworkStatus now = state();
        return List.of(
                fact("self", now.self() + (now.validating() ? "" : " " + consolePageContext.say("network.follows"))),
                fact("chain", now.chainId()),
                fact("height", String.valueOf(now.height())),
                fact("size", String.valueOf(now.size())),
                fact("age", span(now.ageMillis())),
                fact(
                        "finality",
                        now.finality()
                                .map(f -> consolePageContext.say(
                                        "network.median", span(Optional.of(f.medianMillis())), f.blocks()))
                                .orElse(NOTHING)),
                fact("checkpoint", span(now.checkpointAgeMillis())),
                fact(
                        "pool",
                        consolePageContext.say(
                                "network.waiting",
                                now.pool().batches(),
                                mebibytes(now.pool().bytes()),
                                mebibytes(now.pool().bytesMax()))),
                fact(
                        "disk",
                        now.disk()
                                .map(d -> consolePageContext.say(
                                        "network.free", mebibytes(d.freeBytes()), mebibytes(d.totalBytes())))
                                .orElse(NOTHING)));
    }

    private Fact fact(String id, String value) {
        return new Fact(id, consolePageContext.say("network." + id), value);
    }

    private String span(Optional<Long> millis) {
        return millis.map(m -> m < SHOWN_AS_MILLIS_MAX
                        ? consolePageContext.say("network.millis", m)
                        : consolePageContext.say("network.seconds", m / MILLIS_A_SECOND))
                .orElse(NOTHING);
    }

    private static long mebibytes(long bytes) {
        return bytes / BYTES_A_MEBIBYTE;
    }

    public List<Validator> validators() {
        return state().validators().stream()
                .map(v -> new Validator(
                        v.name(),
                        v.keyHash(),
                        v.heard() && !abstains(v),
                        consolePageContext.say(stateKey(v)),
                        span(v.heardMillis()),
                        v.height().map(String::valueOf).orElse(NOTHING)))
                .toList();
    }

    /** In a standstill nobody signs, which says nothing about a single validator. */
    private boolean abstains(ChainNetworkStatus.Validator validator) {
        ValidatorCount count = ValidatorCount.of(state());
        return !count.standsStill() && count.missing().contains(validator.name());
    }

    private String stateKey(ChainNetworkStatus.Validator validator) {
        if (!validator.heard()) {
            return "network.silent";
        } else if (abstains(validator)) {
            return "network.not-signing";
        }
        return validator.self() ? "network.this" : "network.heard";
    }

    /** Nodes that follow the chain and could become validators. */
    public String followers() {
        return state().followers().stream()
                .map(node -> node.name() + " (" + node.height() + ")")
                .collect(Collectors.joining(", "));
    }

    public String getKey() {
        return key;
    }

    public void setKey(@Nullable String key) {
        this.key = key == null ? "" : key;
    }

    /** Proposes the validator whose key was entered. */
    public @Nullable String add() {
        return told(validatorChangeService.add(key));
    }

    public @Nullable String remove(String name) {
        return told(validatorChangeService.remove(name));
    }

    private @Nullable String told(ProposalService.Outcome outcome) {
        return outcome instanceof ProposalService.NotTaken not
                ? consolePageContext.refuse(consolePageContext.say(not.code()))
                : consolePageContext.go("proposals", "proposals.made");
    }

    /** The evidence of validators that signed two different roots for one size. */
    public List<ChainNetworkStatus.Evidence> evidence() {
        return state().evidence();
    }

    /** Sends the evidence against a key to the chain. */
    public @Nullable String accuse(String vkey) {
        return equivocationReportService.accuse(vkey).isPresent()
                ? consolePageContext.go("network", "network.accused")
                : consolePageContext.refuse(consolePageContext.say("network.accused-already"));
    }
}
