package com.jitrace.chain.proof;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import java.util.HexFormat;
import java.util.List;

/** Reads the optional parts of a proof. A part of the wrong type is not taken for a missing one. */
public final class ProofJsonReader {
    private ProofJsonReader() {}

    /** An empty object if the field is absent. */
    public static CanonicalJson child(CanonicalJson parent, String name) {
        if (parent.get(name).orElse(CanonicalJson.EMPTY) instanceof CanonicalJson object) {
            return object;
        }
        throw new ProofFailedException(name + " is no object");
    }

    /** An empty list if the field is absent. */
    public static List<CanonicalJson> children(CanonicalJson parent, String name) {
        return parent.get(name).isPresent() ? parent.objects(name, one -> one) : List.of();
    }

    static String textOrEmpty(CanonicalJson parent, String name) {
        return parent.get(name).isPresent() ? parent.text(name) : "";
    }

    /** The canonical JSON that a field holds as text. */
    public static CanonicalJson embedded(CanonicalJson parent, String name) {
        return CanonicalJson.parse(parent.text(name).getBytes(UTF_8));
    }

    static List<Hash> path(CanonicalJson parent, String name) {
        List<Hash> hashes = Hash.split(parent.text(name));
        require(Hash.joined(hashes).equals(parent.text(name)), name + " is not in base64");
        return hashes;
    }

    static byte[] salt(String hex) {
        require(hex.matches("[0-9a-f]{32}"), "a salt is not 32 hex digits");
        return HexFormat.of().parseHex(hex);
    }
}
