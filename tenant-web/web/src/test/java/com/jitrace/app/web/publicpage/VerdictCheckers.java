package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.proof.CheckpointSigners;
import com.jitrace.chain.proof.LooseJsonReader;
import com.jitrace.chain.proof.PrintedItemLabel;
import com.jitrace.chain.proof.VerdictProofVerifier;
import jakarta.json.Json;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** Checks a verdict's proof with the Java checker and with the browser's. */
final class VerdictCheckers {

    private static final Path VERIFIER = Path.of("src/main/webapp/static/verifier.js");

    private VerdictCheckers() {}

    /** Both must accept the answer about this item; returns its state. The browser's checker needs Node, so it runs where that is installed. */
    static String accept(Batch batch, int index) throws IOException, InterruptedException {
        TestApplication.running().settleAndPublish();
        Reply answer = ApiClient.VISITOR
                .get("items/" + batch.gtin() + "/" + batch.code(index))
                .expect(200);
        VerdictProofBuilder verdictProofBuilder = TestApplication.running().the(VerdictProofBuilder.class);
        CheckpointSigners signers = new CheckpointSigners(
                Genesis.parse(verdictProofBuilder.genesis()),
                ValidatorSuccession.parse(verdictProofBuilder.succession()));
        VerdictProofVerifier.check(
                signers, LooseJsonReader.read(answer.bytes()), new PrintedItemLabel("", batch.code(index)));

        if (hasNode()) {
            Path folder = Files.createDirectories(Path.of("target/kept-answers"));
            Path verifier =
                    Files.copy(VERIFIER, folder.resolve("jitrace-verifier.mjs"), StandardCopyOption.REPLACE_EXISTING);
            Path kept = Files.writeString(
                    folder.resolve(batch.code(index) + "-"
                            + TestApplication.running().clock().millis() + ".json"),
                    Json.createObjectBuilder(ApiClient.VISITOR.read("/chain/genesis"))
                            .add("gtin", batch.gtin())
                            .add("code", batch.code(index))
                            .add("answer", answer.object())
                            .add(
                                    "succession",
                                    Json.createReader(new StringReader(ApiClient.VISITOR
                                                    .get("/chain/succession")
                                                    .text()))
                                            .readValue())
                            .add("now", TestApplication.running().clock().millis())
                            .build()
                            .toString());
            Process node = new ProcessBuilder(
                            "node", verifier.toString(), kept.toString(), verdictProofBuilder.chainId())
                    .redirectErrorStream(true)
                    .start();
            String said = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(node.waitFor()).as(said).isZero();
            assertThat(said).contains("ok   journey");
        }
        return answer.object().getString("state");
    }

    static boolean hasNode() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "node")));
    }
}
