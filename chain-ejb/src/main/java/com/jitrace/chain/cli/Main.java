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
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/**
 * The entry point of chain.jar: {@code verify}, {@code node}, {@code network}, {@code beside}, {@code approve}, {@code report}, {@code settle},
 * {@code install}, and the commands of {@link NodeMembershipCommand} and {@link ChainExtentAndRenewCommands}. Without arguments it prints their usage.
 */
public final class Main {
    private static final int USAGE = 64;

    /** EX_CONFIG of sysexits.h: a supervisor must not start the node again. */
    private static final int NEEDS_A_PERSON = 78;

    private static final String POOL_THREADS = "java.util.concurrent.ForkJoinPool.common.parallelism";

    private Main() {}

    public static void main(String[] arguments) throws Exception {
        if (arguments.length >= 2 && arguments[0].equals("verify")) {
            List<String> rest = List.of(arguments).subList(1, arguments.length);
            Optional<DossierCommand> pack = DossierCommand.of(rest, System.out);
            if (pack.isPresent()) {
                System.exit(pack.get().run());
            }
            PublicLogCommand.of(rest, System.out).ifPresent(publicLog -> System.exit(publicLog.run()));
            Optional<VerifyCommand> command =
                    VerifyCommand.of(rest, System.out, VerificationProgress.onStandardError());
            System.exit(command.map(VerifyCommand::run).orElseGet(Main::usage));
        } else if (arguments.length >= 1 && arguments.length <= 2 && arguments[0].equals("node")) {
            node(arguments.length == 2 ? Integer.parseInt(arguments[1]) : 0);
        } else if (arguments.length == 3 && arguments[0].equals("network") && arguments[2].matches("[4-7]")) {
            network(Path.of(arguments[1]), Integer.parseInt(arguments[2]));
        } else if (arguments.length == 2 && arguments[0].equals("beside") && arguments[1].matches("[4-7]")) {
            beside(Integer.parseInt(arguments[1]));
        } else if (arguments.length == 3 && arguments[0].equals("approve")) {
            System.exit(
                    OperatorSigningCommand.run(Path.of(arguments[1]), Path.of(arguments[2]), System.out, System.err));
        } else if (arguments.length >= 2 && arguments[0].equals("auditors")) {
            System.exit(
                    AuditorAdmissionCommand.run(List.of(arguments).subList(1, arguments.length), System.out, System.err)
                            .orElseGet(Main::usage));
        } else {
            List<String> words = List.of(arguments);
            OptionalInt copying = ChainExtentAndRenewCommands.run(words, System.out, System.err);
            System.exit(
                    copying.isPresent()
                            ? copying.getAsInt()
                            : NodeMembershipCommand.run(words, System.out, System.err)
                                    .orElseGet(() -> settling(words)));
        }
    }

    private static int settling(List<String> arguments) {
        StuckBlockSettlementCommands commands = new StuckBlockSettlementCommands(System.out, System.err);
        List<Path> files = arguments.stream().skip(1).map(Path::of).toList();
        return switch (arguments.isEmpty() ? "" : arguments.get(0) + " " + files.size()) {
            case "report 1" -> commands.report(files.get(0));
            case "approve 3" -> commands.approve(files.get(0), files.get(1), arguments.get(3));
            case "install 2" -> commands.install(files.get(0), files.get(1));
            default ->
                files.size() > 1 && arguments.get(0).equals("settle")
                        ? commands.settle(files.get(0), arguments.subList(2, arguments.size()))
                        : usage();
        };
    }

