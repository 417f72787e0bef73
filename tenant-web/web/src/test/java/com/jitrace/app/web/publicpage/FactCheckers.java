package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.checker.OfflineCheckerFiles;
import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.chain.cli.Checker;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs the checkers for Java and, where it is installed, for Node.js on an answer. */
public final class FactCheckers {
    private FactCheckers() {}

    /** What each printed, after its exit code. */
    public static List<String> run(JsonObject answer) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(Path.of("target/kept-answers"));
        Path saved = Files.writeString(
                Files.createTempFile(folder, "facts", ".json"),
                Json.createObjectBuilder(ApiClient.VISITOR.read("/chain/genesis"))
                        .add("gtin", answer.getString("gtin"))
                        .add("code", answer.getString("code"))
                        .add("answer", answer)
                        .add("succession", ApiClient.VISITOR.read("/chain/succession"))
                        .build()
                        .toString());
        return check(saved.toString());
    }

    /** The same for any arguments, to which it adds the chain's hash. */
    static List<String> check(String... arguments) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(Path.of("target/kept-answers"));
        List<String> words = new ArrayList<>(List.of(arguments));
        words.addAll(List.of(
                "--chain",
                TestApplication.running().the(VerdictProofBuilder.class).chainId()));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        int exit = Checker.run(words, new PrintStream(printed, true, StandardCharsets.UTF_8));
        List<String> said = new ArrayList<>(List.of(exit + " " + printed.toString(StandardCharsets.UTF_8)));
        if (VerdictCheckers.hasNode()) {
            Path program = Files.write(Files.createTempFile(folder, "checker", ".mjs"), OfflineCheckerFiles.program());
            Process node = new ProcessBuilder(Stream.concat(Stream.of("node", program.toString()), words.stream())
                            .toList())
                    .redirectErrorStream(true)
                    .start();
            String text = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            said.add(node.waitFor() + " " + text);
        }
        return said;
    }
}
