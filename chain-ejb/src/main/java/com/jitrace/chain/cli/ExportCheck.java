package com.jitrace.chain.cli;

import com.jitrace.chain.checkpoint.Certificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Malformed;
import com.jitrace.chain.epoch.Succession;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.LogTree;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Verifies the proofs in an organisation's export offline, line by line, because it can be larger than the memory. */
final class ExportCheck {
    private static final String GENESIS = "proofs/genesis.json";
    private static final int DOCUMENT_BYTES_MAX = 16 << 20;

    record Sound(String chainId, long proofs) {}

    private final ZipFile zip;
    private final Genesis genesis;
    private final List<ValidatorSet> sets;
    private String lastNote = "";

    private ExportCheck(ZipFile zip) throws IOException, Dossier.Wrong {
        this.zip = zip;
        String succession = "proofs/succession.json";
        Dossier documents = new Dossier(new TreeMap<>(Map.of(
                GENESIS,
                open(zip, GENESIS).readNBytes(DOCUMENT_BYTES_MAX),
                succession,
                open(zip, succession).readNBytes(DOCUMENT_BYTES_MAX))));
        Genesis first = documents.read(GENESIS, Genesis::parse);
        this.genesis = first;
        this.sets = documents.read(succession, bytes -> Succession.parse(bytes).sets(first));
    }

    /** Empty if the ZIP is no export. Throws at the first line that is wrong. */
    static Optional<Sound> of(Path file) throws IOException, Dossier.Wrong {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            if (zip.getEntry(GENESIS) == null || zip.getEntry("manifest.json") != null) {
                return Optional.empty();
            }
            ExportCheck check = new ExportCheck(zip);
            return Optional.of(new Sound(
                    check.genesis.chainId(), check.lines("proofs/signed.jsonl") + check.lines("proofs/told.jsonl")));
        }
    }

    /** The stream is closed with the ZIP. */
    private static InputStream open(ZipFile zip, String name) throws IOException, Dossier.Wrong {
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw new Dossier.Wrong(name, "it is not there");
        }
        return zip.getInputStream(entry);
    }

    private long lines(String name) throws IOException, Dossier.Wrong {
        BufferedReader lines = new BufferedReader(new InputStreamReader(open(zip, name), StandardCharsets.UTF_8));
        long count = 0;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            count++;
            try {
                check(CanonicalJson.parse(line.getBytes(StandardCharsets.UTF_8)));
            } catch (Malformed | IllegalArgumentException | IllegalStateException e) {
                throw new Dossier.Wrong(name + ", line " + count, String.valueOf(e.getMessage()));
            }
        }
        return count;
    }

    private void check(CanonicalJson line) {
        String note = line.text("checkpoint");
        CheckpointText signed = Certificate.parse(note)
                .filter(one -> one.checkpoint().origin().equals(genesis.origin()))
                .filter(one -> note.equals(lastNote) || sets.stream().anyMatch(one::certifiedBy))
                .orElseThrow(() -> new IllegalArgumentException("no quorum of this chain signed its checkpoint"))
                .checkpoint();
        lastNote = note;
        Hash leaf = LogTree.leafHash(line.text("leaf").getBytes(StandardCharsets.UTF_8));
        if (!LogTree.includes(
                signed.root(), signed.size(), line.whole("index"), leaf, Hash.split(line.text("inclusion")))) {
            throw new IllegalArgumentException("its leaf is not in the log that was signed");
        }
    }
}
