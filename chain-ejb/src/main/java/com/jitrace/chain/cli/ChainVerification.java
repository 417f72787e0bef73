package com.jitrace.chain.cli;

import com.jitrace.chain.block.BlockValidation;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.merkle.MerkleTiles;
import com.jitrace.chain.node.StateStore;
import com.jitrace.chain.proof.CheckpointSigners;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.PublicKey;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Verifies a chain from its genesis, or from the end of an earlier run: every signature, rule, root and certificate, with the same code that
 * proposes blocks and votes. Then it verifies what is stored beside the blocks. Memory is limited to a few blocks and the caches of the state.
 */
final class ChainVerification {
    sealed interface Result {}

    /** @param state whether a stored state was compared, key by key */
    record Sound(long height, long size, boolean state) implements Result {}

    record Corrupt(String where) implements Result {}

    /** Two signed notes of one validator that contradict each other. */
    record Fork(String validator, String first, String second) implements Result {}

    private final ChainSource source;
    private final VerificationWorkFolder workplace;
    private final VerificationProgress progress;
    private final Genesis genesis;
    private final StateStore store;
    private final Ledger ledger;
    /** The validator sets by the size of the log from which on they sign. */
    private final NavigableMap<Long, ValidatorSet> sets = new TreeMap<>();

    private ChainTip tip;
    private Optional<String> lastNote = Optional.empty();
    private boolean stateCompared;

    ChainVerification(ChainSource source, VerificationWorkFolder workplace, VerificationProgress progress)
            throws IOException {
        this.source = source;
        this.workplace = workplace;
        this.progress = progress;
        this.genesis = source.genesis();
        this.store = workplace.state();
        this.ledger = new Ledger(ParsedBatch::signedBy, source.epochs());
        this.tip = store.tip().orElseGet(() -> ChainTip.before(genesis));
        this.sets.put(0L, genesis.validatorSet());
    }

    /** Of the genesis that is verified. A server that is asked again could answer with another one. */
    String chainId() {
        return genesis.chainId();
    }

    Result run() throws IOException {
        Optional<Result> fault = source.damage().map(Corrupt::new);
        if (fault.isPresent()) {
            return fault.get();
        }
        fault = begin();
        if (fault.isEmpty()) {
            fault = blocks();
            workplace.keep(genesis.chainId(), lastNote);
        }
        return fault.or(this::pending)
                .or(this::published)
                .or(this::beside)
                .orElseGet(() -> new Sound(tip.height(), tip.log().size(), stateCompared));
    }

    /** Starts at the genesis, or after the last block that an earlier run verified, if the source has the same block. */
    private Optional<Result> begin() throws IOException {
        if (tip.height() > 0) {
            sets.put(0L, ledger.voting(store.state(), tip.height() + 1).set());
        }
        Optional<Result> contradiction = tip.height() == 0 ? Optional.empty() : contradiction();
        if (contradiction.isPresent()) {
            return contradiction;
        }
        if (source.stateHeight().filter(h -> h < tip.height()).isPresent()) {
            // the stored state is older than the verified blocks; comparing it needs a replay from the genesis
            store.clear();
        }
        if (store.tip().isEmpty()) {
            tip = ChainTip.before(genesis);
            begin(store, genesis);
            workplace.keep(genesis.chainId(), Optional.empty());
        }
        sets.put(0L, ledger.voting(store.state(), tip.height() + 1).set());
        long published = source.checkpoint()
                .flatMap(CheckpointCertificate::parse)
                .map(c -> c.checkpoint().size())
                .orElse(0L);
        progress.begin(tip.log().size(), published);
        PublicKey.expectChecks(published - tip.log().size());
        return stateIfDue();
    }

    /** Writes the state before the first block. */
    static void begin(StateStore store, Genesis genesis) {
        StateOverlay start = new StateOverlay(store.state());
        Ledger.begin(start, genesis);
        start.seal();
        store.begin(ChainTip.before(genesis), start);
    }

    private Optional<Result> contradiction() throws IOException {
        lastNote = workplace.note();
        List<ChainSource.Claim> claims = source.blocks(tip.height());
        if (claims.isEmpty()) {
            return Optional.of(new Corrupt("ends below height " + tip.height() + ", which was verified here before"));
        }
        if (isOurs(claims.get(0).certificate())) {
            return Optional.empty();
        }
        long parting = parting();
        Corrupt other = new Corrupt("block " + parting + ": another one was verified here before");
        return CheckpointCertificate.parse(certificate(parting))
                .flatMap(this::confront)
                .or(() -> Optional.of(other));
    }

