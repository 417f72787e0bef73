package com.jitrace.chain.cli;

import static com.jitrace.chain.ledger.World.BRAND;
import static com.jitrace.chain.ledger.World.LICENCE;
import static com.jitrace.chain.ledger.World.REF;
import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.party;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.adapter.http.ChainHttpApi;
import com.jitrace.chain.adapter.http.HttpAnswer;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.ledger.ExecutionTime;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.merkle.ItemMerkleTree;
import com.jitrace.chain.node.MemoryState;
import com.jitrace.chain.node.Node;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.chain.wiring.ChainNode;
import com.jitrace.chain.wiring.NodeSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ten million codes need only one entry, a pallet changes only a few tree nodes, and the state of any item is proved in 3 KB. */
@Tag("deep-chain")
class PalletIT {
    private static final int CODES = 10_000_000;
    private static final int PALLET = 10_000;
    private static final int PALLET_FIRST = 1_000;
    /** An entry has at most 32,768 bytes, so 10,000 scattered indices of up to eight characters need three entries. */
    private static final int SCATTERED_PER_ENTRY = 3_400;

    private static final int BUNDLE_BYTES_MAX = 3 * 1024;
    private static final int KEY_BYTES = 11;
    private static final int FORK_BYTES = 65;

    @TempDir
    Path home;

    private record Step(String what, SignedBatch batch) {}

    private final List<Step> steps = new ArrayList<>();
    private final TreeSet<Integer> scattered = new TreeSet<>();

    @Test
    void tenMillionCodesAPalletAndTenThousandScatteredItems() throws Exception {
        Random random = new Random(7);
        while (scattered.size() < PALLET) {
            int index = random.nextInt(CODES);
            if (index < PALLET_FIRST || index >= PALLET_FIRST + PALLET) {
                scattered.add(index);
            }
        }
        try (ChainNode opened = ChainNode.open(NodeSettings.at(home))) {
            Node node = opened.node();
            SmallChain chain = new SmallChain(node, home);
            play(chain);
            chain.awaitPublished();
            measure(node);
            Path bundles = bundles(node);
            verifiedByTheReference(bundles);
        }
    }

    private void play(SmallChain chain) throws InterruptedException {
        CodeLicenceStatement licence =
                new CodeLicenceStatement(List.of(), LICENCE, BRAND, CODES, System.currentTimeMillis() + 9_000_000_000L);
        step("brand", chain.allowed("brand", chain.approved(party("brand"))));
        step("shop", chain.allowed("shop", chain.approved(party("shop"))));
        step(
                "licence, product, authorisation",
                chain.allowed(
                        "brand",
                        chain.approved(licence),
                        World.product(),
                        World.auth(World.AUTH_SHOP, SHOP, AuthorisableAct.RECEIVE)));
        step("issue 10,000,000 codes", chain.allowed("brand", World.issue(REF, CODES)));
        List<EventGoods> pallet = List.of(World.items(PALLET_FIRST, PALLET_FIRST + PALLET - 1));
        move(chain, "contiguous pallet of 10,000", pallet);
        move(chain, "10,000 scattered items", scattered());
    }

    private void move(SmallChain chain, String what, List<EventGoods> goods) throws InterruptedException {
        EventDetails shop = EventDetails.none().withAuth(World.AUTH_SHOP).withPlace(EventPlace.of("FR-IDF"));
        step(
                "release " + what,
                all(chain, "brand", goods, g -> new ReleaseStatement(g, Optional.empty(), EventDetails.none())));
        step("ship " + what, all(chain, "brand", goods, g -> new ShipStatement(g, SHOP, EventDetails.none())));
        step("receive " + what, all(chain, "shop", goods, g -> new ReceiveStatement(g, shop)));
    }

    private static SignedBatch all(
            SmallChain chain, String author, List<EventGoods> goods, Function<EventGoods, Statement> statement)
            throws InterruptedException {
        return chain.allowed(author, goods.stream().map(statement).toList());
    }

    private List<EventGoods> scattered() {
        List<EventGoods> goods = new ArrayList<>();
        List<Integer> all = List.copyOf(scattered);
        for (int from = 0; from < all.size(); from += SCATTERED_PER_ENTRY) {
            StringBuilder ranges = new StringBuilder();
            int run = from;
            int end = Math.min(all.size(), from + SCATTERED_PER_ENTRY);
            for (int i = from + 1; i <= end; i++) {
                if (i == end || all.get(i) != all.get(i - 1) + 1) {
                    ranges.append(ranges.isEmpty() ? "" : ",").append(all.get(run));
                    ranges.append(i - 1 > run ? "-" + all.get(i - 1) : "");
                    run = i;
                }
            }
            goods.add(EventGoods.items(REF, IndexRanges.parse(ranges.toString())));
        }
        return goods;
    }

