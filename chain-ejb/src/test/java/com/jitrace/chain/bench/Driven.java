package com.jitrace.chain.bench;

import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.node.Node;
import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.KeySeedFile;
import com.jitrace.chain.wiring.NodeSettings;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * A validator with a client, as a process. It uses only what the first release has too, so it runs on any version's classes. Commands on its input:
 * {@code leads}; {@code begin}; {@code sign rows entries}; {@code singly} and {@code all}, which submit what was signed. It answers each with
 * whether it proposed the last block.
 */
public final class Driven {
    private Driven() {}

    /** @param arguments the validator's home, the chain's name, an operator's seed file, and the first item that this client moves */
    public static void main(String[] arguments) throws Exception {
        try (ChainNode opened = ChainNode.open(new NodeSettings(Path.of(arguments[0]), arguments[1], false))) {
            Load load =
                    new Load(opened.node(), KeySeedFile.read(Path.of(arguments[2])), Integer.parseInt(arguments[3]));
            opened.node().awaitBlockAfter(0, Beside.WAIT_MILLIS_MAX);
            obey(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII)), opened.node(), load);
        }
        System.exit(0);
    }

    private static void obey(BufferedReader in, Node node, Load load) throws Exception {
        Client client = new Client(node);
        List<SignedBatch> signed = List.of();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "leads" -> {}
                case "begin" -> client.settle(load.beginning());
                case "sign" -> signed = load.stories(Integer.parseInt(words[1]), Integer.parseInt(words[2]), 1);
                case "singly" -> {
                    for (SignedBatch batch : signed) {
                        client.settle(List.of(batch));
                    }
                }
                case "all" -> {
                    client.submitAll(signed);
                    client.awaitAll(signed);
                }
                default -> throw new IllegalArgumentException("no command: " + line);
            }
            System.out.println(leads(node));
        }
    }

    private static boolean leads(Node node) {
        byte[] leaf = node.blocks(node.head().height(), 1).getFirst().leaves().getLast();
        return BlockHeader.parse(leaf).proposer().equals(node.identity().name());
    }
}
