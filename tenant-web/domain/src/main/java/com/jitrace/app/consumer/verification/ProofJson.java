package com.jitrace.app.consumer.verification;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.gateway.StateProof;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Writes a proof as JSON (docs/spec/proof.md). States have the same form as in the chain's own interface, so that one checker reads both. The text is
 * joined from pieces, because most of them serve many items and are written only once.
 */
final class ProofJson {
    private static final long SHARED_CHARACTERS_MAX = 12L << 20;

    /** @param name a state's key or an entry's index, whose proof the checkpoint determines; without a checkpoint, a product's sheet */
    private record Shared(String checkpoint, Object name) {}

    private static final Cache<Shared, String> WRITTEN = Caffeine.newBuilder()
            .maximumWeight(SHARED_CHARACTERS_MAX)
            .weigher((Shared key, String text) ->
                    text.length() + key.name().toString().length() + 150)
            .executor(Runnable::run)
            .build();

    private final StringBuilder out;

    ProofJson(StringBuilder out) {
        this.out = out;
    }

    void write(VerdictProof proof) {
        out.append("{\"state\":");
        state(proof.state());
        proof.serial()
                .ifPresent(serial -> field("serial")
                        .append(CanonicalJson.EMPTY
                                .with("name", serial.name())
                                .with("salt", serial.salt())
                                .with("path", Hash.joined(serial.path()))
                                .with("entry", serial.leaf())));
        proof.item().ifPresent(this::item);
        out.append('}');
    }

    private void item(VerdictProof.OfItem item) {
        CanonicalJson own = CanonicalJson.EMPTY
                .with("item", item.id())
                .with("salt", HexFormat.of().formatHex(item.code().salt()))
                .with("codePath", Hash.joined(item.code().path()));
        out.append(',').append(fieldsOf(own));
        item.said()
                .sheet()
                .ifPresent(sheet ->
                        out.append(',').append(shared("", sheet, () -> CanonicalJson.EMPTY.with("sheet", sheet))));
        array("more", item.more(), this::state);
        array("entries", item.entries(), this::entry);
        if (!item.facts().documents().isEmpty()) {
            out.append(',')
                    .append(fieldsOf(
                            CanonicalJson.EMPTY.with("documents", item.facts().documents())));
            array("batches", item.facts().batches(), this::entry);
        }
        array("openings", item.said().openings(), opened -> {
            out.append("{\"salt\":\"")
                    .append(HexFormat.of().formatHex(opened.salt()))
                    .append('"');
            field("value").append(opened.value()).append('}');
        });
    }

    private void entry(EntryProof entry) {
        begin(entry.checkpoint(), entry.index(), () -> inLog(entry, "leaf"));
        out.append('}');
    }

    private void state(StateProof state) {
        EntryProof block = state.blockProof();
        begin(block.checkpoint(), state.key(), () -> {
            CanonicalJson json = withValue(
                    CanonicalJson.EMPTY.with("key", state.key()).with("path", Hash.joined(state.path())),
                    state.value());
            return state.terminal()
                    .map(leaf -> json.with(
                            "end",
                            CanonicalJson.EMPTY
                                    .with("path", leaf.path().hex())
                                    .with("valueHash", leaf.valueHash().hex())))
                    .orElse(json);
        });
        out.append(',').append(shared(block.checkpoint(), "blockLeaf", () -> inLog(block, "blockLeaf")));
        state.item()
                .ifPresent(item -> field("item")
                        .append(withValue(
                                CanonicalJson.EMPTY
                                        .with("ref", item.ref())
                                        .with("index", item.index())
                                        .with("path", Hash.joined(item.path())),
                                item.value())));
        out.append('}');
    }

    /** Opens an object with shared fields and their checkpoint. */
    private void begin(String checkpoint, Object name, Supplier<CanonicalJson> fields) {
        out.append('{')
                .append(shared(checkpoint, name, fields))
                .append(',')
                .append(shared(checkpoint, "checkpoint", () -> CanonicalJson.EMPTY.with("checkpoint", checkpoint)));
    }

    private static String shared(String checkpoint, Object name, Supplier<CanonicalJson> fields) {
        return WRITTEN.get(new Shared(checkpoint, name), missing -> fieldsOf(fields.get()));
    }

    private static CanonicalJson inLog(EntryProof entry, String leafField) {
        return CanonicalJson.EMPTY
                .with("index", entry.index())
                .with(leafField, new String(entry.leaf(), StandardCharsets.UTF_8))
                .with("inclusion", Hash.joined(entry.path()));
    }

    private static CanonicalJson withValue(CanonicalJson json, Optional<CanonicalJson> value) {
        return value.map(present -> json.with("value", present)).orElse(json);
    }

    /** Its text without the braces. */
    private static String fieldsOf(CanonicalJson json) {
        String text = json.toString();
        return text.substring(1, text.length() - 1);
    }

    private StringBuilder field(String name) {
        return out.append(",\"").append(name).append("\":");
    }

    private <T> void array(String name, List<T> values, Consumer<T> writer) {
        field(name).append('[');
        for (int i = 0; i < values.size(); i++) {
            out.append(i == 0 ? "" : ",");
            writer.accept(values.get(i));
        }
        out.append(']');
    }
}