    private void step(String what, SignedBatch batch) {
        steps.add(new Step(what, batch));
    }

    /** Executes the same batches again on overlays, and counts what each one writes. */
    private void measure(Node node) {
        StateOverlay state = new StateOverlay(new MemoryState().state());
        Ledger.begin(state, node.genesis());
        state.seal();
        Ledger ledger = new Ledger(ParsedBatch::signedBy);
        for (Step step : steps) {
            ParsedBatch batch = ((ParsedBatch.Opened)
                            ParsedBatch.open(step.batch(), node.genesis().chainId()))
                    .batch();
            BatchOutcome.Final place = (BatchOutcome.Final) node.outcome(batch.batchId());
            StateOverlay changes = new StateOverlay(state);
            long begun = System.nanoTime();
            assertThat(ledger.execute(batch, changes, new ExecutionTime(place.height(), place.time())))
                    .isEmpty();
            changes.seal();
            double millis = (System.nanoTime() - begun) / 1e6;
            System.out.printf(
                    "pallet: %s: %d entries, %,d leaf bytes, %,d item nodes and %,d upper nodes written, %,d bytes of item"
                            + " nodes, %.1f ms%n",
                    step.what(),
                    batch.statements().size(),
                    step.batch().bytes(),
                    changes.items().size(),
                    changes.nodes().size(),
                    changes.items().values().stream().mapToLong(PalletIT::bytes).sum(),
                    millis);
            state = changes;
        }
    }

    private static long bytes(ItemMerkleTree.Node node) {
        return KEY_BYTES
                + (node instanceof ItemMerkleTree.Uniform uniform
                        ? 1 + uniform.value().length()
                        : FORK_BYTES);
    }

    /** Writes the genesis and 20,000 served state bundles to a file, one per line. */
    private Path bundles(Node node) throws IOException {
        Path file = home.resolve("bundles.jsonl");
        ChainHttpApi reads = new ChainHttpApi(node);
        long begun = System.nanoTime();
        int largest = 0;
        List<Integer> indices = new ArrayList<>(scattered);
        for (int i = 0; i < PALLET; i++) {
            indices.add(PALLET_FIRST + i);
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            out.write(node.genesis().canonical());
            for (int index : indices) {
                HttpAnswer answer = reads.answer("GET", "/chain/state/item/" + REF + "/" + index, "");
                assertThat(answer.status()).isEqualTo(200);
                byte[] bundle = answer.body();
                CanonicalJson item =
                        (CanonicalJson) CanonicalJson.parse(bundle).get("item").orElseThrow();
                CanonicalJson value = (CanonicalJson) item.get("value").orElseThrow();
                assertThat(value.text("c")).isEqualTo(SHOP);
                assertThat(value.whole("n")).isEqualTo(3);
                largest = Math.max(largest, bundle.length);
                out.write('\n');
                out.write(bundle);
            }
        }
        System.out.printf(
                "pallet: %,d state bundles, the largest has %,d bytes, %.2f ms each%n",
                indices.size(), largest, (System.nanoTime() - begun) / 1e6 / indices.size());
        assertThat(largest).isLessThanOrEqualTo(BUNDLE_BYTES_MAX);
        return file;
    }

    private static void verifiedByTheReference(Path bundles) throws Exception {
        Path check = Path.of(System.getProperty("jitrace.root", ".."), "platform-ear/acceptance/vectors/check.py");
        Optional<String> reader = python();
        if (reader.isEmpty()) {
            // optional, because the build must not need more than a JDK
            System.out.println("pallet: the reference did not look: python3 with cryptography is not present");
            return;
        }
        Process python = new ProcessBuilder(reader.get(), check.toString(), "--bundles", bundles.toString())
                .redirectErrorStream(true)
                .start();
        String said = new String(python.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        assertThat(python.waitFor()).as(said).isZero();
        System.out.println("pallet: reference: " + said.lines().findFirst().orElse(""));
    }

    private static Optional<String> python() throws Exception {
        for (String name : List.of("python3", "/usr/bin/python3")) {
            try {
                Process probe = new ProcessBuilder(name, "-c", "import cryptography")
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
                if (probe.waitFor() == 0) {
                    return Optional.of(name);
                }
            } catch (IOException e) {
                System.out.println("pallet: no " + name + ": " + e.getMessage());
            }
        }
        return Optional.empty();
    }
}
