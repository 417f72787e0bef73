package com.jitrace.app.consumer.verification;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.text.Language;
import jakarta.json.JsonObject;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.util.Optional;

/** Serialises a {@link VerdictResponse}. {@link ProofJson} appends the proof as text, because it caches the pieces that many items share. */
public final class VerdictJson {
    private static final int USUAL_CHARACTERS = 20_000;
    private static final Jsonb JSON = JsonbBuilder.create();

    private VerdictJson() {}

    public static JsonObject of(Verdict verdict, Optional<VerdictProof> proof, Language language) {
        return JsonFactory.read(text(verdict, proof, language));
    }

    public static String text(Verdict verdict, Optional<VerdictProof> proof, Language language) {
        StringBuilder text = new StringBuilder(USUAL_CHARACTERS)
                .append(JSON.toJson(VerdictResponse.withoutProof(verdict, language)));
        proof.ifPresent(present -> {
            text.setLength(text.length() - 1);
            new ProofJson(text.append(",\"proof\":")).write(present);
            text.append('}');
        });
        return text.toString();
    }

    /** Serialises what the signed record says of an owner. */
    public static JsonObject owner(ItemOwnership owner) {
        return JsonFactory.read(JSON.toJson(ItemOwnerResponse.of(owner)));
    }
}
