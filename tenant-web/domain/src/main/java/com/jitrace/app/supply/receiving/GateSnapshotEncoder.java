package com.jitrace.app.supply.receiving;

import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the bytes of a gate's offline snapshot, which the gate page checks in the browser (docs/spec/formats.md). */
final class GateSnapshotEncoder {
    private static final byte[] SNAPSHOT_TAG = "jitrace/v1/gate-snapshot\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CODE_TAG = "jitrace/v1/gate-code\n".getBytes(StandardCharsets.US_ASCII);
    private static final int CODE_HASH_DIGITS = 32;
    private static final int COMPACT_HASH_DIGITS = 16;

    /**
     * A part that may arrive.
     *
     * @param codeHash 32 hex digits
     */
    record Arrival(String codeHash, String product, GateDecision decision) {}

    /**
     * The content of a snapshot.
     *
     * @param salt 32 hex digits, new for each snapshot
     * @param all whether it has every part that is on its way
     */
    record Content(String gate, long made, long until, String salt, List<Arrival> arrivals, boolean all) {}

    private GateSnapshotEncoder() {}

    static CanonicalJson json(Content content) {
        return head(content, 1)
                .with(
                        "parts",
                        new Json.Array(content.arrivals().stream()
                                .<Json>map(GateSnapshotEncoder::json)
                                .toList()));
    }

    /** One group for each decision, with its shortened hashes in one text. */
    static CanonicalJson compact(Content content) {
        return head(content, 2)
                .with(
                        "groups",
                        new Json.Array(content.arrivals().stream()
                                .collect(Collectors.groupingBy(
                                        Arrival::decision,
                                        LinkedHashMap::new,
                                        Collectors.mapping(
                                                one -> one.codeHash().substring(0, COMPACT_HASH_DIGITS),
                                                Collectors.joining())))
                                .entrySet()
                                .stream()
                                .<Json>map(group -> CanonicalJson.EMPTY
                                        .with("codes", group.getValue())
                                        .with(
                                                "decision",
                                                group.getKey().decision().name())
                                        .with(
                                                "reasons",
                                                GateRefusalReason.written(
                                                        group.getKey().reasons())))
                                .toList()));
    }

    private static CanonicalJson head(Content content, int version) {
        return CanonicalJson.EMPTY
                .with("all", content.all() ? 1 : 0)
                .with("gate", content.gate())
                .with("made", content.made())
                .with("salt", content.salt())
                .with("until", content.until())
                .with("v", version);
    }

    private static CanonicalJson json(Arrival arrival) {
        return CanonicalJson.EMPTY
                .with("code", arrival.codeHash())
                .with("decision", arrival.decision().decision().name())
                .with("product", arrival.product())
                .with(
                        "reasons",
                        arrival.decision().reasons().stream().map(Enum::name).collect(Collectors.joining(" ")));
    }

    /** The signed bytes: the tag and the canonical JSON. */
    static byte[] signed(CanonicalJson content) {
        return joined(SNAPSHOT_TAG, content.canonical());
    }

    /** The first 16 bytes of H(tag ‖ salt as text ‖ code), 32 hex digits. */
    static String codeHash(String salt, String code) {
        return Hash.over(joined(CODE_TAG, (salt + code).getBytes(StandardCharsets.US_ASCII)))
                .hex()
                .substring(0, CODE_HASH_DIGITS);
    }

    private static byte[] joined(byte[] first, byte[] second) {
        byte[] all = new byte[first.length + second.length];
        System.arraycopy(first, 0, all, 0, first.length);
        System.arraycopy(second, 0, all, first.length, second.length);
        return all;
    }
}
