package com.jitrace.chain.cli;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.LogEntry;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.SaltedOpening;
import com.jitrace.chain.proof.CheckpointSigners;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Verifies a dossier offline: its list of files, the signatures, the inclusion of every entry in the signed log, and the documents that the entries
 * name.
 */
final class DossierVerifier {
    private static final String HASH = "[0-9a-f]{64}";
    private static final String MANIFEST = "manifest.json";
    private static final String MANIFEST_HASH = "manifest.sha256";
    private static final String GENESIS = "genesis.json";
    private static final String SUCCESSION = "succession.json";
    private static final String CHECKPOINT = "checkpoint.txt";
    private static final String ENTRIES = "entries.json";
    private static final String RECORDS = "records.json";

    /**
     * The result for a valid dossier.
     *
     * @param of the item
     * @param checkpoint of the log that has the entries
     */
    record Sound(
            String of,
            String chainId,
            int files,
            int entries,
            int records,
            int documents,
            CheckpointSigners.Signed checkpoint) {}

    private final DossierZip pack;
    private final Set<String> named = new HashSet<>();
    private final Set<String> docs = new HashSet<>();

    DossierVerifier(DossierZip pack) {
        this.pack = pack;
    }

    /** Throws at the first file that is wrong. */
    Sound check() throws DossierZip.Wrong {
        CanonicalJson manifest = manifest();
        Genesis genesis = pack.read(GENESIS, Genesis::parse);
        if (!manifest.optionalText("genesis").orElse("").equals(genesis.chainId())) {
            throw new DossierZip.Wrong(MANIFEST, "it names another genesis than " + genesis.chainId());
        }
        CheckpointCertificate certificate = certificate(genesis);
        ValidatorSet signers = signers(certificate, genesis);
        List<LogEntry> entries = entries(certificate.checkpoint());
        String of = manifest.optionalText("of").orElse("");
        if (!isNamed(of, entries)) {
            throw new DossierZip.Wrong(MANIFEST, "no entry names the item " + of);
        }
        int records = records();
        int documents = documents();
        return new Sound(
                of,
                genesis.chainId(),
                pack.files().size(),
                entries.size(),
                records,
                documents,
                new CheckpointSigners.Signed(certificate, signers));
    }

    /** The manifest must list every file except itself and its hash exactly once, with length and hash. */
    private CanonicalJson manifest() throws DossierZip.Wrong {
        String hash = DossierZip.sha256(pack.file(MANIFEST)) + "\n";
        if (!text(pack.file(MANIFEST_HASH)).equals(hash)) {
            throw new DossierZip.Wrong(MANIFEST, "its hash is not the one in " + MANIFEST_HASH);
        }
        CanonicalJson manifest = pack.read(MANIFEST, CanonicalJson::parse);
        if (!manifest.optionalText("type").orElse("").equals("pack")
                || manifest.optionalWhole("version").orElse(0L) != 1
                || !manifest.fields().keySet().equals(Set.of("files", "genesis", "of", "type", "version"))) {
            throw new DossierZip.Wrong(MANIFEST, "it is no manifest of a pack, version 1");
        }
        Set<String> listed = new TreeSet<>(Set.of(MANIFEST, MANIFEST_HASH));
        for (CanonicalJson file : objects(manifest, "files", MANIFEST)) {
            String name = file.optionalText("name").orElse("");
            byte[] bytes = pack.file(name);
            if (!file.optionalText("sha256").orElse("").equals(DossierZip.sha256(bytes))
                    || file.optionalWhole("bytes").orElse(-1L) != bytes.length
                    || file.fields().size() != 3) {
                throw new DossierZip.Wrong(name, "it is not the file that the manifest names");
            } else if (!listed.add(name)) {
                throw new DossierZip.Wrong(MANIFEST, "it names " + name + " twice");
            }
        }
        for (String name : pack.files().keySet()) {
            if (!listed.contains(name)) {
                throw new DossierZip.Wrong(name, "the manifest does not name it");
            }
        }
        return manifest;
    }

