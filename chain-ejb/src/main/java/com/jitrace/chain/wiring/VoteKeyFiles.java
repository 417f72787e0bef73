package com.jitrace.chain.wiring;

import com.jitrace.chain.signing.SecretKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The files of a node's vote keys: {@code keys/vote.seed} for the first, {@code keys/vote.2.seed}, {@code vote.3.seed} … for further ones. */
final class VoteKeyFiles {
    private VoteKeyFiles() {}

    static Path first(Path chainFolder) {
        return chainFolder.resolve("keys").resolve("vote.seed");
    }

    private static Path file(Path chainFolder, int number) {
        return first(chainFolder).resolveSibling("vote." + number + ".seed");
    }

    /** All vote keys; the first one is created if there is none. */
    static List<SecretKey> of(Path chainFolder) throws IOException {
        List<SecretKey> keys = new ArrayList<>(List.of(KeySeedFile.readOrCreate(first(chainFolder))));
        while (Files.exists(file(chainFolder, keys.size() + 1))) {
            keys.add(KeySeedFile.read(file(chainFolder, keys.size() + 1)));
        }
        return keys;
    }

    static SecretKey addTo(Path chainFolder) throws IOException {
        return KeySeedFile.readOrCreate(file(chainFolder, of(chainFolder).size() + 1));
    }
}
