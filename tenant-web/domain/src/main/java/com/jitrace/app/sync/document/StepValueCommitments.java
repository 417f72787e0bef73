package com.jitrace.app.sync.document;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A step with a brand's own values, as its entry commits to it (docs/spec/documents.md). Each value is a document of its own, so that one can be
 * shown without the others. All salts follow from the one in the step's {@link CommitmentOpening}.
 */
public final class StepValueCommitments {
    private static final String OWN = "x.";
    private static final int HASHES_MULTIPLE = 8;
    private static final int SALT_DIGITS = 32;

    private final byte[] salt;
    private final StepPackValuesDocument step;

    private StepValueCommitments(byte[] salt, StepPackValuesDocument step) {
        this.salt = salt.clone();
        this.step = step;
    }

    /** Empty for a step of installed packs alone, which is committed as a whole. */
    static Optional<StepValueCommitments> of(byte[] salt, StepPackValuesDocument step) {
        return Stream.concat(Stream.of(step.step()), step.values().keySet().stream())
                        .anyMatch(name -> name.startsWith(OWN))
                ? Optional.of(new StepValueCommitments(salt, step))
                : Optional.empty();
    }

    public static Optional<StepValueCommitments> of(CommitmentOpening opening) {
        return StepPackValuesDocument.of(opening).flatMap(step -> of(opening.salt(), step));
    }

    /** What the entry's {@code doc} is the SHA-256 of. It is filled up, so that it does not tell how many values there are. */
    public CanonicalJson list() {
        List<String> hashes = new ArrayList<>(values().stream()
                .map(value -> Hash.over(value.canonical()).hex())
                .toList());
        while (hashes.isEmpty() || hashes.size() % HASHES_MULTIPLE != 0) {
            hashes.add(derived("#" + hashes.size()));
        }
        return CanonicalJson.EMPTY
                .with("t", "step")
                .with("sealed", hashes.stream().sorted().toList());
    }

    public List<CanonicalJson> values() {
        return step.values().keySet().stream()
                .sorted()
                .flatMap(name -> value(name).stream())
                .toList();
    }

    /** @param name {@code pack.attribute} */
    public Optional<CanonicalJson> value(String name) {
        return Optional.ofNullable(step.values().get(name))
                .map(value -> CanonicalJson.EMPTY
                        .with("name", name)
                        .with("salt", derived(name).substring(0, SALT_DIGITS))
                        .with("step", step.step())
                        .with("value", value));
    }

    private String derived(String name) {
        return Hash.over(
                        "jitrace/v1/step-salt\n".getBytes(StandardCharsets.UTF_8),
                        salt,
                        name.getBytes(StandardCharsets.UTF_8))
                .hex();
    }
}