    private static int usage() {
        System.err.println(
                "usage: chain.jar verify [--resume <folder>] <url or folder> [hash of the genesis] [another view of the chain]...");
        System.err.println(
                "       chain.jar verify --public <url> [hash of the genesis]   (what a closed chain shows to anybody)");
        System.err.println("       chain.jar verify <pack.zip> [hash of the genesis]   (the file of an item)");
        System.err.println("         exit code 0 sound, 1 corrupt, 2 fork evidence, 3 not readable");
        System.err.println("         --resume keeps in a folder what was verified; a later run goes on from there");
        System.err.println("       chain.jar node [port on 127.0.0.1]     (data in JITRACE_HOME, default work/)");
        System.err.println("         exit code 78: its folder needs a person, so a restart does not help");
        System.err.println(
                "       chain.jar network <folder> <4 to 7>    (makes the folders of validators on this machine, for trying)");
        System.err.println(
                "       chain.jar beside <4 to 7>     (the same for JITRACE_HOME: itself and validators/2, validators/3 … in it)");
        System.err.println(
                "       chain.jar join <new home> <home of a node>   (the folder of one more node of that network)");
        System.err.println(
                "       chain.jar peer <home> <name> <port> <port> [<host> [<certificate>]]   (tells a node where another one is; it may run)");
        System.err.println(
                "       chain.jar listen <home> [<address>]          (where a node listens, if the others reach it elsewhere)");
        System.err.println(
                "       chain.jar certificate <home>                 (makes what a node shows the others by TLS, and says it)");
        System.err.println(
                "       chain.jar secure <home> <name> <certificate> ...   (all certificates of a network, on a stopped node)");
        System.err.println(
                "       chain.jar auditors <home> [admit <name> <days> | dismiss <name>]   (who may read a closed chain)");
        System.err.println("       chain.jar forget <home> <name>               (another one that will not come back)");
        System.err.println("       chain.jar rotate <home>                      (one more vote key for a node)");
        System.err.println(
                "       chain.jar approve <file to sign> <seed file>     (an operator signs without the server)");
        System.err.println("       when a height stands still (docs/operate/validators.md), on stopped nodes:");
        System.err.println("       chain.jar report <folder>              (what this validator knows; its epoch ends)");
        System.err.println("       chain.jar settle <folder> <report or vkey of a new validator>...");
        System.err.println("       chain.jar approve <document> <seed file> <operator>");
        System.err.println("       chain.jar install <document> <folder>");
        System.err.println("         exit code 0 done, 1 refused, 3 not readable");
        System.err.println(
                "       chain.jar renew <home>                 (lets a chain go on from an older copy, with new keys)");
        System.err.println(
                "       chain.jar extent <home> <height>       (which bytes hold the chain up to there, for a backup)");
        System.err.println(
                "       chain.jar since <height> <url or folder> <newer one>   (what a newer copy has after it)");
        System.err.println(
                "       chain.jar adopt <height> <home> <newer one>            (the same, and takes over its blocks)");
        return USAGE;
    }

    private static void network(Path folder, int validators) throws IOException {
        List<Path> homes = IntStream.rangeClosed(1, validators)
                .mapToObj(i -> folder.resolve("v" + i))
                .toList();
        Genesis genesis = NetworkFolderCreator.create(homes, "jitrace.local/network", 2);
        System.out.println("chain " + genesis.chainId() + ", quorum "
                + genesis.validatorSet().quorum());
        homes.forEach(home -> System.out.println("JITRACE_HOME=" + home + " java -jar chain.jar node"));
    }

    /** Creates the chain that a node would create here, but with several validators. */
    private static void beside(int validators) throws IOException {
        NodeSettings settings = NodeSettings.read(System.getProperties(), System.getenv());
        Genesis genesis =
                NetworkFolderCreator.create(settings.homesBeside(validators), settings.origin(), settings.operators());
        System.out.println("chain " + genesis.chainId() + ", quorum "
                + genesis.validatorSet().quorum());
    }

    private static void node(int port) throws IOException, InterruptedException {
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
            System.err.println("refused: " + e.getMessage());
            System.exit(NEEDS_A_PERSON);
            return;
        }
        StandaloneHttpServer server = new StandaloneHttpServer(new ChainHttpApi(opened.node(), access), port);
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            server.close();
            try {
                opened.close();
            } catch (IOException e) {
                System.err.println("closing: " + e.getMessage());
            }
            stopped.countDown();
        }));
        System.out.println("chain " + opened.node().genesis().chainId());
        System.out.println("http://127.0.0.1:" + server.port() + "/chain/checkpoint");
        opened.node().head().haltReason().ifPresent(why -> System.out.println("halted: " + why));
        stopped.await();
    }
}
