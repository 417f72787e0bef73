package com.jitrace.app.consumer.availability;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.StateProof;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An item in the state of this node's chain (docs/spec/formats.md).
 *
 * @param fields empty if nothing was recorded about it, or its index is not known
 */
record ChainStateItem(ChainGateway chain, BatchRef ref, CanonicalJson batch, CanonicalJson fields) {
    /** Empty if the chain has no such batch. */
    static Optional<ChainStateItem> read(ChainGateway chain, BatchRef ref, Optional<Integer> index) {
        StateProof proof =
                chain.state(index.map(known -> "item/" + ref + "/" + known).orElse("batch." + ref));
        return proof.value()
                .map(batch -> new ChainStateItem(
                        chain,
                        ref,
                        batch,
                        proof.item().flatMap(StateProof.ItemPath::value).orElse(CanonicalJson.EMPTY)));
    }

    String brand() {
        return value("party", batch, "brand").optionalText("name").orElse("");
    }

    /** Or "". */
    String status() {
        return fields.optionalText("s").orElse("");
    }

    boolean hasLot() {
        return fields.optionalText("lot").isPresent();
    }

    boolean isStolen() {
        return fields.texts("f").contains("stolen");
    }

    /** The widest scope by which it is recalled. */
    Optional<String> recallScope() {
        return Stream.of(
                        Map.entry("product", isRecalled(value("product", batch, "product"))),
                        Map.entry("batch", isRecalled(batch)),
                        Map.entry("lot", isRecalled(value("lot", fields, "lot"))),
                        Map.entry("unit", units().anyMatch(ChainStateItem::isRecalled)),
                        Map.entry("items", isRecalled(fields)))
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private Stream<CanonicalJson> units() {
        return Stream.iterate(
                value("unit", fields, "u"), unit -> !unit.fields().isEmpty(), unit -> value("unit", unit, "in"));
    }

    private static boolean isRecalled(CanonicalJson value) {
        return value.texts("f").contains("recalled");
    }

    /** The value whose id is in this field; empty without one. */
    private CanonicalJson value(String kind, CanonicalJson naming, String field) {
        return naming.optionalText(field)
                .flatMap(id -> chain.state(kind + "." + id).value())
                .orElse(CanonicalJson.EMPTY);
    }
}
