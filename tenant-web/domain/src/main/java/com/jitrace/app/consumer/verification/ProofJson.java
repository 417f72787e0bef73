package com.jitrace.app.consumer.verification;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.gateway.StateProof;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** Writes a proof as JSON (docs/spec/proof.md). States have the same form as in the chain's own interface, so that one checker reads both. */
final class ProofJson {
    private ProofJson() {}

    static JsonObjectBuilder of(Proof proof) {
        JsonObjectBuilder json = JsonFactory.object().add("state", state(proof.state()));
        proof.serial()
                .ifPresent(serial -> json.add(
                        "serial",
                        JsonFactory.object()
                                .add("name", serial.name())
                                .add("salt", serial.salt())
                                .add("path", joined(serial.path()))
                                .add("entry", serial.leaf())));
        proof.item().ifPresent(item -> {
            JsonArrayBuilder more = JsonFactory.array();
            item.more().forEach(state -> more.add(state(state)));
            JsonArrayBuilder entries = JsonFactory.array();
            item.entries().forEach(entry -> entries.add(entry(entry)));
            JsonArrayBuilder openings = JsonFactory.array();
            item.said().openings().forEach(opened -> openings.add(opened(opened)));
            json.add("item", item.id())
                    .add("salt", HexFormat.of().formatHex(item.code().salt()))
                    .add("codePath", joined(item.code().path()))
                    .add("more", more)
                    .add("entries", entries)
                    .add("openings", openings);
            item.said().sheet().ifPresent(sheet -> json.add("sheet", sheet));
        });
        return json;
    }

    private static JsonObjectBuilder entry(EntryProof entry) {
        return JsonFactory.object()
                .add("index", entry.index())
                .add("leaf", text(entry.leaf()))
                .add("inclusion", joined(entry.path()))
                .add("checkpoint", entry.checkpoint());
    }

    private static JsonObjectBuilder state(StateProof state) {
        JsonObjectBuilder json = JsonFactory.object()
                .add("key", state.key())
                .add("path", joined(state.path()))
                .add("blockLeaf", text(state.blockProof().leaf()))
                .add("index", state.blockProof().index())
                .add("inclusion", joined(state.blockProof().path()))
                .add("checkpoint", state.blockProof().checkpoint());
        state.value().ifPresent(value -> json.add("value", parsed(text(value.canonical()))));
        state.terminal()
                .ifPresent(leaf -> json.add(
                        "end",
                        JsonFactory.object()
                                .add("path", leaf.path().hex())
                                .add("valueHash", leaf.valueHash().hex())));
        state.item().ifPresent(item -> {
            JsonObjectBuilder place = JsonFactory.object()
                    .add("ref", item.ref())
                    .add("index", item.index())
                    .add("path", joined(item.path()));
            item.value().ifPresent(value -> place.add("value", parsed(text(value.canonical()))));
            json.add("item", place);
        });
        return json;
    }

    private static JsonObjectBuilder opened(Proof.Opened opened) {
        return JsonFactory.object()
                .add("salt", HexFormat.of().formatHex(opened.salt()))
                .add("value", parsed(opened.value()));
    }

    private static JsonObject parsed(String json) {
        return JsonFactory.read(json);
    }

    private static String text(byte[] utf8) {
        return new String(utf8, StandardCharsets.UTF_8);
    }

    /** The hashes joined and in base64, like in the chain's state bundles. */
    private static String joined(List<Hash> hashes) {
        byte[] bytes = new byte[hashes.size() * Hash.BYTES];
        for (int i = 0; i < hashes.size(); i++) {
            hashes.get(i).copyTo(bytes, i * Hash.BYTES);
        }
        return Base64.getEncoder().encodeToString(bytes);
    }
}
