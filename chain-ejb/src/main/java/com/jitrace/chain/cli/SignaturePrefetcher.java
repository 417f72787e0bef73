package com.jitrace.chain.cli;

import com.jitrace.chain.block.BlockBody;
import com.jitrace.chain.block.BlockValidation;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.PublicKey;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Opens the batches of the next blocks and verifies their signatures on all cores, while earlier blocks are applied in order. This only saves time:
 * an opened batch remembers the key that verified it, and everything else is checked when the block is applied.
 */
final class SignaturePrefetcher implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SignaturePrefetcher.class.getName());
    private static final int BLOCKS_MAX = 16;
    private static final int KEYS_MAX = 10_000;

    /** A block as the source claims it, the set whose quorum was found to have signed, and the batches that could be opened. */
    record Prepared(
            ChainSource.Claim claim,
            Optional<CheckpointCertificate> certificate,
            Optional<ValidatorSet> certifiers,
            List<byte[]> leaves,
            Deque<Opened> batches) {
        /** The next batch of the block, from the prepared ones if it is there. */
        ParsedBatch.Opening open(List<byte[]> all, int at, String chainId) {
            Opened next = batches.poll();
            return next != null && next.at() == at && all == leaves
                    ? next.opening()
                    : BlockValidation.open(all, at, chainId);
        }
    }

    record Opened(int at, ParsedBatch.Opening opening) {}

    private final ChainSource source;
    private final String chainId;
    private final LedgerState state;
    private final ExecutorService workers =
            Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    private final Deque<Future<Prepared>> coming = new ArrayDeque<>();
    private final Map<String, PublicKey> keys = new ConcurrentHashMap<>();
    private final ExecutorService reader = Executors.newSingleThreadExecutor();
    /** The blocks after the coming ones, which are read meanwhile. */
    private Future<List<ChainSource.Claim>> reading;

    private long next;
    private boolean ended;

    SignaturePrefetcher(ChainSource source, String chainId, LedgerState state, long fromHeight) {
        this.source = source;
        this.chainId = chainId;
        this.state = state;
        this.next = fromHeight;
        this.reading = read(fromHeight);
    }

    private Future<List<ChainSource.Claim>> read(long fromHeight) {
        return reader.submit(() -> source.blocks(fromHeight));
    }

    /** The next block in ascending order; empty at the end. Coming certificates are tried with the present validators. */
    Optional<Prepared> next(ValidatorSet present) throws IOException {
        while (!ended && coming.size() < BLOCKS_MAX) {
            List<ChainSource.Claim> claims = result(reading);
            next += claims.size();
            ended = claims.isEmpty();
            if (!ended) {
                reading = read(next);
            }
            claims.forEach(claim -> coming.add(workers.submit(() -> prepare(claim, present))));
        }
        return coming.isEmpty() ? Optional.empty() : Optional.of(result(coming.remove()));
    }

    private static <T> T result(Future<T> work) throws IOException {
        try {
            return work.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException unreadable) {
                throw unreadable;
            } else if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException("preparing a block: " + e.getCause(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private Prepared prepare(ChainSource.Claim claim, ValidatorSet present) {
        Optional<CheckpointCertificate> certificate = CheckpointCertificate.parse(claim.certificate());
        Optional<ValidatorSet> certifiers =
                certificate.filter(note -> note.certifiedBy(present)).map(note -> present);
        Deque<Opened> opened = new ArrayDeque<>();
        List<byte[]> leaves;
        try {
            leaves = BlockBody.decode(claim.body());
        } catch (MalformedStatementException e) {
            return new Prepared(claim, certificate, certifiers, List.of(), opened);
        }
        try {
            for (int at = 0; at < leaves.size() - 1; ) {
                ParsedBatch.Opening opening = BlockValidation.open(leaves, at, chainId);
                opened.add(new Opened(at, opening));
                if (!(opening instanceof ParsedBatch.Opened good)) {
                    break;
                }
                check(good.batch());
                at += good.batch().leaves();
            }
        } catch (MalformedStatementException e) {
            // applying the block will report what is wrong with this batch
            return new Prepared(claim, certificate, certifiers, leaves, opened);
        }
        return new Prepared(claim, certificate, certifiers, leaves, opened);
    }

    /**
     * Verifies the signature under the key in the present state. The bytes of a key never change; a key that is not there yet is used when the
     * block is applied.
     */
    private void check(ParsedBatch batch) {
        String name = "key." + batch.header().author() + "." + batch.header().key();
        PublicKey known = keys.get(name);
        Optional<PublicKey> key = known != null
                ? Optional.of(known)
                : state.value(name).map((CanonicalJson v) -> v.text("pub")).flatMap(PublicKey::ofBase64);
        if (key.isEmpty()) {
            return;
        }
        if (keys.size() >= KEYS_MAX) {
            keys.clear();
        }
        keys.put(name, key.get());
        if (!batch.signedBy(key.get())) {
            LOG.log(Level.DEBUG, "a signature does not fit the key known so far, batch {0}", batch.batchId());
        }
    }

    /** Waits for the workers, because one that reads the state after it was closed crashes the process in native code. */
    @Override
    public void close() {
        workers.shutdownNow();
        workers.close();
        reader.close();
    }
}
