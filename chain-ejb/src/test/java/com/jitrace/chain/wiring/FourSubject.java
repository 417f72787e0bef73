package com.jitrace.chain.wiring;

import static com.jitrace.chain.ledger.World.hash;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.key;

import com.jitrace.chain.entry.BlockHeader;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.entry.ValidatorChangeStatement;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.gateway.CertifiedBlock;
import com.jitrace.chain.gateway.ChainHead;
import com.jitrace.chain.node.Node;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One of four validators as a process, with clients that submit at a constant rate, however slow the node is. It prints {@code FINAL id index
 * millis due.} when a batch is final, millis after it was due, {@code BUSY why.} when it has to wait, and {@code HEAD height state doubt.} on
 * request. Commands on its input: {@code load millis} starts the clients, {@code quiet} stops them and prints {@code QUIET.} when everything is
 * final, {@code stop} ends the process in order.
 */
public final class FourSubject {
    private record Sent(SignedBatch batch, long due) {}

    private record StateRoot(long height, String hash) {}

    private static final long RETRY_MILLIS = 1_000;
    /** Largest number of open entries while filling: a pool accepts 8 MiB of one author. */
    private static final int FILL_ENTRIES_MAX = 20_000;

    private final Node node;
    private final SecretKey operator;
    private final String round;

    /** Tests ask for the head many times a second, and reading a full block each time would slow the node down. */
    private StateRoot lastRoot = new StateRoot(0, "-");

    private volatile long everyMillis;
    private Thread load = new Thread(this::load, "load");
    private final Deque<Sent> open = new ArrayDeque<>();
    private volatile boolean stopping;
    private volatile boolean quiet;
    private final Object introducing = new Object();
    private volatile boolean introduced;

    private FourSubject(Node node, SecretKey operator, String round, long everyMillis) {
        this.node = node;
        this.operator = operator;
        this.round = round;
        this.everyMillis = everyMillis;
    }

    /**
     * @param arguments home, operator's seed, name of the round, interval between two batches in milliseconds (0 for none), offset of its clock
     *     in milliseconds
     */
    public static void main(String[] arguments) throws Exception {
        ChainNode opened = ChainNode.open(
                new NodeSettings(Path.of(arguments[0]), "four.test/jitrace", false),
                Clock.offset(Clock.systemUTC(), Duration.ofMillis(Long.parseLong(arguments[4]))));
        FourSubject subject = new FourSubject(
                opened.node(), KeySeedFile.read(Path.of(arguments[1])), arguments[2], Long.parseLong(arguments[3]));
        System.out.println("UP " + opened.node().head().height() + ".");
        if (subject.everyMillis > 0) {
            subject.begin();
        }
        subject.listen();
        subject.stopping = true;
        subject.load.join(5_000);
        opened.close();
        System.out.println("DOWN.");
    }

    private void listen() throws Exception {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        String line = in.readLine();
        while (line != null && !line.equals("stop")) {
            String[] words = line.split(" ");
            if (words[0].equals("change")) {
                change(words);
            } else if (words[0].equals("fill")) {
                Thread filler =
                        new Thread(() -> fill(Integer.parseInt(words[1]), Integer.parseInt(words[2])), "filler");
                filler.setDaemon(true);
                filler.start();
            } else if (words[0].equals("load")) {
                everyMillis = Long.parseLong(words[1]);
                begin();
            } else if (words[0].equals("quiet")) {
                quiet = true;
                if (everyMillis == 0) {
                    say("QUIET.");
                }
            } else {
                head();
            }
            line = in.readLine();
        }
    }

    private void begin() {
        load = new Thread(this::load, "load");
        load.setDaemon(true);
        load.start();
    }

    /** {@code change seq add vkey} or {@code change seq remove name}: prints {@code CHANGED height.} when the change is final. */
    private void change(String[] words) throws InterruptedException {
        Optional<String> what = Optional.of(words[3]);
        boolean add = words[2].equals("add");
        ValidatorChangeStatement change = new ValidatorChangeStatement(
                List.of(), add ? what : Optional.empty(), add ? Optional.empty() : what, Long.parseLong(words[1]));
        synchronized (introducing) {
            if (!introduced) {
                introduced = taken(signed("introduction", party(round))) instanceof BatchSubmissionResult.Accepted;
            }
        }
        SignedBatch batch = signed(
                "change " + words[1],
                GovernanceOperatorSet.sign(change, node.genesis().chainId(), "op1", operator));
        BatchSubmissionResult answer = taken(batch);
        BatchOutcome outcome = node.outcome(batch.batchId());
        while (answer instanceof BatchSubmissionResult.Accepted
                && !(outcome instanceof BatchOutcome.Final)
                && !(outcome instanceof BatchOutcome.Refused)) {
            node.awaitBlockAfter(node.head().height(), RETRY_MILLIS / 10);
            outcome = node.outcome(batch.batchId());
        }
        say(
                outcome instanceof BatchOutcome.Final place
                        ? "CHANGED " + place.height() + "."
                        : "REFUSED " + outcome + ".");
    }

