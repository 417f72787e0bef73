package com.jitrace.chain.wiring;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.signing.SecretKey;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Creates the folders of a new network of validators on one machine, for demonstrations and tests. In a real network each owner creates the keys of
 * its node, and only the public keys are collected in the genesis.
 */
public final class NetworkFolderCreator {
    private static final int PORTS_FROM = 20_000;
    private static final int PORTS_TO = 32_000;

    private NetworkFolderCreator() {}

    /**
     * Creates the network. The first node's genesis is written last, so it exists exactly if the network is complete. Calling this again after an
     * interruption uses the same keys and creates the same genesis.
     *
     * @param homes of the nodes, in the order of the validator set; the first one also gets the operators' seeds
     * @param operators number of operators; more than half of them must sign
     */
    public static Genesis create(List<Path> homes, String origin, int operators) throws IOException {
        List<Genesis.Operator> keys = new ArrayList<>();
        for (int i = 1; i <= operators; i++) {
            SecretKey key =
                    KeySeedFile.readOrCreate(homes.get(0).resolve("operators").resolve("op" + i + ".seed"));
            keys.add(new Genesis.Operator("op" + i, key.publicKey()));
        }
        List<VerificationKey> validators = new ArrayList<>();
        for (int i = 0; i < homes.size(); i++) {
            Path folder = homes.get(i).resolve("chain");
            SecretKey vote = KeySeedFile.readOrCreate(VoteKeyFiles.first(folder));
            validators.add(new VerificationKey("v" + (i + 1) + "." + origin, vote.publicKey()));
        }
        Genesis genesis = new Genesis(0, origin, keys, operators / 2 + 1, new ValidatorSet(validators));
        refuseOthers(homes, genesis);
        List<Integer> ports = freePorts(2 * homes.size());
        List<ChainNodeAddresses.Place> places = new ArrayList<>();
        for (int i = 0; i < homes.size(); i++) {
            places.add(new ChainNodeAddresses.Place(validators.get(i).name(), ports.get(2 * i), ports.get(2 * i + 1)));
        }
        for (int i = homes.size() - 1; i >= 0; i--) {
            Path folder = homes.get(i).resolve("chain");
            new ChainNodeAddresses(validators.get(i).name(), places).write(folder);
            AtomicFileWriter.write(
                    folder.resolve("genesis.json.next"), genesis.canonical(), folder.resolve("genesis.json"));
        }
        return genesis;
    }

    /** Refuses to change a complete network or the folder of another chain. */
    private static void refuseOthers(List<Path> homes, Genesis genesis) throws IOException {
        for (Path home : homes) {
            Path file = home.resolve("chain").resolve("genesis.json");
            if (Files.exists(file)
                    && (home.equals(homes.get(0)) || !Arrays.equals(Files.readAllBytes(file), genesis.canonical()))) {
                throw new IOException(
                        "there is a chain in " + file.resolveSibling("").normalize() + " already");
            }
        }
    }

    static List<Integer> freePorts(int count) throws IOException {
        return freePorts(count, Set.of());
    }

    /**
     * Different free ports below the range from which the operating system takes the ports of outgoing connections. Otherwise such a connection
     * could occupy the port of a node while the node is stopped.
     *
     * @param given ports of other nodes, which look free while those are stopped
     */
    static List<Integer> freePorts(int count, Set<Integer> given) throws IOException {
        Random chance = new Random();
        List<ServerSocket> open = new ArrayList<>();
        try {
            for (int tries = 0; open.size() < count; tries++) {
                int port = PORTS_FROM + chance.nextInt(PORTS_TO - PORTS_FROM);
                if (given.contains(port)) {
                    continue;
                }
                try {
                    open.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
                } catch (BindException e) {
                    if (tries > PORTS_TO - PORTS_FROM) {
                        throw e;
                    }
                }
            }
            return open.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : open) {
                socket.close();
            }
        }
    }
}
