package com.jitrace.chain.cli;

import static com.jitrace.chain.ledger.World.PRODUCT;
import static com.jitrace.chain.ledger.World.REF;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.CommissionStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.LogEntry;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.merkle.SaltedOpening;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies a dossier that this test builds from the specification, unchanged and with one byte changed in every file. */
class DossierVerifierTest {
    private static final String OF = REF + "/0";
    private static final byte[] DRAWING = "a drawing".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CERTIFICATE = "a certificate".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] SALT = new byte[SaltedOpening.SALT_BYTES];

    @TempDir
    Path folder;

    private final Genesis genesis = genesis();
    private final byte[] sheet = CanonicalJson.EMPTY
            .with("drawing", DossierZip.sha256(DRAWING))
            .with("name", "Shaft")
            .canonical();
    private final byte[] record = CanonicalJson.EMPTY
            .with("certificate", DossierZip.sha256(CERTIFICATE))
            .with("subject", REF + "/1")
            .canonical();
    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private static Genesis genesis() {
        return new Genesis(
                0,
                "test.example/jitrace",
                List.of(new Genesis.Operator("op1", key("operator").publicKey())),
                1,
                new ValidatorSet(IntStream.rangeClosed(1, 4)
                        .mapToObj(i -> new VerificationKey("v" + i, key("v" + i).publicKey()))
                        .toList()));
    }

    private static EventGoods one(int index) {
        return EventGoods.items(REF, IndexRanges.of(index, index));
    }

    private List<byte[]> leaves() {
        String commitment = new SaltedOpening(SALT, record).commitment().hex();
        List<Statement> statements = List.of(
                new ProductStatement(PRODUCT, Optional.empty(), Optional.empty(), DossierZip.sha256(sheet)),
                new CommissionStatement(one(0), Optional.empty(), EventDetails.none()),
                new CommissionStatement(
                        one(1), Optional.empty(), EventDetails.none().withDoc(commitment)),
                new AssembleStatement(
                        new ItemReference(REF, 0),
                        new AssemblyStatement.Parts(List.of(new BatchItems(REF, IndexRanges.of(1, 1))), List.of()),
                        EventDetails.none()));
        List<byte[]> leaves = new ArrayList<>(List.of(new byte[] {1}));
        for (Statement statement : statements) {
            leaves.add(new LogEntry(id("nonce " + leaves.size()), 0, statement).leaf());
        }
        return leaves;
    }

    @BeforeEach
    void aWholePack() {
        List<byte[]> leaves = leaves();
        List<Hash> hashes = leaves.stream().map(MerkleLogTree::leafHash).toList();
        List<Json> entries = new ArrayList<>();
        for (int i = 1; i < leaves.size(); i++) {
            ByteArrayOutputStream path = new ByteArrayOutputStream();
            MerkleLogTree.inclusion(hashes, i).forEach(hash -> path.writeBytes(hash.bytes()));
            entries.add(CanonicalJson.EMPTY
                    .with("inclusion", Base64.getEncoder().encodeToString(path.toByteArray()))
                    .with("index", i)
                    .with("leaf", new String(leaves.get(i), StandardCharsets.UTF_8)));
        }
        files.put(
                "entries.json",
                CanonicalJson.EMPTY.with("entries", new Json.Array(entries)).canonical());
        files.put("records.json", records(SALT, record));
        files.put("genesis.json", genesis.canonical());
        files.put("checkpoint.txt", checkpoint(leaves.size(), MerkleLogTree.root(leaves), 3));
        files.put("documents/" + DossierZip.sha256(sheet), sheet);
        files.put("documents/" + DossierZip.sha256(DRAWING), DRAWING);
        files.put("documents/" + DossierZip.sha256(CERTIFICATE), CERTIFICATE);
        list();
    }

    private static byte[] records(byte[] salt, byte[] record) {
        Json one = CanonicalJson.EMPTY
                .with("record", new String(record, StandardCharsets.UTF_8))
                .with("salt", HexFormat.of().formatHex(salt));
        return CanonicalJson.EMPTY.with("records", new Json.Array(List.of(one))).canonical();
    }

    private byte[] checkpoint(long size, Hash root, int signers) {
        CheckpointText text = new CheckpointText(genesis.origin(), size, root);
        List<NoteSignatureLine> lines = IntStream.rangeClosed(1, signers)
                .mapToObj(i -> NoteSignatureLine.sign(text.text(), "v" + i, key("v" + i)))
                .toList();
        return new CheckpointCertificate(text, lines).note().getBytes(StandardCharsets.UTF_8);
    }

    /** Updates the manifest, so that a test's change is not found by the manifest's hashes. */
    private void list() {
        files.keySet().removeIf(name -> name.startsWith("manifest."));
        List<Json> listed = files.entrySet().stream()
                .<Json>map(file -> CanonicalJson.EMPTY
                        .with("bytes", file.getValue().length)
                        .with("name", file.getKey())
                        .with("sha256", DossierZip.sha256(file.getValue())))
                .toList();
        put(manifest(OF, listed));
    }

    private void put(byte[] manifest) {
        files.put("manifest.json", manifest);
        files.put("manifest.sha256", (DossierZip.sha256(manifest) + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private byte[] manifest(String of, List<Json> listed) {
        return CanonicalJson.EMPTY
                .with("files", new Json.Array(listed))
                .with("genesis", genesis.chainId())
                .with("of", of)
                .with("type", "pack")
                .with("version", 1)
                .canonical();
    }

    private int verify(String... more) {
        Path zip = folder.resolve("item.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            for (var file : files.entrySet()) {
                out.putNextEntry(new ZipEntry(file.getKey()));
                out.write(file.getValue());
                out.closeEntry();
            }
        } catch (IOException e) {
            throw new AssertionError("the pack was not written", e);
        }
        List<String> arguments = new ArrayList<>(List.of(zip.toString()));
        arguments.addAll(List.of(more));
        printed.reset();
        return DossierCommand.of(arguments, new PrintStream(printed, true, StandardCharsets.UTF_8))
                .orElseThrow()
                .run();
    }

    private String output() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aWholePackIsSoundAndSaysWhatIsProvedAndWhatIsNot() {
        assertThat(verify(genesis.chainId())).as(output()).isZero();
        assertThat(output())
                .contains("the pack of " + OF + ", 9 files")
                .contains("4 entries are in the log of 5 leaves that 3 validators signed")
                .contains("1 records")
                .contains("3 documents")
                .contains("not proved: that no entry")
                .doesNotContain("not compared");
        assertThat(verify()).isZero();
        assertThat(output()).contains("not compared: the genesis");
    }

    /** The distance between two changed bytes. {@link EveryDossierByteIT} changes each. */
    int stepBytes() {
        return 17;
    }

    @Test
    void aByteChangedInAnyFileIsRefusedWithTheFilesName() {
        for (String name : List.copyOf(files.keySet())) {
            byte[] whole = Objects.requireNonNull(files.get(name));
            for (int at = 0; at < whole.length; at += stepBytes()) {
                byte[] changed = whole.clone();
                changed[at] ^= 1;
                files.put(name, changed);
                assertThat(verify(genesis.chainId())).as(name + " byte " + at).isEqualTo(1);
                // if manifest and hash differ, it is unknown which of the two was changed
                String blamed = name.startsWith("manifest.") ? "manifest.json" : name;
                assertThat(output()).as("byte " + at).startsWith("refused: " + blamed + ": ");
            }
            files.put(name, whole);
        }
    }

    @Test
    void whoWritesTheListAnewIsFoundOutByWhatWasSigned() {
        changedAndListed("entries.json", "\"index\":2", "\"index\":3", "entry 3 is not in the log");
        changedAndListed("entries.json", "commission", "decommission", "is not in the log that was signed");
        changedAndListed("records.json", "7F3KQ/1", "7F3KQ/2", "no entry names the record");
        changedAndListed("records.json", "\"salt\":\"00", "\"salt\":\"01", "no entry names the record");
        changedAndListed("checkpoint.txt", "\n5\n", "\n6\n", "no quorum");
        changedAndListed("genesis.json", "\"name\":\"op1\"", "\"name\":\"op2\"", "another genesis");
    }

    private void changedAndListed(String name, String from, String to, String why) {
        byte[] whole = Objects.requireNonNull(files.get(name));
        String text = new String(whole, StandardCharsets.UTF_8);
        assertThat(text).contains(from);
        files.put(
                name, text.replaceFirst(java.util.regex.Pattern.quote(from), to).getBytes(StandardCharsets.UTF_8));
        list();
        assertThat(verify(genesis.chainId())).as(name).isEqualTo(1);
        assertThat(output()).contains(why);
        files.put(name, whole);
        list();
        assertThat(verify(genesis.chainId())).isZero();
    }

    @Test
    void twoOfFourSignaturesAreNoQuorumAndAnotherGenesisIsNotTheOneThatWasMeant() {
        List<byte[]> leaves = leaves();
        files.put("checkpoint.txt", checkpoint(leaves.size(), MerkleLogTree.root(leaves), 2));
        list();
        assertThat(verify()).isEqualTo(1);
        assertThat(output()).startsWith("refused: checkpoint.txt: no quorum");
        files.put("checkpoint.txt", checkpoint(leaves.size(), MerkleLogTree.root(leaves), 4));
        list();
        assertThat(verify("0".repeat(64))).isEqualTo(1);
        assertThat(output()).startsWith("refused: genesis.json: its hash is " + genesis.chainId());
    }

    @Test
    void whatNobodyNamesHasNoPlaceInAPack() {
        byte[] stray = "stray".getBytes(StandardCharsets.US_ASCII);
        files.put("documents/" + DossierZip.sha256(stray), stray);
        list();
        assertThat(verify()).isEqualTo(1);
        assertThat(output()).contains(DossierZip.sha256(stray) + ": no entry, record or document names it");
        files.remove("documents/" + DossierZip.sha256(stray));
        list();
        files.put("readme.txt", stray);
        assertThat(verify()).isEqualTo(1);
        assertThat(output()).startsWith("refused: readme.txt: the manifest does not name it");
        list();
        assertThat(verify()).isEqualTo(1);
        assertThat(output()).startsWith("refused: readme.txt: it has no place in a pack");
        files.remove("readme.txt");
        files.remove("records.json");
        list();
        assertThat(verify()).isEqualTo(1);
        assertThat(output()).startsWith("refused: records.json: it is not there");
    }

    @Test
    void aDocumentUnderAnothersNameIsRefused() {
        files.put("documents/" + DossierZip.sha256(DRAWING), CERTIFICATE);
        list();
        assertThat(verify()).isEqualTo(1);
        assertThat(output()).contains("documents/" + DossierZip.sha256(DRAWING) + ": its hash is");
    }

    @Test
    void thePackOfAnotherItemIsNotThisOne() {
        put(new String(files.get("manifest.json"), StandardCharsets.UTF_8)
                .replace("\"of\":\"" + OF, "\"of\":\"" + REF + "/7")
                .getBytes(StandardCharsets.UTF_8));
        assertThat(verify()).isEqualTo(1);
        assertThat(output()).startsWith("refused: manifest.json: no entry names the item " + REF + "/7");
    }

    @Test
    void whatIsNoZipIsUnreadableAndOtherArgumentsAreNoPack() throws IOException {
        Path zip = Files.writeString(folder.resolve("no.zip"), "no zip");
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        assertThat(DossierCommand.of(List.of(zip.toString()), out).orElseThrow().run())
                .isEqualTo(3);
        assertThat(DossierCommand.of(List.of("http://127.0.0.1"), out)).isEmpty();
        assertThat(DossierCommand.of(List.of("a.zip", "http://127.0.0.1"), out)).isEmpty();
    }
}
