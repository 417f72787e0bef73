package com.jitrace.app.sync.document;

import com.jitrace.chain.entry.CanonicalJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What packs add to a step; the entry's {@code doc} commits to it (docs/spec/documents.md).
 *
 * @param step an act like "ship", or {@code pack.step}
 * @param values by {@code pack.attribute}
 */
public record StepPackValuesDocument(String step, Map<String, String> values) {
    /** The value with the time of a business step that is older than an entry's time may be. No field can have this name. */
    public static final String MADE_AT = "x.made_at";

    public StepPackValuesDocument {
        values = Map.copyOf(values);
    }

    public StepPackValuesDocument madeEarlier(Instant time) {
        Map<String, String> all = new HashMap<>(values);
        all.put(MADE_AT, time.toString());
        return new StepPackValuesDocument(step, all);
    }

    /** When the step was made: at its entry's time, unless it has an earlier one. */
    public Instant madeAt(long entryMillis) {
        return values.containsKey(MADE_AT) ? Instant.parse(values.get(MADE_AT)) : Instant.ofEpochMilli(entryMillis);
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
