package com.jitrace.app.supply.dossier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.gateway.EntryProof;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.SaltedOpening;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** Checks the content of a dossier; the acceptance tests check it with {@code chain.jar verify} and a real chain. */
class ItemDossierTest {
    private static final byte[] SHEET = ascii("{\"name\":\"Shaft\"}");
    private static final SaltedOpening RECORD =
            new SaltedOpening(new byte[SaltedOpening.SALT_BYTES], ascii("{\"serial\":\"S-1\"}"));

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static EntryProof proof(long index, String checkpoint) {
        return new EntryProof(index, ascii("{\"i\":0}"), List.of(Hash.over(ascii("sibling"))), checkpoint);
    }

    private static ItemDossier pack(EntryProof... entries) {
        return pack(ItemDossier.Document.of(SHEET), entries);
    }

    private static ItemDossier pack(ItemDossier.Document document, EntryProof... entries) {
        String hash = Hash.over(SHEET).hex();
        return new ItemDossier(
                "7F3KQ/12",
                new ItemDossier.Genesis("a".repeat(64), ascii("{}"), ValidatorSuccession.NONE),
                List.of(entries),
                List.of(RECORD),
                new TreeMap<>(Map.of(hash, document)),
                "");
    }

    private static byte[] zip(ItemDossier dossier) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        dossier.writeTo(out);
        return out.toByteArray();
    }

    private static Map<String, byte[]> unpacked(byte[] zip) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                files.put(entry.getName(), in.readAllBytes());
            }
        }
        return files;
    }

    @Test
    void everyFileIsListedWithItsHashAndTheListHasOneToo() throws IOException {
        Map<String, byte[]> files = unpacked(zip(pack(proof(3, "note\n"), proof(5, "note\n"))));
        String sheet = "documents/" + Hash.over(SHEET).hex();
        assertThat(files)
                .containsOnlyKeys(
                        "checkpoint.txt",
                        sheet,
                        "entries.json",
                        "genesis.json",
                        "manifest.json",
                        "manifest.sha256",
                        "records.json");
        CanonicalJson manifest = CanonicalJson.parse(Objects.requireNonNull(files.get("manifest.json")));
        assertThat(manifest.text("of")).isEqualTo("7F3KQ/12");
        List<Json> listed = ((Json.Array) manifest.get("files").orElseThrow()).values();
        assertThat(listed).hasSize(5);
        for (Json one : listed) {
            CanonicalJson file = (CanonicalJson) one;
            byte[] bytes = Objects.requireNonNull(files.get(file.text("name")));
            assertThat(file.text("sha256")).isEqualTo(Hash.over(bytes).hex());
            assertThat(file.whole("bytes")).isEqualTo(bytes.length);
        }
        assertThat(new String(files.get("manifest.sha256"), StandardCharsets.US_ASCII))
                .isEqualTo(Hash.over(Objects.requireNonNull(files.get("manifest.json")))
                                .hex() + "\n");
        assertThat(new String(files.get("entries.json"), StandardCharsets.UTF_8))
                .contains("\"index\":3,\"leaf\":\"{\\\"i\\\":0}\"")
                .contains("\"index\":5");
        assertThat(new String(files.get("records.json"), StandardCharsets.UTF_8))
                .contains("\"salt\":\"" + "00".repeat(SaltedOpening.SALT_BYTES) + "\"");
    }

    /** A product's video has up to 50 MB. */
    @Test
    void aLargeDocumentIsWrittenWhileItIsRead() throws IOException {
        AtomicLong written = new AtomicLong();
        OutputStream disk = new OutputStream() {
            @Override
            public void write(int one) {
                written.incrementAndGet();
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                written.addAndGet(length);
            }
        };
        pack(new Video(written), proof(3, "note\n")).writeTo(disk);
        assertThat(written.get()).isGreaterThan(Video.PARTS * Video.PART_BYTES);
    }

    /** Cannot be compressed, and wants each part to be on the disk before it gives the one after the next. */
    private record Video(AtomicLong written) implements ItemDossier.Document {
        static final int PARTS = 50;
        static final long PART_BYTES = 1 << 20;

        @Override
        public long bytes() {
            return PARTS * PART_BYTES;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            Random pixels = new Random(1);
            byte[] part = new byte[(int) PART_BYTES];
            for (int i = 0; i < PARTS; i++) {
                assertThat(written.get()).isGreaterThanOrEqualTo((i - 1) * PART_BYTES);
                pixels.nextBytes(part);
                out.write(part);
            }
        }
    }

    @Test
    void entriesOfTwoCheckpointsAreNoPack() {
        assertThatThrownBy(() -> pack(proof(3, "one\n"), proof(5, "two\n"))).hasMessageContaining("one checkpoint");
        assertThatThrownBy(() -> pack()).hasMessageContaining("one checkpoint");
    }

    @Test
    void aDocumentIsNamedByAWholeTextOfSixtyFourDigits() {
        String hash = "0a".repeat(32);
        assertThat(DossierDocumentCollector.hashes(
                        "{\"a\":\"" + hash + "\",\"b\":[\"x\",\"" + "0b".repeat(32) + "\"]}"))
                .containsExactly(hash, "0b".repeat(32));
        assertThat(DossierDocumentCollector.hashes("{\"a\":\"" + hash + "0\",\"b\":\"" + hash.substring(1) + "\"}"))
                .isEmpty();
    }
}
