package com.jitrace.chain.simulation;

import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.BatchOutcome;
import com.jitrace.chain.gateway.BatchReceipt;
import com.jitrace.chain.gateway.BatchSubmissionResult;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.ledger.World;
import com.jitrace.chain.signing.BatchSigner;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SecretKey;
import com.jitrace.chain.signing.SignedBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** Honest and malicious clients of a brand and its partners. They remember every answer and compare it with later ones. */
final class Clients {
    static final long GRANTED = 40;
    private static final long TTL_MILLIS = 120_000;
    private static final String DIGITS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private static final Map<String, SecretKey> KEYS = new ConcurrentHashMap<>();
    private static final Map<String, Statement> INTRODUCTIONS = new ConcurrentHashMap<>();

    /**
     * A batch that a client sent.
     *
     * @param never whether it violates the rules in every state, so it must never become final
     */
    record Sent(SignedBatch batch, boolean never) {}

    private final RandomGenerator chance;
    private final String chainId;
    private final SimulatedClock clock;
    private final Map<String, Sent> sent = new LinkedHashMap<>();
    private final List<ParsedBatch> opened = new ArrayList<>();
    private final Map<String, BatchOutcome.Final> finals = new LinkedHashMap<>();
    private final Map<String, BatchReceipt> receipts = new HashMap<>();
    private final Set<String> taken = new HashSet<>();
    private int nonces;

    Clients(RandomGenerator chance, Genesis genesis, SimulatedClock clock) {
        this.chance = chance;
        this.chainId = genesis.chainId();
        this.clock = clock;
    }

    private static SecretKey key(String name) {
        return KEYS.computeIfAbsent(name, World::key);
    }

    private static Statement introduction(String name) {
        return INTRODUCTIONS.computeIfAbsent(name, n -> World.approved(World.party(n), Run.GENESIS.chainId()));
    }

    private static Statement licence() {
        return INTRODUCTIONS.computeIfAbsent(
                "the licence", n -> World.approved(World.licence(GRANTED), Run.GENESIS.chainId()));
    }

    Map<String, Sent> sent() {
        return sent;
    }

    Map<String, BatchOutcome.Final> finals() {
        return finals;
    }

    List<ParsedBatch> opened() {
        return opened;
    }

    /** After a restart the node may give new receipts. */
    void nodeIsNew() {
        receipts.clear();
    }

    /** Registers brand, licence and product, without which nearly everything would be refused. */
    void begin(ChainGateway gateway) {
        submit(gateway, signed("brand", introduction("brand")), false);
        submit(gateway, signed("brand", licence(), World.product()), false);
    }

    void act(ChainGateway gateway) {
        switch (chance.nextInt(17)) {
            case 0, 1, 2 -> submit(gateway, signed("brand", issue(1 + chance.nextInt(9))), false);
            case 3 ->
                submit(gateway, signed("brand", issue(1 + chance.nextInt(4)), issue(1 + chance.nextInt(4))), false);
            case 4 -> submit(gateway, signed("brand", World.issue(World.REF, 5)), false);
            case 5 -> submit(gateway, signed("brand", release()), false);
            case 6 -> submit(gateway, signed(partner(), introduction(partner())), false);
            case 7 -> introduce(gateway);
            case 8 -> submit(gateway, forged(), true);
            case 9 -> replay(gateway);
            case 10 -> submit(gateway, signed(clock.millis() - 5_000, "brand", World.product()), false);
            case 11 -> submit(gateway, signed(clock.millis() + 900_000, "brand", World.product()), false);
            case 12 -> submit(gateway, signed("brand", issue((int) GRANTED - chance.nextInt(3))), false);
            case 13 -> submit(gateway, twice(), true);
            case 14 -> submitMisformed(gateway);
            case 15 -> submit(gateway, signed("a stranger", World.product()), true);
            default -> retry(gateway);
        }
    }

    private String partner() {
        return chance.nextBoolean() ? "shop" : "carrier";
    }

    private void introduce(ChainGateway gateway) {
        String name = partner();
        submit(gateway, signed(name, introduction(name)), false);
        submit(gateway, signed(name, issue(1)), true);
    }

    private Statement issue(int count) {
        StringBuilder ref = new StringBuilder();
        for (int i = 0; i < 5; i++) {
            ref.append(DIGITS.charAt(chance.nextInt(DIGITS.length())));
        }
        return World.issue(ref.toString(), count);
    }

    private Statement release() {
        int first = chance.nextInt(4);
        return new ReleaseStatement(
                World.items(first, first + chance.nextInt(2)), Optional.empty(), EventDetails.none());
    }

    private SignedBatch signed(String author, Statement... statements) {
        return signed(clock.millis() + TTL_MILLIS, author, statements);
    }

    private SignedBatch signed(long notAfter, String author, Statement... statements) {
        return signed(nextNonce(), notAfter, author, key(author), statements);
    }