    /** Whether a certificate is for a part of the verified log. */
    private boolean isOurs(String note) {
        return CheckpointCertificate.parse(note)
                .map(CheckpointCertificate::checkpoint)
                .filter(c -> c.size() <= tip.log().size()
                        && MerkleTiles.root(store.tiles(), c.size()).equals(c.root()))
                .isPresent();
    }

    /** The first height at which the source differs from what an earlier run verified. */
    private long parting() throws IOException {
        long low = 1;
        long high = tip.height();
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (isOurs(certificate(middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private Optional<Result> blocks() throws IOException {
        try (SignaturePrefetcher ahead =
                new SignaturePrefetcher(source, genesis.chainId(), store.state(), tip.height() + 1)) {
            BlockValidation succession = succession();
            for (Optional<SignaturePrefetcher.Prepared> next =
                            ahead.next(sets.lastEntry().getValue());
                    next.isPresent();
                    next = ahead.next(sets.lastEntry().getValue())) {
                Optional<Result> fault = judge(succession, next.get()).or(this::stateIfDue);
                if (fault.isPresent()) {
                    return fault;
                }
            }
        }
        return Optional.empty();
    }

    private BlockValidation succession() {
        return new BlockValidation(ledger, genesis.chainId());
    }

    /** The validators whose quorum must have signed a text of this size. For blocks that an earlier run verified, only their last set is known. */
    private ValidatorSet set(long size) {
        return sets.floorEntry(Math.max(0, size - 1)).getValue();
    }

    private Optional<Result> judge(BlockValidation succession, SignaturePrefetcher.Prepared next) {
        long height = tip.height() + 1;
        ValidatorSet set = ledger.voting(store.state(), height).set();
        // an adopted block may have been certified by the validators that its leaf names
        ValidatorSet named = ledger.named(store.state(), height).set();
        if (!set.equals(sets.lastEntry().getValue())) {
            sets.put(tip.log().size(), set);
        }
        BlockValidation.Result result = next.leaves().isEmpty()
                ? succession.judge(tip, store.state(), next.claim().body())
                : succession.judge(
                        tip, store.state(), next.leaves(), (all, at) -> next.open(all, at, succession.chainId()));
        if (result instanceof BlockValidation.Invalid invalid) {
            long entry = tip.log().size() + Math.max(0, invalid.leaf());
            return next.certificate()
                    .flatMap(this::confront)
                    .or(() -> Optional.of(new Corrupt("block " + height + ", entry " + entry + ": " + invalid.why())));
        }
        ExecutedBlock block = ((BlockValidation.Valid) result).block();
        boolean certified = next.certificate()
                .filter(c -> c.checkpoint().equals(text(block.tip()))
                        && (next.certifiers().equals(Optional.of(set)) || c.certifiedBy(set) || c.certifiedBy(named)))
                .isPresent();
        if (!certified) {
            return next.certificate()
                    .flatMap(this::confront)
                    .or(() -> Optional.of(
                            new Corrupt("block " + height + ": its certificate is not valid for its content")));
        }
        store.commit(block);
        tip = block.tip();
        lastNote = Optional.of(next.claim().certificate());
        progress.block(height, tip.log().size(), block.header().entries());
        return Optional.empty();
    }

    /** The last verified checkpoint and who signed it, to compare with what others have seen; empty before the first block. */
    Optional<String> lastCheckpoint() {
        return lastNote.flatMap(CheckpointCertificate::parse)
                .map(last ->
                        new CheckpointSigners.Signed(last, set(last.checkpoint().size())).summary());
    }

    private CheckpointText text(ChainTip of) {
        return of.checkpoint(genesis.origin());
    }

    private Optional<Result> stateIfDue() {
        if (source.stateHeight().filter(h -> h == tip.height()).isEmpty()) {
            return Optional.empty();
        }
        try {
            List<String> places = source.wrongState(store, progress);
            stateCompared = true;
            return places.isEmpty() ? Optional.empty() : Optional.of(new Corrupt(String.join("; ", places)));
        } catch (IOException e) {
            return Optional.of(new Corrupt("state: " + e.getMessage()));
        }
    }

    private Optional<Result> pending() {
        try {
            Optional<byte[]> body = source.pending();
            if (body.isPresent()
                    && succession().judge(tip, store.state(), body.get()) instanceof BlockValidation.Invalid invalid) {
                return Optional.of(new Corrupt("block " + (tip.height() + 1) + ", entry "
                        + (tip.log().size() + Math.max(0, invalid.leaf())) + ", not certified: " + invalid.why()));
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(new Corrupt("block " + (tip.height() + 1) + ": " + e.getMessage()));
        }
    }

    /**
     * Searches a signed note from any source for equivocation: a validator of this chain that signed another root than in the verified blocks.
     * Sizes beyond the verified blocks cannot be judged.
     */
    Optional<Result> confront(CheckpointCertificate note) {
        CheckpointText text = note.checkpoint();
        if (text.size() > tip.log().size()
                || MerkleTiles.root(store.tiles(), text.size()).equals(text.root())) {
            return Optional.empty();
        }
        try {
            String found = noteOf(text.size());
            String own = isOurs(found) ? found : lastNote.orElse(found);
            Optional<CheckpointCertificate> ours = CheckpointCertificate.parse(own);
            ValidatorSet set = set(text.size());
            return note.signers(set).stream()
                    .filter(name ->
                            ours.filter(o -> o.signers(set).contains(name)).isPresent())
                    .sorted()
                    .findFirst()
                    .map(name -> new Fork(name, own, note.note()));
        } catch (IOException | MalformedStatementException e) {
            return Optional.of(new Corrupt("checkpoint of size " + text.size() + ": " + e.getMessage()));
        }
    }

    /** The certificate of the first verified block whose log has at least this size. It contradicts any other root for this size. */
    private String noteOf(long size) throws IOException {
        if (lastNote.flatMap(CheckpointCertificate::parse)
                .filter(c -> c.checkpoint().size() == size)
                .isPresent()) {
            return lastNote.get();
        }
        long low = 1;
        long high = tip.height();
        while (low < high) {
            long middle = (low + high) >>> 1;
            long there = CheckpointCertificate.parse(certificate(middle))
                    .map(c -> c.checkpoint().size())
                    .orElse(Long.MAX_VALUE);
            if (there < size) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return certificate(low);
    }

    private String certificate(long height) throws IOException {
        return source.blocks(height).stream()
                .findFirst()
                .map(ChainSource.Claim::certificate)
                .orElseThrow(() -> new IOException("block " + height + " is not there any more"));
    }

    /** Compares the checkpoint that another source publishes with the verified blocks. */
    Optional<Result> confront(String note) {
        Optional<CheckpointCertificate> certificate = CheckpointCertificate.parse(note);
        if (certificate.isEmpty()) {
            return Optional.of(new Corrupt("checkpoint: no signed note"));
        }
        CheckpointText text = certificate.get().checkpoint();
        Optional<Result> fork = confront(certificate.get());
        if (fork.isPresent()) {
            return fork;
        } else if (!certificate.get().certifiedBy(set(text.size()))
                || !text.origin().equals(genesis.origin())) {
            return Optional.of(new Corrupt("checkpoint of size " + text.size() + ": not certified by a quorum"));
        }
        return text.size() > tip.log().size()
                        || MerkleTiles.root(store.tiles(), text.size()).equals(text.root())
                ? Optional.empty()
                : Optional.of(new Corrupt("checkpoint of size " + text.size() + " does not fit the blocks"));
    }

    private Optional<Result> published() {
        try {
            Optional<String> note = source.checkpoint();
            return note.flatMap(this::confront)
                    .or(() -> note.flatMap(CheckpointCertificate::parse)
                            .filter(c -> c.checkpoint().size() > tip.log().size())
                            .filter(c -> !grown())
                            .map(c -> new Corrupt(
                                    "checkpoint of size " + c.checkpoint().size() + " reaches beyond the blocks")));
        } catch (IOException e) {
            return Optional.of(new Corrupt("checkpoint: " + e.getMessage()));
        }
    }

    /** Whether a running node has certified more blocks since the last one was read. */
    private boolean grown() {
        try {
            return !source.blocks(tip.height() + 1).isEmpty();
        } catch (IOException | MalformedStatementException e) {
            return false;
        }
    }

    private Optional<Result> beside() {
        try {
            return source.wrongBeside(tip, store, progress).map(Corrupt::new);
        } catch (IOException | MalformedStatementException e) {
            return Optional.of(new Corrupt("tiles: " + e.getMessage()));
        }
    }
}
