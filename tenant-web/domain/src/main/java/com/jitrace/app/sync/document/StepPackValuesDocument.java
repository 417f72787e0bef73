package com.jitrace.app.sync.document;

import com.jitrace.chain.entry.CanonicalJson;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * What packs add to a step; the entry's {@code doc} commits to it (docs/spec/documents.md).
 *
 * @param step an act like "ship", or {@code pack.step}
 * @param values by {@code pack.attribute}
 */
public record StepPackValuesDocument(String step, Map<String, String> values) {
    public StepPackValuesDocument {
        values = Map.copyOf(values);
    }

    public CanonicalJson json() {
        return CanonicalJson.EMPTY.with("step", step).with("values", CanonicalValueJson.json(values));
    }

    /** Empty for an opening of anything else. */
    public static Optional<StepPackValuesDocument> of(CommitmentOpening opening) {
        return of(CanonicalJson.parse(opening.content().getBytes(StandardCharsets.UTF_8)));
    }

    /** Empty for any other document. */
    public static Optional<StepPackValuesDocument> of(CanonicalJson json) {
        return json.get("values").orElse(null) instanceof CanonicalJson values
                ? json.optionalText("step")
                        .map(step -> new StepPackValuesDocument(step, CanonicalValueJson.read(values)))
                : Optional.empty();
    }
}