    /**
     * {@code fill entries batch}: prints {@code FILLED millis.} when all entries are final. It does not report each one; the test compares the logs
     * at the end.
     */
    private void fill(int entries, int perBatch) {
        long begun = System.currentTimeMillis();
        String brand = round + " fill";
        BatchSigner signer = new BatchSigner(node.genesis().chainId(), id(brand), id(brand + " key"), key(brand));
        Deque<SignedBatch> waiting = new ArrayDeque<>();
        try {
            accepted(signer.sign(id("nonce " + brand), begun + 300_000, List.of(party(brand))), waiting);
            for (int from = 0; from < entries; from += perBatch) {
                List<Statement> statements = IntStream.range(from, Math.min(entries, from + perBatch))
                        .<Statement>mapToObj(i -> new ProductStatement(
                                id(brand + i), Optional.empty(), Optional.empty(), hash(brand + i)))
                        .toList();
                accepted(
                        signer.sign(id("nonce " + brand + from), System.currentTimeMillis() + 300_000, statements),
                        waiting);
            }
            settled(waiting, 0);
            say("FILLED " + (System.currentTimeMillis() - begun) + ".");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void accepted(SignedBatch batch, Deque<SignedBatch> waiting) throws InterruptedException {
        settled(waiting, FILL_ENTRIES_MAX / batch.entries().size());
        BatchSubmissionResult answer = node.submit(batch);
        while (answer instanceof BatchSubmissionResult.Busy) {
            Thread.sleep(RETRY_MILLIS / 10);
            answer = node.submit(batch);
        }
        if (!(answer instanceof BatchSubmissionResult.Accepted)) {
            say("REFUSED " + answer + ".");
        }
        waiting.add(batch);
    }

    /** Waits until at most this many batches are open. */
    private void settled(Deque<SignedBatch> waiting, int most) throws InterruptedException {
        while (waiting.size() > most) {
            BatchOutcome outcome = node.outcome(waiting.getFirst().batchId());
            if (outcome instanceof BatchOutcome.Final) {
                waiting.removeFirst();
            } else if (outcome instanceof BatchOutcome.Refused) {
                say("REFUSED " + outcome + ".");
                waiting.removeFirst();
            } else {
                node.awaitBlockAfter(node.head().height(), RETRY_MILLIS / 10);
            }
        }
    }

    private Statement party(String name) {
        return GovernanceOperatorSet.sign(
                NewPartyStatement.brand(
                        id(name),
                        name,
                        List.of(),
                        id(name + " key"),
                        key(name).publicKey().base64()),
                node.genesis().chainId(),
                "op1",
                operator);
    }

    private SignedBatch signed(String nonce, Statement statement) {
        return new BatchSigner(node.genesis().chainId(), id(round), id(round + " key"), key(round))
                .sign(id(nonce + round), System.currentTimeMillis() + 300_000, List.of(statement));
    }

    private BatchSubmissionResult taken(SignedBatch batch) throws InterruptedException {
        BatchSubmissionResult answer = node.submit(batch);
        while (answer instanceof BatchSubmissionResult.Busy) {
            Thread.sleep(RETRY_MILLIS / 10);
            answer = node.submit(batch);
        }
        return answer;
    }

    private void head() {
        ChainHead head = node.head();
        if (head.height() != lastRoot.height()) {
            CertifiedBlock block = node.blocks(head.height(), 1).get(0);
            lastRoot = new StateRoot(
                    head.height(), BlockHeader.parse(block.leaves().getLast()).state());
        }
        say("HEAD " + head.height() + " " + lastRoot.hash() + " "
                + head.haltReason().orElse("-").replace(' ', '_') + ".");
    }

    private static synchronized void say(String line) {
        System.out.println(line);
    }

    private void load() {
        long begun = System.currentTimeMillis();
        try {
            for (int i = 0; !stopping; ) {
                settle();
                long due = begun + i * everyMillis;
                long early = due - System.currentTimeMillis();
                if (quiet && open.isEmpty()) {
                    say("QUIET.");
                    return;
                } else if (quiet || early > 0) {
                    Thread.sleep(quiet ? 20 : Math.min(early, 20));
                } else {
                    submit(i++, due);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The first batch registers a brand, all later ones describe a product of it. */
    private void submit(int i, long due) throws InterruptedException {
        SignedBatch batch;
        BatchSubmissionResult answer;
        synchronized (introducing) {
            Statement statement = !introduced
                    ? party(round)
                    : new ProductStatement(id(round + i), Optional.empty(), Optional.empty(), hash(round + i));
            batch = new BatchSigner(node.genesis().chainId(), id(round), id(round + " key"), key(round))
                    .sign(id("nonce " + round + i), System.currentTimeMillis() + 300_000, List.of(statement));
            answer = node.submit(batch);
            introduced |= answer instanceof BatchSubmissionResult.Accepted;
        }
        if (answer instanceof BatchSubmissionResult.Accepted) {
            open.add(new Sent(batch, due));
        } else if (answer instanceof BatchSubmissionResult.Busy busy) {
            say("BUSY " + busy.why() + ".");
            Thread.sleep(RETRY_MILLIS / 10);
        } else {
            say("REFUSED " + answer + ".");
        }
    }

    /** Reports final batches. Batches that take long are not submitted again: the node itself must get them into a block. */
    private void settle() {
        for (int left = open.size(); left > 0; left--) {
            Sent sent = open.remove();
            BatchOutcome outcome = node.outcome(sent.batch().batchId());
            if (outcome instanceof BatchOutcome.Final place) {
                say("FINAL " + sent.batch().batchId() + " " + place.firstIndex() + " "
                        + (System.currentTimeMillis() - sent.due()) + " " + sent.due() + ".");
            } else if (outcome instanceof BatchOutcome.Refused refused) {
                say("REFUSED " + refused.refusal() + ".");
            } else {
                open.add(sent);
            }
        }
    }
}
