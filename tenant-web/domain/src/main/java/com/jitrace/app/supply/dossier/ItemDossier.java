package com.jitrace.app.supply.dossier;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.SaltedOpening;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The dossier of one item: a ZIP of its entries with their proofs, records and documents.
 *
 * @param of the item's name
 * @param genesis the chain's genesis document
 * @param entries ascending, all proven to the same checkpoint; at least one
 * @param records openings of the records to which the entries refer
 * @param documents by SHA-256, which is also their name
 * @param summary see {@link DossierSummary}
 */
record ItemDossier(
        String of,
        Genesis genesis,
        List<EntryProof> entries,
        List<SaltedOpening> records,
        SortedMap<String, Document> documents,
        String summary) {
    record Genesis(String chainId, byte[] canonical, ValidatorSuccession succession) {}

    /** The content of a document; videos have up to 50 MB and are never completely in memory. */
    interface Document {
        long bytes();

        void writeTo(OutputStream out) throws IOException;

        /** What people call it, or "". */
        default String title() {
            return "";
        }

        static Document of(byte[] content) {
            return new Document() {
                @Override
                public long bytes() {
                    return content.length;
                }

                @Override
                public void writeTo(OutputStream out) throws IOException {
                    out.write(content);
                }
            };
        }
    }

    /** A file of the ZIP. */
    private record Entry(Document content, String sha256) {
        static Entry of(byte[] content) {
            return new Entry(Document.of(content), Hash.over(content).hex());
        }
    }

    ItemDossier {
        entries = List.copyOf(entries);
        records = List.copyOf(records);
        long checkpoints =
                entries.stream().map(EntryProof::checkpoint).distinct().count();
        if (checkpoints != 1) {
            throw new IllegalArgumentException("a pack has one checkpoint, not " + checkpoints);
        }
    }

    /** Writes the ZIP file; each document is read while it is written. */
    void writeTo(OutputStream out) throws IOException {
        SortedMap<String, Entry> files = new TreeMap<>();
        files.put("genesis.json", Entry.of(genesis.canonical()));
        if (!genesis.succession().isEmpty()) {
            files.put("succession.json", Entry.of(genesis.succession().canonical()));
        }
        files.put("checkpoint.txt", Entry.of(entries.get(0).checkpoint().getBytes(StandardCharsets.UTF_8)));
        files.put(
                "entries.json",
                Entry.of(
                        list("entries", entries.stream().map(ItemDossier::entry).toList())));
        files.put(
                "records.json",
                Entry.of(list(
                        "records", records.stream().map(ItemDossier::record).toList())));
        documents.forEach((hash, document) -> files.put("documents/" + hash, new Entry(document, hash)));
        String description = summary + titles();
        if (!description.isEmpty()) {
            files.put("summary.txt", Entry.of(description.getBytes(StandardCharsets.UTF_8)));
        }
        byte[] manifest = manifest(files);
        files.put("manifest.json", Entry.of(manifest));
        files.put("manifest.sha256", Entry.of((Hash.over(manifest).hex() + "\n").getBytes(StandardCharsets.US_ASCII)));
        zip(files, out);
    }

    /** A line for each document that has a title, because its file is named by its hash. */
    private String titles() {
        return documents.entrySet().stream()
                .filter(document -> !document.getValue().title().isEmpty())
                .map(document -> "documents/" + document.getKey() + " · "
                        + document.getValue().title() + "\n")
                .collect(Collectors.joining());
    }

    private static byte[] list(String name, List<Json> values) {
        return CanonicalJson.EMPTY.with(name, new Json.Array(values)).canonical();
    }

    private static Json entry(EntryProof entry) {
        return CanonicalJson.EMPTY
                .with("inclusion", Hash.joined(entry.path()))
                .with("index", entry.index())
                .with("leaf", new String(entry.leaf(), StandardCharsets.UTF_8));
    }

    private static Json record(SaltedOpening opening) {
        return CanonicalJson.EMPTY
                .with("record", new String(opening.canonicalValue(), StandardCharsets.UTF_8))
                .with("salt", HexFormat.of().formatHex(opening.salt()));
    }

    private byte[] manifest(SortedMap<String, Entry> files) {
        List<Json> listed = files.entrySet().stream()
                .<Json>map(file -> CanonicalJson.EMPTY
                        .with("bytes", file.getValue().content().bytes())
                        .with("name", file.getKey())
                        .with("sha256", file.getValue().sha256()))
                .toList();
        return CanonicalJson.EMPTY
                .with("files", new Json.Array(listed))
                .with("genesis", genesis.chainId())
                .with("of", of)
                .with("type", "pack")
                .with("version", 1)
                .canonical();
    }

    private void zip(SortedMap<String, Entry> files, OutputStream to) throws IOException {
        ZipOutputStream out = new ZipOutputStream(to);
        for (Map.Entry<String, Entry> file : files.entrySet()) {
            out.putNextEntry(new ZipEntry(file.getKey()));
            file.getValue().content().writeTo(out);
            out.closeEntry();
        }
        out.finish();
    }
}
