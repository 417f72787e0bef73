package com.jitrace.chain.bench;

import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.SeedFile;
import com.jitrace.chain.wiring.Settings;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * A validator with a client, as a process. It uses only what the first release has too, so it runs on any version's classes. Commands on its input:
 * {@code begin}; {@code sign rows entries}; {@code singly} and {@code all}, which submit what was signed. It answers each with its height.
 */
public final class Driven {
    private Driven() {}

    /** @param arguments the validator's home, and the chain's name */
    public static void main(String[] arguments) throws Exception {
        Path home = Path.of(arguments[0]);
        try (ChainNode opened = ChainNode.open(new Settings(home, arguments[1], false))) {
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
            String first = in.readLine();
            if (first != null) {
                obey(first, in, new Client(opened.node()), home);
            }
        }
        System.exit(0);
    }

    private static void obey(String first, BufferedReader in, Client client, Path home) throws Exception {
        Load load = new Load(client.node(), SeedFile.read(home.resolve("operators/op1.seed")));
        List<SignedBatch> signed = List.of();
        for (String line = first; line != null; line = in.readLine()) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "begin" -> {
                    client.node().awaitBlockAfter(0, Beside.WAIT_MILLIS_MAX);
                    client.settle(load.beginning());
                }
                case "sign" -> signed = load.stories(Integer.parseInt(words[1]), Integer.parseInt(words[2]), 1);
                case "singly" -> {
                    for (SignedBatch batch : signed) {
                        client.settle(List.of(batch));
                    }
                }
                default -> {
                    client.submitAll(signed);
                    client.awaitAll(signed);
                }
            }
            System.out.println(client.node().head().height());
        }
    }
}
