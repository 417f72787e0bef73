package com.jitrace.chain.wiring;

import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.ValidatorEpochReport;
import com.jitrace.chain.node.EpochDocumentDrafter;
import com.jitrace.chain.node.EpochDocumentSigner;
import com.jitrace.chain.node.EpochReportSigner;
import com.jitrace.chain.signing.SecretKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lets a chain go on from an older copy. All validators end their epoch there and get new keys, so that no key signs a second block at a height
 * that it signed before the copy was put in place. This is the settlement of a height, with all its validators on this machine.
 */
public final class ChainRestorer {
    private static final String SEED = ".seed";

    /**
     * @param height of the first block of the new epoch
     * @param missing how many operators must still sign the document; 0 = it is installed, and the nodes can start
     * @param document the file of the epoch document
     * @param homes the data folders of the nodes that need it
     */
    public record Renewed(long epoch, long height, int missing, Path document, List<Path> homes) {}

    /** Other nodes may have blocks that the copy lacks. */
    public static final class OthersKnowMore extends IOException {
        private static final long serialVersionUID = 1L;

        private OthersKnowMore(String why) {
            super(why);
        }
    }

    private final Path home;
    private final List<Path> homes = new ArrayList<>();

    private ChainRestorer(Path home) throws IOException {
        this.home = home;
        homes.add(home);
        Path beside = home.resolve("validators");
        if (Files.isDirectory(beside)) {
            try (Stream<Path> found = Files.list(beside)) {
                found.filter(one -> Files.exists(one.resolve("chain/genesis.json")))
                        .sorted()
                        .forEach(homes::add);
            }
        }
    }

    /**
     * Begins the new epoch on stopped nodes. Every refusal is a sentence.
     *
     * @param home data folder; further validators lie in {@code validators/2}, {@code validators/3} … in it
     */
    public static Renewed renew(Path home) throws IOException {
        ChainRestorer chain = new ChainRestorer(home);
        chain.refuseNodesElsewhere();
        for (Path other : chain.homes.subList(1, chain.homes.size())) {
            chain.giveBlocks(other);
        }
        chain.choosePorts();
        return chain.settle();
    }

    static boolean knowsNodesElsewhere(Path home) throws IOException {
        return !new ChainRestorer(home).nodesElsewhere().isEmpty();
    }

    private List<String> nodesElsewhere() throws IOException {
        if (!ChainNodeAddresses.exists(home.resolve("chain"))) {
            return List.of();
        }
        Set<String> here = new HashSet<>();
        for (Path one : homes) {
            here.add(ChainNodeAddresses.read(one.resolve("chain")).self());
        }
        return ChainNodeAddresses.read(home.resolve("chain")).nodes().stream()
                .map(ChainNodeAddresses.Place::name)
                .filter(name -> !here.contains(name))
                .toList();
    }

    private void refuseNodesElsewhere() throws IOException {
        List<String> others = nodesElsewhere();
        if (!others.isEmpty()) {
            throw new OthersKnowMore(String.join(", ", others)
                    + " may have newer blocks, so this chain does not go on from a copy by itself.\n"
                    + choices(others));
        }
    }

    private String choices(List<String> others) {
        Path former = home.resolve("former");
        List<String> lines = new ArrayList<>(List.of(
                "If a quorum of validators goes on elsewhere, this node joins them again:",
                "  " + ShellCommands.words("mkdir", former) + " && "
                        + ShellCommands.words("mv", home.resolve("chain"), former),
                "  " + ShellCommands.chainJar("join", home, former),
                "If the others only follow, as further web nodes do: stop them, remove their chain/, then"));
        others.forEach(name -> lines.add("  " + ShellCommands.chainJar("forget", home, name)));
        lines.add("  " + ShellCommands.chainJar("renew", home));
        return String.join("\n", lines);
    }