    private CheckpointCertificate certificate(Genesis genesis) throws DossierZip.Wrong {
        CheckpointCertificate certificate = CheckpointCertificate.parse(text(pack.file(CHECKPOINT)))
                .orElseThrow(() -> new DossierZip.Wrong(CHECKPOINT, "it is no signed note"));
        if (!certificate.checkpoint().origin().equals(genesis.origin())) {
            throw new DossierZip.Wrong(CHECKPOINT, "it is of another log");
        }
        return certificate;
    }

    /** The validators of the genesis, or their successors, whose quorum signed. */
    private ValidatorSet signers(CheckpointCertificate certificate, Genesis genesis) throws DossierZip.Wrong {
        List<ValidatorSet> sets = pack.files().containsKey(SUCCESSION)
                ? pack.read(
                        SUCCESSION, bytes -> ValidatorSuccession.parse(bytes).sets(genesis))
                : List.of(genesis.validatorSet());
        return sets.reversed().stream()
                .filter(certificate::certifiedBy)
                .findFirst()
                .orElseThrow(() -> new DossierZip.Wrong(
                        CHECKPOINT, "no quorum of the genesis' validators signed it, nor of their successors"));
    }

    private List<LogEntry> entries(CheckpointText checkpoint) throws DossierZip.Wrong {
        List<LogEntry> entries = new ArrayList<>();
        long before = -1;
        for (CanonicalJson one : objects(pack.read(ENTRIES, CanonicalJson::parse), "entries", ENTRIES)) {
            long index = one.optionalWhole("index").orElse(-1L);
            byte[] leaf = one.optionalText("leaf").orElse("").getBytes(StandardCharsets.UTF_8);
            List<Hash> path = path(one.optionalText("inclusion").orElse("-"));
            if (index <= before) {
                throw new DossierZip.Wrong(ENTRIES, "entry " + index + " is not in the order of the log");
            } else if (!MerkleLogTree.includes(
                    checkpoint.root(), checkpoint.size(), index, MerkleLogTree.leafHash(leaf), path)) {
                throw new DossierZip.Wrong(ENTRIES, "entry " + index + " is not in the log that was signed");
            }
            before = index;
            entries.add(read(index, leaf));
        }
        return entries;
    }

    private LogEntry read(long index, byte[] leaf) throws DossierZip.Wrong {
        try {
            LogEntry entry = LogEntry.parse(leaf);
            CanonicalJson body = entry.statement().body();
            body.optionalText("doc").ifPresent(docs::add);
            gather(body);
            return entry;
        } catch (MalformedStatementException e) {
            throw new DossierZip.Wrong(ENTRIES, "entry " + index + ": " + e.detail());
        }
    }

    /** Each record must open the commitment in the document field of an entry. */
    private int records() throws DossierZip.Wrong {
        List<CanonicalJson> records = objects(pack.read(RECORDS, CanonicalJson::parse), "records", RECORDS);
        for (CanonicalJson one : records) {
            byte[] content = one.optionalText("record").orElse("").getBytes(StandardCharsets.UTF_8);
            String commitment;
            try {
                byte[] salt = HexFormat.of().parseHex(one.optionalText("salt").orElse(""));
                commitment = new SaltedOpening(salt, content).commitment().hex();
                gather(CanonicalJson.parse(content));
            } catch (IllegalArgumentException e) {
                throw new DossierZip.Wrong(RECORDS, "a salt that is none");
            } catch (MalformedStatementException e) {
                throw new DossierZip.Wrong(RECORDS, e.detail());
            }
            if (!docs.contains(commitment)) {
                throw new DossierZip.Wrong(RECORDS, "no entry names the record with the commitment " + commitment);
            }
        }
        return records.size();
    }

