package com.jitrace.chain.cli;

import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.adapter.http.ChainReadAccess;
import com.jitrace.chain.adapter.http.StandaloneHttpServer;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.NetworkFolderCreator;
import com.jitrace.chain.wiring.NodeSettings;
import com.jitrace.chain.wiring.UnusableChainFolderException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/** Runs a node without the application, and creates networks on this machine. */
record NodeRunCommands(PrintStream out, PrintStream errors) {
    /** EX_CONFIG of sysexits.h: a supervisor must not start the node again. */
    private static final int NEEDS_A_PERSON = 78;

    private static final String POOL_THREADS = "java.util.concurrent.ForkJoinPool.common.parallelism";

    void network(Path folder, int validators) throws IOException {
        List<Path> homes = IntStream.rangeClosed(1, validators)
                .mapToObj(i -> folder.resolve("v" + i))
                .toList();
        Genesis genesis = NetworkFolderCreator.create(homes, "jitrace.local/network", 2);
        out.println("chain " + genesis.chainId() + ", quorum "
                + genesis.validatorSet().quorum());
        homes.forEach(home -> out.println("JITRACE_HOME=" + home + " java -jar chain.jar node"));
    }

    /** Creates the chain that a node would create here, but with several validators. */
    void beside(int validators) throws IOException {
        NodeSettings settings = NodeSettings.read(System.getProperties(), System.getenv());
        Genesis genesis =
                NetworkFolderCreator.create(settings.homesBeside(validators), settings.origin(), settings.operators());
        out.println("chain " + genesis.chainId() + ", quorum "
                + genesis.validatorSet().quorum());
    }

    /** Returns the exit code when the process is stopped, or at once if the node's folder cannot be used. */
    int node(int port) throws IOException, InterruptedException {
        // With one or two processors the common pool has one thread, and the JDK then starts a new thread for each
        // step of a CompletableFuture. Ratis uses many such steps for every block.
        if (System.getProperty(POOL_THREADS) == null && Runtime.getRuntime().availableProcessors() <= 2) {
            System.setProperty(POOL_THREADS, "2");
        }
        ChainReadAccess access = NodeSettings.readAccess(System.getProperties(), System.getenv());
        ChainNode opened;
        try {
            opened = ChainNode.open(NodeSettings.read(System.getProperties(), System.getenv()));
        } catch (UnusableChainFolderException e) {
            errors.println("refused: " + e.getMessage());
            return NEEDS_A_PERSON;
        }
        StandaloneHttpServer server = new StandaloneHttpServer(new ChainHttpApi(opened.node(), access), port);
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            server.close();
            try {
                opened.close();
            } catch (IOException e) {
                errors.println("closing: " + e.getMessage());
            }
            stopped.countDown();
        }));
        out.println("chain " + opened.node().genesis().chainId());
        out.println("http://127.0.0.1:" + server.port() + "/chain/checkpoint");
        opened.node().head().haltReason().ifPresent(why -> out.println("halted: " + why));
        stopped.await();
        return 0;
    }
}
