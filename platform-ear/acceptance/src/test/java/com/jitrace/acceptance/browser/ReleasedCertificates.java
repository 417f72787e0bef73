package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.code;
import static com.jitrace.acceptance.browser.Release.rows;
import static com.jitrace.acceptance.browser.Release.text;
import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.proof.CheckpointSigners;
import com.jitrace.chain.proof.LooseJsonReader;
import com.jitrace.chain.proof.PrintedItemLabel;
import com.jitrace.chain.proof.VerdictProofVerifier;
import com.microsoft.playwright.Browser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;

/** A certificate that a release gave out, as PDF, credential and JWT, and the answers with proofs that consumers saved. */
record ReleasedCertificates(Caller anybody, Path folder, JsonObject owners) {
    private static final String VERIFY = """
            async ([file, pinned]) => {
              const {verify} = await import('/static/verifier.js'), kept = JSON.parse(file);
              const {steps} = await verify(kept.answer, {...kept, state: kept.answer.state, pinned});
              return steps.map(step => `${step.result} ${step.id}`).join('\\n');
            }""";

    void hold(Browser browser, ShiftedClock clock) throws IOException {
        try (Phone reader = clock.phone(anybody, browser)) {
            for (String form : List.of("pdf", "credential", "jwt")) {
                isOfThePresentOwner(reader.open("/m/#check").choose("check.choose", file(form)));
            }
            // the address in the QR code of the paper
            isOfThePresentOwner(reader.open("/m/#check/" + code(fact("item")) + "/" + fact("certificate")));
            bothCheckersAccept(proofInThePdf(), reader);
            if (owners.has("savedAnswers")) {
                rows(owners, "savedAnswers").forEach(saved -> bothCheckersAccept(saved.toString(), reader));
            }
        }
        isNeitherRevokedNorSuspended(Phone.json(Files.readString(file("credential"))));
        String payload = Files.readString(file("jwt")).split("\\.", -1)[1];
        isNeitherRevokedNorSuspended(
                Phone.json(new String(Base64.getUrlDecoder().decode(payload), StandardCharsets.UTF_8)));
    }

    private String fact(String name) {
        return text(owners.getAsJsonObject("files"), name);
    }

    private Path file(String form) {
        return folder.resolve(fact(form));
    }

    private void isOfThePresentOwner(Phone reader) {
        assertThat(reader.sees("check.holds").page().locator("main")).containsText(fact("certificate"));
    }

    private void isNeitherRevokedNorSuspended(JsonObject credential) throws IOException {
        for (JsonObject status : rows(credential, "credentialStatus")) {
            // the credential names the address that the release had
            String path = URI.create(text(status, "statusListCredential")).getPath();
            JsonObject list = anybody.json(path).getAsJsonObject();
            assertThat(list.get("issuer")).as("the brand's key").isEqualTo(credential.get("issuer"));
            JsonObject subject = list.getAsJsonObject("credentialSubject");
            assertThat(subject.get("statusPurpose")).isEqualTo(status.get("statusPurpose"));
            int index = status.get("statusListIndex").getAsInt();
            assertThat(bits(text(subject, "encodedList"))[index / Byte.SIZE] & (0x80 >> (index % Byte.SIZE)))
                    .as("bit %d of %s", index, path)
                    .isZero();
        }
    }

    private static byte[] bits(String multibase) throws IOException {
        byte[] packed = Base64.getUrlDecoder().decode(multibase.substring(1));
        try (InputStream list = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            return list.readAllBytes();
        }
    }

    private String proofInThePdf() throws IOException {
        try (PDDocument pdf = Loader.loadPDF(file("pdf").toFile())) {
            byte[] proof = pdf.getDocumentCatalog()
                    .getNames()
                    .getEmbeddedFiles()
                    .getValue("proof.json")
                    .getEmbeddedFile()
                    .toByteArray();
            return new String(proof, StandardCharsets.UTF_8);
        }
    }

    private void bothCheckersAccept(String saved, Phone reader) {
        String steps = (String) reader.page().evaluate(VERIFY, List.of(saved, text(owners, "chain")));
        assertThat(steps.lines())
                .contains("ok signed", "ok genesis", "ok shown")
                .allMatch(step -> step.startsWith("ok "));

        CanonicalJson file = LooseJsonReader.read(saved.getBytes(StandardCharsets.UTF_8));
        VerdictProofVerifier.Proved proved = VerdictProofVerifier.check(
                CheckpointSigners.of(file).expecting(text(owners, "chain")),
                LooseJsonReader.read(Phone.json(saved).get("answer").toString().getBytes(StandardCharsets.UTF_8)),
                PrintedItemLabel.typed(file.optionalText("gtin").orElse(""), file.text("code")));
        assertThat(proved.status()).isIn("released", "owned");
    }
}