    private String nextNonce() {
        return World.id("nonce " + nonces++);
    }

    private SignedBatch signed(String nonce, long notAfter, String author, SecretKey key, Statement... statements) {
        return new BatchSigner(chainId, World.id(author), World.id(author + " key"), key)
                .sign(nonce, notAfter, List.of(statements));
    }

    private SignedBatch forged() {
        return signed(nextNonce(), clock.millis() + TTL_MILLIS, "brand", key("thief"), World.product());
    }

    /** A batch whose second entry uses the same name as the first. It must be refused completely. */
    private SignedBatch twice() {
        Statement issue = issue(1 + chance.nextInt(3));
        return signed("brand", issue, issue);
    }

    /** Sends another batch with a nonce that was used before. */
    private void replay(ChainGateway gateway) {
        if (nonces > 0) {
            String nonce = World.id("nonce " + chance.nextInt(nonces));
            submit(gateway, signed(nonce, clock.millis() + TTL_MILLIS, "brand", key("brand"), issue(1)), false);
        }
    }

    private void submitMisformed(ChainGateway gateway) {
        SignedBatch whole = signed("brand", World.product());
        byte[] entry = whole.entries().get(0).clone();
        entry[chance.nextInt(entry.length)] ^= (byte) (1 << chance.nextInt(8));
        SignedBatch bent = new SignedBatch(whole.leaf(), List.of(entry));
        BatchSubmissionResult answer = gateway.submit(bent);
        BrokenPromise.unless(
                !(answer instanceof BatchSubmissionResult.Accepted), Promise.C2, "a bent batch was accepted");
    }

    private void retry(ChainGateway gateway) {
        if (!sent.isEmpty()) {
            List<String> ids = new ArrayList<>(sent.keySet());
            Sent again = sent.getOrDefault(ids.get(chance.nextInt(ids.size())), new Sent(forged(), true));
            submit(gateway, again.batch(), again.never());
        }
    }

    /** Sends every accepted batch again that is neither final nor refused. */
    void retryAll(ChainGateway gateway) {
        for (Map.Entry<String, Sent> one : sent.entrySet()) {
            if (taken.contains(one.getKey()) && gateway.outcome(one.getKey()) instanceof BatchOutcome.Unknown) {
                submit(gateway, one.getValue().batch(), one.getValue().never());
            }
        }
    }

    /**
     * Sends a batch that every working chain must accept, and returns its id.
     *
     * @param known whether the brand is on the chain; if not, the batch registers it
     */
    String sendSomethingGood(ChainGateway gateway, boolean known) {
        SignedBatch good = known ? signed("brand", World.product()) : signed("brand", introduction("brand"));
        submit(gateway, good, false);
        return good.batchId();
    }

    void submit(ChainGateway gateway, SignedBatch batch, boolean never) {
        String id = batch.batchId();
        if (sent.putIfAbsent(id, new Sent(batch, never)) == null
                && ParsedBatch.open(batch, chainId) instanceof ParsedBatch.Opened open) {
            opened.add(open.batch());
        }
        BatchSubmissionResult answer = gateway.submit(batch);
        if (answer instanceof BatchSubmissionResult.Accepted accepted) {
            taken.add(id);
            BatchReceipt before = receipts.putIfAbsent(id, accepted.receipt());
            BrokenPromise.unless(
                    before == null || before.equals(accepted.receipt()),
                    Promise.C5,
                    "a retry of " + id + " got another receipt");
        } else if (answer instanceof BatchSubmissionResult.Refused) {
            BrokenPromise.unless(!finals.containsKey(id), Promise.C5, id + " is final and a retry was refused");
        } else if (answer instanceof BatchSubmissionResult.Busy busy) {
            BrokenPromise.unless(
                    gateway.head().haltReason().isPresent(), Promise.C9, "busy without halt or load: " + busy.why());
        }
    }

    /** Asks for the outcome of every batch, and compares it with earlier answers. */
    void look(ChainGateway gateway) {
        for (Map.Entry<String, Sent> one : sent.entrySet()) {
            BatchOutcome outcome = gateway.outcome(one.getKey());
            Optional<BatchOutcome.Final> before = Optional.ofNullable(finals.get(one.getKey()));
            if (outcome instanceof BatchOutcome.Final now) {
                BrokenPromise.unless(
                        !one.getValue().never(), Promise.C2, one.getKey() + " became final against every rule");
                BrokenPromise.unless(
                        before.isEmpty() || before.get().equals(now),
                        Promise.C5,
                        one.getKey() + " stood at " + before + ", now " + now);
                finals.put(one.getKey(), now);
            } else {
                BrokenPromise.unless(
                        before.isEmpty(), Promise.C4, one.getKey() + " was final at " + before + ", now " + outcome);
            }
        }
    }
}
