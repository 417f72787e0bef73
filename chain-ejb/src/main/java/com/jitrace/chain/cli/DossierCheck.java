package com.jitrace.chain.cli;

import com.jitrace.chain.checkpoint.Certificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.Building;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Entry;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.ItemName;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.Malformed;
import com.jitrace.chain.entry.Movement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.epoch.Succession;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.LogTree;
import com.jitrace.chain.merkle.Opening;
import com.jitrace.chain.proof.Signers;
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
final class DossierCheck {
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
            String of, String chainId, int files, int entries, int records, int documents, Signers.Signed checkpoint) {}

    private final Dossier pack;
    private final Set<String> named = new HashSet<>();
    private final Set<String> docs = new HashSet<>();

    DossierCheck(Dossier pack) {
        this.pack = pack;
    }

    /** Throws at the first file that is wrong. */
    Sound check() throws Dossier.Wrong {
        CanonicalJson manifest = manifest();
        Genesis genesis = pack.read(GENESIS, Genesis::parse);
        if (!manifest.optionalText("genesis").orElse("").equals(genesis.chainId())) {
            throw new Dossier.Wrong(MANIFEST, "it names another genesis than " + genesis.chainId());
        }
        Certificate certificate = certificate(genesis);
        ValidatorSet signers = signers(certificate, genesis);
        List<Entry> entries = entries(certificate.checkpoint());
        String of = manifest.optionalText("of").orElse("");
        if (!isNamed(of, entries)) {
            throw new Dossier.Wrong(MANIFEST, "no entry names the item " + of);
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
                new Signers.Signed(certificate, signers));
    }

    /** The manifest must list every file except itself and its hash exactly once, with length and hash. */
    private CanonicalJson manifest() throws Dossier.Wrong {
        String hash = Dossier.sha256(pack.file(MANIFEST)) + "\n";
        if (!text(pack.file(MANIFEST_HASH)).equals(hash)) {
            throw new Dossier.Wrong(MANIFEST, "its hash is not the one in " + MANIFEST_HASH);
        }
        CanonicalJson manifest = pack.read(MANIFEST, CanonicalJson::parse);
        if (!manifest.optionalText("type").orElse("").equals("pack")
                || manifest.optionalWhole("version").orElse(0L) != 1
                || !manifest.fields().keySet().equals(Set.of("files", "genesis", "of", "type", "version"))) {
            throw new Dossier.Wrong(MANIFEST, "it is no manifest of a pack, version 1");
        }
        Set<String> listed = new TreeSet<>(Set.of(MANIFEST, MANIFEST_HASH));
        for (CanonicalJson file : objects(manifest, "files", MANIFEST)) {
            String name = file.optionalText("name").orElse("");
            byte[] bytes = pack.file(name);
            if (!file.optionalText("sha256").orElse("").equals(Dossier.sha256(bytes))
                    || file.optionalWhole("bytes").orElse(-1L) != bytes.length
                    || file.fields().size() != 3) {
                throw new Dossier.Wrong(name, "it is not the file that the manifest names");
            } else if (!listed.add(name)) {
                throw new Dossier.Wrong(MANIFEST, "it names " + name + " twice");
            }
        }
        for (String name : pack.files().keySet()) {
            if (!listed.contains(name)) {
                throw new Dossier.Wrong(name, "the manifest does not name it");
            }
        }
        return manifest;
    }

    private Certificate certificate(Genesis genesis) throws Dossier.Wrong {
        Certificate certificate = Certificate.parse(text(pack.file(CHECKPOINT)))
                .orElseThrow(() -> new Dossier.Wrong(CHECKPOINT, "it is no signed note"));
        if (!certificate.checkpoint().origin().equals(genesis.origin())) {
            throw new Dossier.Wrong(CHECKPOINT, "it is of another log");
        }
        return certificate;
    }

    /** The validators of the genesis, or their successors, whose quorum signed. */
    private ValidatorSet signers(Certificate certificate, Genesis genesis) throws Dossier.Wrong {
        List<ValidatorSet> sets = pack.files().containsKey(SUCCESSION)
                ? pack.read(SUCCESSION, bytes -> Succession.parse(bytes).sets(genesis))
                : List.of(genesis.validatorSet());
        return sets.reversed().stream()
                .filter(certificate::certifiedBy)
                .findFirst()
                .orElseThrow(() -> new Dossier.Wrong(
                        CHECKPOINT, "no quorum of the genesis' validators signed it, nor of their successors"));
    }

    private List<Entry> entries(CheckpointText checkpoint) throws Dossier.Wrong {
        List<Entry> entries = new ArrayList<>();
        long before = -1;
        for (CanonicalJson one : objects(pack.read(ENTRIES, CanonicalJson::parse), "entries", ENTRIES)) {
            long index = one.optionalWhole("index").orElse(-1L);
            byte[] leaf = one.optionalText("leaf").orElse("").getBytes(StandardCharsets.UTF_8);
            List<Hash> path = path(one.optionalText("inclusion").orElse("-"));
            if (index <= before) {
                throw new Dossier.Wrong(ENTRIES, "entry " + index + " is not in the order of the log");
            } else if (!LogTree.includes(checkpoint.root(), checkpoint.size(), index, LogTree.leafHash(leaf), path)) {
                throw new Dossier.Wrong(ENTRIES, "entry " + index + " is not in the log that was signed");
            }
            before = index;
            entries.add(read(index, leaf));
        }
        return entries;
    }

    private Entry read(long index, byte[] leaf) throws Dossier.Wrong {
        try {
            Entry entry = Entry.parse(leaf);
            CanonicalJson body = entry.statement().body();
            body.optionalText("doc").ifPresent(docs::add);
            gather(body);
            return entry;
        } catch (Malformed e) {
            throw new Dossier.Wrong(ENTRIES, "entry " + index + ": " + e.detail());
        }
    }

    /** Each record must open the commitment in the document field of an entry. */
    private int records() throws Dossier.Wrong {
        List<CanonicalJson> records = objects(pack.read(RECORDS, CanonicalJson::parse), "records", RECORDS);
        for (CanonicalJson one : records) {
            byte[] content = one.optionalText("record").orElse("").getBytes(StandardCharsets.UTF_8);
            String commitment;
            try {
                byte[] salt = HexFormat.of().parseHex(one.optionalText("salt").orElse(""));
                commitment = new Opening(salt, content).commitment().hex();
                gather(CanonicalJson.parse(content));
            } catch (IllegalArgumentException e) {
                throw new Dossier.Wrong(RECORDS, "a salt that is none");
            } catch (Malformed e) {
                throw new Dossier.Wrong(RECORDS, e.detail());
            }
            if (!docs.contains(commitment)) {
                throw new Dossier.Wrong(RECORDS, "no entry names the record with the commitment " + commitment);
            }
        }
        return records.size();
    }

    /** The name of each document must be its hash, and an entry, a record or another document must contain this hash. */
    private int documents() throws Dossier.Wrong {
        Set<String> documents = pack.files().keySet().stream()
                .filter(name -> name.startsWith(Dossier.DOCUMENTS))
                .map(name -> name.substring(Dossier.DOCUMENTS.length()))
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> open = new TreeSet<>(documents);
        for (boolean more = true; more; ) {
            more = false;
            for (String hash : List.copyOf(open)) {
                if (named.contains(hash)) {
                    byte[] bytes = pack.file(Dossier.DOCUMENTS + hash);
                    if (!Dossier.sha256(bytes).equals(hash)) {
                        throw new Dossier.Wrong(Dossier.DOCUMENTS + hash, "its hash is " + Dossier.sha256(bytes));
                    }
                    gatherIfJson(bytes);
                    open.remove(hash);
                    more = true;
                }
            }
        }
        for (String hash : open) {
            throw new Dossier.Wrong(Dossier.DOCUMENTS + hash, "no entry, record or document names it");
        }
        Set<String> rest = new TreeSet<>(pack.files().keySet());
        rest.removeIf(name -> name.startsWith(Dossier.DOCUMENTS));
        rest.removeAll(Set.of(MANIFEST, MANIFEST_HASH, GENESIS, SUCCESSION, CHECKPOINT, ENTRIES, RECORDS));
        for (String name : rest) {
            throw new Dossier.Wrong(name, "it has no place in a pack");
        }
        return documents.size();
    }

    /** Collects the hashes in a document that is JSON, such as a specification that names its drawings. */
    private void gatherIfJson(byte[] bytes) {
        CanonicalJson document;
        try {
            document = CanonicalJson.parse(bytes);
        } catch (Malformed e) {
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

    private static boolean isNamed(String of, List<Entry> entries) throws Dossier.Wrong {
        ItemName item;
        try {
            item = ItemName.parse(of);
        } catch (Malformed e) {
            throw new Dossier.Wrong(MANIFEST, "what it is of is no item");
        }
        return entries.stream().map(Entry::statement).anyMatch(statement -> names(statement, item));
    }

    private static boolean names(Statement statement, ItemName item) {
        if (statement instanceof Building building) {
            return building.item().equals(item) || among(building.parts().items(), item);
        }
        return statement instanceof Movement movement
                && movement.goods() instanceof Goods.Loose loose
                && among(loose.items(), item);
    }

    private static boolean among(List<BatchItems> items, ItemName item) {
        return items.stream()
                .filter(some -> some.batch().equals(item.batch()))
                .flatMap(some -> some.ranges().ranges().stream())
                .anyMatch(range -> range.first() <= item.index() && item.index() <= range.last());
    }

    private static List<CanonicalJson> objects(CanonicalJson in, String field, String file) throws Dossier.Wrong {
        List<CanonicalJson> objects = new ArrayList<>();
        if (!(in.get(field).orElse(CanonicalJson.EMPTY) instanceof Json.Array array)) {
            throw new Dossier.Wrong(file, "it has no " + field);
        }
        for (Json one : array.values()) {
            objects.add(one instanceof CanonicalJson object ? object : CanonicalJson.EMPTY);
        }
        return objects;
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static List<Hash> path(String base64) throws Dossier.Wrong {
        try {
            return Hash.split(base64);
        } catch (IllegalArgumentException e) {
            throw new Dossier.Wrong(ENTRIES, "a path that is no list of hashes: " + e.getMessage());
        }
    }
}
