package com.jitrace.app.supply.decision;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A packed unit of parts, such as a carton or a pallet.
 *
 * @param id on the chain, 32 hex digits
 * @param parts number of parts inside, at any depth
 * @param troubles the first ranges of parts that must not come in, with the reasons
 */
public record GatePartUnit(String id, int parts, List<FaultyRange> troubles) implements GateScannedGoods {
    /** Most ranges that are stored and shown. */
    public static final int TROUBLES_MAX = 20;

    private static final String LIST = "parts";

    /**
     * Parts of a unit that must not come in.
     *
     * @param ref of their batch of codes
     * @param reasons at least one, in the order of {@link GateRefusalReason}
     */
    public record FaultyRange(BatchRef ref, IndexSpan span, List<GateRefusalReason> reasons) {
        public FaultyRange {
            reasons = List.copyOf(reasons);
        }

        /** For example {@code D8F1C/7} or {@code D8F1C/7-9}. */
        public String shown() {
            return ref + "/" + span.first() + (span.first() == span.last() ? "" : "-" + span.last());
        }
    }

    public GatePartUnit {
        troubles = troubles.stream().limit(TROUBLES_MAX).toList();
    }

    @Override
    public EventGoods goods() {
        return EventGoods.unit(id);
    }

    /** The reasons that concern the unit itself and none of its parts. */
    public List<GateRefusalReason> ownOf(List<GateRefusalReason> reasons) {
        return reasons.stream()
                .filter(reason ->
                        troubles.stream().noneMatch(some -> some.reasons().contains(reason)))
                .toList();
    }

    /** The troubles as canonical JSON: {@code {"parts":[{"first","last","reasons","ref"}…]}}. */
    public CanonicalJson written() {
        return CanonicalJson.EMPTY.with(
                LIST,
                new Json.Array(troubles.stream()
                        .<Json>map(some -> CanonicalJson.EMPTY
                                .with("first", some.span().first())
                                .with("last", some.span().last())
                                .with(
                                        "reasons",
                                        some.reasons().stream().map(Enum::name).collect(Collectors.joining(" ")))
                                .with("ref", some.ref().value()))
                        .toList()));
    }

    public static List<FaultyRange> read(String written) {
        List<FaultyRange> troubles = new ArrayList<>();
        CanonicalJson object = CanonicalJson.parse(written.getBytes(StandardCharsets.UTF_8));
        for (Json one : ((Json.Array) object.get(LIST).orElseThrow()).values()) {
            CanonicalJson some = (CanonicalJson) one;
            troubles.add(new FaultyRange(
                    new BatchRef(some.text("ref")),
                    new IndexSpan((int) some.whole("first"), (int) some.whole("last")),
                    Arrays.stream(some.text("reasons").split(" "))
                            .map(GateRefusalReason::valueOf)
                            .toList()));
        }
        return troubles;
    }
}
