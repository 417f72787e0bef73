package com.jitrace.app.web.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.chain.cli.Checker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Downloads dossiers, and lets the checker verify them. */
public final class Dossiers {
    private Dossiers() {}

    /** The documents in an item's dossier, by their hashes. */
    public static Map<String, byte[]> checked(ApiClient reader, String code) throws IOException {
        Path file = Files.createTempFile("dossier", ".zip");
        try {
            Files.write(file, reader.get("trace/pack?of=" + code).expect(200).bytes());
            ByteArrayOutputStream said = new ByteArrayOutputStream();
            String chain =
                    TestApplication.running().the(VerdictProofBuilder.class).chainId();
            int exit = Checker.run(
                    List.of(file.toString(), "--chain", chain), new PrintStream(said, true, StandardCharsets.UTF_8));
            assertThat(exit).as(said.toString(StandardCharsets.UTF_8)).isZero();
            return documents(file);
        } finally {
            Files.delete(file);
        }
    }

    private static Map<String, byte[]> documents(Path file) throws IOException {
        Map<String, byte[]> documents = new HashMap<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream()
                    .filter(one -> one.getName().startsWith("documents/"))
                    .toList()) {
                documents.put(
                        entry.getName().substring("documents/".length()),
                        zip.getInputStream(entry).readAllBytes());
            }
        }
        return documents;
    }
}
