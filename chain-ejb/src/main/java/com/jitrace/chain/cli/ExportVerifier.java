package com.jitrace.chain.cli;

import static com.jitrace.chain.proof.ProofFailedException.require;
import static com.jitrace.chain.proof.ProofJsonReader.child;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.merkle.MerkleLogFrontier;
import com.jitrace.chain.proof.CheckpointSigners;
import com.jitrace.chain.proof.ExportedSiteVerifier;
import com.jitrace.chain.proof.PrintedItemLabel;
import com.jitrace.chain.proof.ProofFailedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Verifies an organisation's export offline, line by line, because it can be larger than the memory. Its proofs come first. */
final class ExportVerifier {
    static final String GENESIS = "/proofs/genesis.json";
    private static final String SUCCESSION = "/proofs/succession.json";
    private static final String PASSPORTS = "/site-passports.txt";

    private final FolderFiles export;
    private final CheckpointSigners signers;
    private final Map<String, CanonicalJson> issuesByRef = new HashMap<>();
    private final Map<String, String> productsByGtin = new HashMap<>();

    ExportVerifier(FolderFiles export) throws IOException {
        this.export = export;
        Genesis genesis = ProofFailedException.at(GENESIS.substring(1), () -> Genesis.parse(export.read(GENESIS)));
        this.signers = ProofFailedException.at(
                SUCCESSION.substring(1),
                () -> new CheckpointSigners(
                        genesis,
                        ValidatorSuccession.parse(export.find(SUCCESSION)
                                .orElseThrow(() -> new ProofFailedException("it is not there")))));
    }

    /** Refuses an export with two files of one name, because programs differ in which one they unpack. */
    static boolean isExport(Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            if (zip.getEntry(GENESIS.substring(1)) == null || zip.getEntry("manifest.json") != null) {
                return false;
            }
            require(zip.stream().map(ZipEntry::getName).distinct().count() == zip.size(), "a file is in the ZIP twice");
            return true;
        }
    }

    CheckpointSigners signers() {
        return signers;
    }

    /** Returns their number, as the other checks do. */
    long proofs() throws IOException {
        return eachLine("/proofs/signed.jsonl", this::proof) + eachLine("/proofs/told.jsonl", this::proof);
    }

    private void proof(String line) {
        CanonicalJson leaf = signers.included(CanonicalJson.parse(line.getBytes(UTF_8)));
        if (leaf.text("t").equals("issue")) {
            issuesByRef.put(child(leaf, "body").text("batch"), child(leaf, "body"));
        }
    }

    /** The codes and salts of each batch must give the root that was issued. With a site, each code must have a proved record there. */
    long codes(Optional<ExportedSiteVerifier> site) throws IOException {
        long codes = 0;
        for (String name : export.names("/codes", "\\w+\\.csv")) {
            String ref = name.replace(".csv", "");
            codes += ProofFailedException.at("codes/" + name, () -> batch(ref, site));
        }
        return codes;
    }

    private long batch(String ref, Optional<ExportedSiteVerifier> site) throws IOException {
        CanonicalJson issue = Optional.ofNullable(issuesByRef.get(ref))
                .orElseThrow(() -> new ProofFailedException("no entry issues this batch"));
        MerkleLogFrontier tree = MerkleLogFrontier.EMPTY;
        try (BufferedReader rows = export.lines("/codes/" + ref + ".csv");
                BufferedReader salts = export.lines("/codes/" + ref + ".salts")) {
            for (Iterator<String> each =
                            rows.lines().skip(1).filter(row -> !row.isEmpty()).iterator();
                    each.hasNext(); ) {
                String[] cells = each.next().split(",", -1);
                require(
                        cells.length > 2 && cells[0].equals(String.valueOf(tree.size())),
                        "item " + tree.size() + " is missing");
                PrintedItemLabel label = new PrintedItemLabel(cells[1], cells[2]);
                tree = tree.append(
                        List.of(label.leaf(Objects.requireNonNullElse(salts.readLine(), ""))),
                        (level, index, hash) -> {});
                productsByGtin.put(label.gtin(), issue.text("product"));
                if (site.isPresent()) {
                    ProofFailedException.at(label.code(), () -> site.get().item(label));
                }
            }
        }
        require(tree.root().hex().equals(issue.text("root")), "these are not the codes and salts that were issued");
        return tree.size();
    }

    /** The site's passports of models and lots; call it after {@link #codes}. */
    long passports(ExportedSiteVerifier site) throws IOException {
        return eachLine(PASSPORTS, line -> {
            String[] name = line.split("/", 2);
            require(name.length == 2, "no GTIN and lot");
            site.goods(name[0], name[1], Optional.ofNullable(productsByGtin.get(name[0])));
        });
    }

    /** Pictures and documents are named by their hashes. */
    long files() throws IOException {
        long files = 0;
        for (String folder : List.of("/files/", "/site/static/")) {
            for (String name : export.names(folder, "[0-9a-f]{64}\\..*")) {
                require(name.startsWith(sha256(export.at(folder + name))), folder + name + " has another hash");
                files++;
            }
        }
        return files;
    }

    private static String sha256(Path file) throws IOException {
        try (DigestInputStream in =
                new DigestInputStream(Files.newInputStream(file), MessageDigest.getInstance("SHA-256"))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("a JDK without SHA-256", e);
        }
    }

    private interface LineCheck {
        void check(String line) throws IOException;
    }

    private long eachLine(String path, LineCheck check) throws IOException {
        try (BufferedReader lines = export.lines(path)) {
            long count = 0;
            for (String next = lines.readLine(); next != null; next = lines.readLine()) {
                String line = next;
                ProofFailedException.at(path.substring(1) + ", line " + ++count, () -> {
                    check.check(line);
                    return line;
                });
            }
            return count;
        }
    }
}
