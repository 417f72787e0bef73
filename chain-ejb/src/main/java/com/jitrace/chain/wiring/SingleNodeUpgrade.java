package com.jitrace.chain.wiring;

import com.jitrace.chain.node.BlockStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Gives addresses to a node that was its chain's only one, so that others can join. */
final class SingleNodeUpgrade {
    private static final String RAFT = "ratis";

    private SingleNodeUpgrade() {}

    /**
     * Writes its {@code network.json}. Its Raft knew it under another name and begins anew. That is safe when each block that it signed is final: then
     * the old log holds nothing that could be ordered again.
     *
     * @param home data folder of the stopped node
     */
    static ChainNodeAddresses open(Path home) throws IOException {
        Path folder = home.resolve("chain");
        try (StoppedNodeFolder node = StoppedNodeFolder.open(home)) {
            BlockStore blocks = node.archive().blocks();
            if (blocks.watermark().height() > blocks.certified()) {
                throw new IOException("the node in " + home + " was interrupted while it signed a block: start it, stop"
                        + " it, then try again");
            }
            try (Stream<Path> files = Files.list(folder)) {
                for (Path old : files.filter(SingleNodeUpgrade::isRaft).toList()) {
                    delete(old);
                }
            }
            List<Integer> ports = NetworkFolderCreator.freePorts(2);
            String name = node.archive().identity().name();
            ChainNodeAddresses network = new ChainNodeAddresses(
                    name, List.of(new ChainNodeAddresses.Place(name, ports.get(0), ports.get(1))));
            network.write(folder);
            return network;
        }
    }

    private static boolean isRaft(Path file) {
        return String.valueOf(file.getFileName()).matches(RAFT + "(-[0-9]+)?");
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
