package com.jitrace.app.consumer.reportpdf;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A verdict with everything that is needed to check it offline (docs/spec/proof.md).
 *
 * @param bytes JSON in UTF-8
 * @param checkpoint to which the proof leads; empty when the verdict has no proof
 */
public record VerdictBundle(byte[] bytes, Optional<Checkpoint> checkpoint) {
    /** File name of the attachment in a report PDF. */
    public static final String NAME = "proof.json";

    /** Each report stores it, and an epoch document may hold a whole block. Without it signatures read as "not checked". */
    private static final int SUCCESSION_BYTES_MAX = 256 << 10;

    /**
     * A published state of the log (C2SP tlog-checkpoint).
     *
     * @param size number of entries in the log
     * @param root base64
     */
    public record Checkpoint(String origin, String size, String root) {}

    public VerdictBundle {
        bytes = bytes.clone();
    }

    @Override
    public byte[] bytes() {
        return bytes.clone();
    }

    String sha256() {
        return Hash.over(bytes).hex();
    }

    /** Genesis and succession are canonical JSON. */
    public static byte[] of(String gtin, byte[] genesis, byte[] succession, JsonObject answer) {
        return JsonFactory.object()
                .add("code", answer.getString("code"))
                .add("gtin", gtin)
                .add("genesis", parsed(new String(genesis, StandardCharsets.UTF_8)))
                .add(
                        "succession",
                        succession.length > SUCCESSION_BYTES_MAX
                                ? JsonObject.EMPTY_JSON_OBJECT
                                : parsed(new String(succession, StandardCharsets.UTF_8)))
                .add("answer", answer)
                .build()
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }

    static VerdictBundle read(byte[] bytes) {
        JsonObject answer =
                JsonFactory.reader(new ByteArrayInputStream(bytes)).readObject().getJsonObject("answer");
        return new VerdictBundle(
                bytes,
                Optional.ofNullable(answer.getJsonObject("proof"))
                        .map(proof -> (JsonString) proof.getJsonObject("state").get("checkpoint"))
                        .map(note -> checkpoint(note.getString())));
    }

    private static Checkpoint checkpoint(String note) {
        List<String> lines = note.lines().toList();
        return new Checkpoint(lines.get(0), lines.get(1), lines.get(2));
    }

    private static JsonObject parsed(String json) {
        return JsonFactory.read(json);
    }
}