    /** The name of each document must be its hash, and an entry, a record or another document must contain this hash. */
    private int documents() throws DossierZip.Wrong {
        Set<String> documents = pack.files().keySet().stream()
                .filter(name -> name.startsWith(DossierZip.DOCUMENTS))
                .map(name -> name.substring(DossierZip.DOCUMENTS.length()))
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> open = new TreeSet<>(documents);
        for (boolean more = true; more; ) {
            more = false;
            for (String hash : List.copyOf(open)) {
                if (named.contains(hash)) {
                    byte[] bytes = pack.file(DossierZip.DOCUMENTS + hash);
                    if (!DossierZip.sha256(bytes).equals(hash)) {
                        throw new DossierZip.Wrong(
                                DossierZip.DOCUMENTS + hash, "its hash is " + DossierZip.sha256(bytes));
                    }
                    gatherIfJson(bytes);
                    open.remove(hash);
                    more = true;
                }
            }
        }
        for (String hash : open) {
            throw new DossierZip.Wrong(DossierZip.DOCUMENTS + hash, "no entry, record or document names it");
        }
        Set<String> rest = new TreeSet<>(pack.files().keySet());
        rest.removeIf(name -> name.startsWith(DossierZip.DOCUMENTS));
        rest.removeAll(
                Set.of(MANIFEST, MANIFEST_HASH, GENESIS, SUCCESSION, CHECKPOINT, ENTRIES, RECORDS, DossierZip.SUMMARY));
        for (String name : rest) {
            throw new DossierZip.Wrong(name, "it has no place in a pack");
        }
        return documents.size();
    }

    /** Collects the hashes in a document that is JSON, such as a specification that names its drawings. */
    private void gatherIfJson(byte[] bytes) {
        CanonicalJson document;
        try {
            document = CanonicalJson.parse(bytes);
        } catch (MalformedStatementException e) {
            return;
        }
        gather(document);
    }

    private void gather(Json json) {
        if (json instanceof Json.Text text && text.value().matches(HASH)) {
            named.add(text.value());
        } else if (json instanceof Json.Array array) {
            array.values().forEach(this::gather);
        } else if (json instanceof CanonicalJson object) {
            object.fields().values().forEach(this::gather);
        }
    }

    private static boolean isNamed(String of, List<LogEntry> entries) throws DossierZip.Wrong {
        ItemReference item;
        try {
            item = ItemReference.parse(of);
        } catch (MalformedStatementException e) {
            throw new DossierZip.Wrong(MANIFEST, "what it is of is no item");
        }
        return entries.stream().map(LogEntry::statement).anyMatch(statement -> names(statement, item));
    }

    private static boolean names(Statement statement, ItemReference item) {
        if (statement instanceof AssemblyStatement building) {
            return building.item().equals(item) || among(building.parts().items(), item);
        }
        return statement instanceof MovementStatement movement
                && movement.goods() instanceof EventGoods.Loose loose
                && among(loose.items(), item);
    }

    private static boolean among(List<BatchItems> items, ItemReference item) {
        return items.stream()
                .filter(some -> some.batch().equals(item.batch()))
                .flatMap(some -> some.ranges().ranges().stream())
                .anyMatch(range -> range.first() <= item.index() && item.index() <= range.last());
    }

    private static List<CanonicalJson> objects(CanonicalJson in, String field, String file) throws DossierZip.Wrong {
        List<CanonicalJson> objects = new ArrayList<>();
        if (!(in.get(field).orElse(CanonicalJson.EMPTY) instanceof Json.Array array)) {
            throw new DossierZip.Wrong(file, "it has no " + field);
        }
        for (Json one : array.values()) {
            objects.add(one instanceof CanonicalJson object ? object : CanonicalJson.EMPTY);
        }
        return objects;
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static List<Hash> path(String base64) throws DossierZip.Wrong {
        try {
            return Hash.split(base64);
        } catch (IllegalArgumentException e) {
            throw new DossierZip.Wrong(ENTRIES, "a path that is no list of hashes: " + e.getMessage());
        }
    }
}