    /** A backup holds the blocks once, because they are equal on all nodes. */
    private void giveBlocks(Path other) throws IOException {
        Path from = home.resolve("chain");
        Path to = other.resolve("chain");
        if (Files.exists(to.resolve("watermark"))) {
            return;
        }
        for (String folder : List.of("segments", "certificates")) {
            if (Files.isDirectory(from.resolve(folder))) {
                Files.createDirectories(to.resolve(folder));
                try (Stream<Path> files = Files.list(from.resolve(folder))) {
                    for (Path file : files.toList()) {
                        Files.copy(file, to.resolve(folder).resolve(file.getFileName()));
                    }
                }
            }
        }
        if (Files.exists(from.resolve("watermark"))) {
            Files.copy(from.resolve("watermark"), to.resolve("watermark"));
        }
    }

    /** New ports, because the network from which the copy was taken may still run on this machine. */
    private void choosePorts() throws IOException {
        if (!ChainNodeAddresses.exists(home.resolve("chain"))) {
            return;
        }
        List<Integer> ports = NetworkFolderCreator.freePorts(2 * homes.size());
        List<ChainNodeAddresses.Place> places = new ArrayList<>();
        for (Path one : homes) {
            ChainNodeAddresses.Place old =
                    ChainNodeAddresses.read(one.resolve("chain")).here();
            int at = 2 * places.size();
            places.add(new ChainNodeAddresses.Place(
                    old.name(), old.host(), ports.get(at), ports.get(at + 1), old.certificate()));
        }
        for (Path one : homes) {
            ChainNodeAddresses known = ChainNodeAddresses.read(one.resolve("chain"));
            new ChainNodeAddresses(known.self(), places, known.listen()).write(one.resolve("chain"));
        }
    }

    private Renewed settle() throws IOException {
        List<ValidatorEpochReport> reports = new ArrayList<>();
        List<byte[]> bodies = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        Path highest = home;
        long height = 0;
        for (Path one : homes) {
            try (StoppedNodeFolder node = StoppedNodeFolder.open(one)) {
                EpochReportSigner.Result result = node.report();
                if (result instanceof EpochReportSigner.Reported reported) {
                    reports.add(reported.report());
                    if (reported.report().height() > height) {
                        height = reported.report().height();
                        highest = one;
                    }
                    reported.waiting().ifPresent(bodies::add);
                } else if (result instanceof EpochReportSigner.Refused refused) {
                    refusals.add(refused.why());
                }
            }
        }
        if (reports.isEmpty()) {
            throw new IOException("no validator is in " + home + ": " + String.join("; ", refusals));
        }
        List<VerificationKey> set =
                reports.stream().map(ValidatorEpochReport::next).toList();
        EpochDocumentSigner.Approved approved;
        try (StoppedNodeFolder node = StoppedNodeFolder.open(highest)) {
            EpochDocumentDrafter.Result result = EpochDocumentDrafter.draft(node.archive(), reports, bodies, set);
            if (result instanceof EpochDocumentDrafter.Refused refused) {
                throw new IOException(refused.why());
            }
            approved = EpochDocumentSigner.approve(
                    node.archive(), ((EpochDocumentDrafter.Drafted) result).document(), operators());
        }
        return install(approved);
    }

    private Map<String, SecretKey> operators() throws IOException {
        Map<String, SecretKey> keys = new TreeMap<>();
        Path folder = home.resolve("operators");
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    String name = String.valueOf(file.getFileName());
                    if (name.endsWith(SEED)) {
                        keys.put(name.substring(0, name.length() - SEED.length()), KeySeedFile.read(file));
                    }
                }
            }
        }
        return keys;
    }

    private Renewed install(EpochDocumentSigner.Approved approved) throws IOException {
        EpochDocument document = approved.document();
        Path file = home.resolve("chain/epoch-" + document.epoch() + ".json");
        if (approved.missing() > 0) {
            AtomicFileWriter.write(
                    file.resolveSibling("epoch.next"), document.json().canonical(), file);
        } else {
            for (Path one : homes) {
                try (StoppedNodeFolder node = StoppedNodeFolder.open(one)) {
                    Optional<String> fault = node.install(document);
                    if (fault.isPresent()) {
                        throw new IOException(one + ": " + fault.get());
                    }
                }
            }
        }
        return new Renewed(document.epoch(), document.begin(), approved.missing(), file, List.copyOf(homes));
    }
}
