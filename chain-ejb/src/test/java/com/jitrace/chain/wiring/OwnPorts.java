package com.jitrace.chain.wiring;

import com.jitrace.chain.checkpoint.Genesis;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Ports that no test in another JVM takes while a node starts or is stopped. They lie above those that {@link NetworkFolderCreator} chooses, and below those
 * of outgoing connections.
 */
public final class OwnPorts {
    private static final int PORTS_FROM = 32_000;
    private static final int PORTS_TO = 32_768;
    private static final int SHARE_PORTS = 48;

    /** The first port of this JVM's share. It stays bound, which tells other JVMs that the share is taken. */
    private static final ServerSocket CLAIM = claim();

    private static int given;

    private OwnPorts() {}

    /** Like {@link NetworkFolderCreator#create}, with ports of this JVM's share. */
    public static Genesis network(List<Path> homes, String origin, int operators) throws IOException {
        Genesis genesis = NetworkFolderCreator.create(homes, origin, operators);
        List<ChainNodeAddresses.Place> places = new ArrayList<>();
        for (ChainNodeAddresses.Place place :
                ChainNodeAddresses.read(homes.getFirst().resolve("chain")).nodes()) {
            places.add(new ChainNodeAddresses.Place(place.name(), next(), next()));
        }
        for (Path home : homes) {
            Path chain = home.resolve("chain");
            new ChainNodeAddresses(ChainNodeAddresses.read(chain).self(), places).write(chain);
        }
        return genesis;
    }

    public static synchronized int next() throws IOException {
        for (int tries = 1; tries < SHARE_PORTS; tries++) {
            int port = CLAIM.getLocalPort() + 1 + given % (SHARE_PORTS - 1);
            given++;
            Optional<ServerSocket> free = bound(port);
            if (free.isPresent()) {
                free.get().close();
                return port;
            }
        }
        throw new BindException("no port is free in the share from " + CLAIM.getLocalPort());
    }

    private static ServerSocket claim() {
        for (int port = PORTS_FROM; port < PORTS_TO; port += SHARE_PORTS) {
            Optional<ServerSocket> free = bound(port);
            if (free.isPresent()) {
                return free.get();
            }
        }
        throw new IllegalStateException("each share of the ports from " + PORTS_FROM + " is taken");
    }

    private static Optional<ServerSocket> bound(int port) {
        try {
            return Optional.of(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        } catch (IOException taken) {
            return Optional.empty();
        }
    }
}
