package com.jitrace.chain.checkpoint;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A validator set; the order is part of its hash. */
public record ValidatorSet(List<VerificationKey> validators) {
    private record Hashed(ValidatorSet set, Hash hash) {}

    /** Every block needs the hash, and the set seldom changes. */
    private static volatile Optional<Hashed> lastHashed = Optional.empty();

    public ValidatorSet {
        validators = List.copyOf(validators);
        if (validators.isEmpty()
                || validators.stream().map(VerificationKey::name).distinct().count() != validators.size()
                || validators.stream().map(VerificationKey::key).distinct().count() != validators.size()) {
            throw new IllegalArgumentException("no validator, or a name or key twice: " + validators);
        }
    }

    /** q = ⌈(n+f+1)/2⌉ with f = ⌊(n−1)/3⌋: any two quorums share at least one honest validator. */
    public int quorum() {
        return (validators.size() + faulty() + 2) / 2;
    }

    /** f = ⌊(n−1)/3⌋: the number of faulty or malicious validators that the set tolerates. */
    public int faulty() {
        return (validators.size() - 1) / 3;
    }

    public Optional<VerificationKey> named(String name) {
        for (VerificationKey validator : validators) {
            if (validator.name().equals(name)) {
                return Optional.of(validator);
            }
        }
        return Optional.empty();
    }

    public Set<String> names() {
        return validators.stream().map(VerificationKey::name).collect(Collectors.toUnmodifiableSet());
    }

    /** The form in the genesis and in the state: {@code [{name,vkey}]}. */
    public Json json() {
        return new Json.Array(validators.stream()
                .<Json>map(v -> CanonicalJson.EMPTY.with("name", v.name()).with("vkey", v.text()))
                .toList());
    }

    /** Reads what {@link #json} wrote; throws IllegalArgumentException for anything else. */
    public static ValidatorSet of(Json written) {
        List<VerificationKey> validators = new ArrayList<>();
        if (written instanceof Json.Array array) {
            for (Json element : array.values()) {
                CanonicalJson object = element instanceof CanonicalJson o ? o : CanonicalJson.EMPTY;
                validators.add(object.optionalText("vkey")
                        .flatMap(VerificationKey::parse)
                        .filter(k -> object.optionalText("name").equals(Optional.of(k.name())))
                        .orElseThrow(() -> new IllegalArgumentException("no vkey: " + object)));
            }
        }
        return new ValidatorSet(validators);
    }

    /** H(tag "set"‖JCS(validators)), which every block leaf contains. */
    public Hash hash() {
        Hashed known =
                lastHashed.filter(last -> last.set.equals(this)).orElseGet(() -> new Hashed(this, computeHash()));
        lastHashed = Optional.of(known);
        return known.hash;
    }

    private Hash computeHash() {
        // CanonicalJson is always an object: write the array as its only field and cut the field's name off.
        String wrapped = new String(CanonicalJson.EMPTY.with("v", json()).canonical(), StandardCharsets.UTF_8);
        String array = wrapped.substring("{\"v\":".length(), wrapped.length() - 1);
        return Hash.tagged(DomainSeparationTag.SET, array.getBytes(StandardCharsets.UTF_8));
    }
}
