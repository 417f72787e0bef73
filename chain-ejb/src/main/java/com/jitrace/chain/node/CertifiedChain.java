package com.jitrace.chain.node;

import com.jitrace.chain.block.BlockBuilder;
import com.jitrace.chain.block.BlockValidation;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.ledger.ActiveValidators;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.StateOverlay;
import com.jitrace.chain.node.propose.OrderedBlockBody;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.signing.SignedBatch;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The certified blocks on this node and the state after them. They are replayed at the start, then extended block by block and never changed. It is
 * used under the lock of {@link BlockPipeline}; tip and validators may be read without the lock.
 */
final class CertifiedChain {
    private static final System.Logger LOG = System.getLogger(CertifiedChain.class.getName());

    private final Genesis genesis;
    private final StoredChainStartupCheck belongings;
    private final BlockStore blocks;
    private final StateStore store;
    private final Ledger ledger;
    private final BlockValidation succession;
    private final Function<SignedBatch, Optional<ParsedBatch>> known;
    private volatile ChainTip tip;
    private volatile Optional<Voting> voting = Optional.empty();
    private Optional<String> last = Optional.empty();
    private Optional<ExecutedBlock> candidate = Optional.empty();

    /** The validators for one height; every batch and every vote needs them. */
    private record Voting(long height, ActiveValidators inForce) {}

    /** @param known returns a batch that this node has already opened and verified */
    CertifiedChain(StoredChain parts, Ledger ledger, Function<SignedBatch, Optional<ParsedBatch>> known) {
        this.genesis = parts.genesis();
        this.belongings = new StoredChainStartupCheck(parts.blocks(), parts.identity());
        this.blocks = parts.blocks();
        this.store = parts.state();
        this.ledger = ledger;
        this.succession = new BlockValidation(ledger, genesis.chainId());
        this.known = known;
        this.tip = ChainTip.before(genesis);
    }

    ChainTip tip() {
        return tip;
    }

    /**
     * Brings the state up to date with the blocks on disk and makes both durable.
     *
     * @return why these blocks cannot be the ones that this node wrote; then nothing but the state was changed on disk. Empty if all is well
     */
    Optional<String> recover() throws IOException {
        Optional<String> haltReason = belongings.misfit();
        if (haltReason.isPresent()) {
            return haltReason;
        }
        beginState();
        long from = tip.height();
        haltReason = parted().or(this::missing);
        if (haltReason.isEmpty()) {
            haltReason = replay();
        }
        if (tip.height() > from) {
            LOG.log(Level.INFO, "replayed heights {0} to {1}", from + 1, tip.height());
        }
        if (haltReason.isPresent()) {
            return haltReason;
        } else if (tip.height() > 0 && belongings.signedOtherwise(tip.height(), text(tip))) {
            return Optional.of("the log's root at height " + tip.height() + " is not the one that was signed: "
                    + text(tip) + ", but " + blocks.watermark());
        }
        blocks.makeDurable();
        return replay().or(this::missing).or(this::unsettled);
    }

    /**
     * Why the certified blocks contradict the epoch documents; empty if they agree. Needed because a stored state is not replayed from the genesis.
     */
    private Optional<String> parted() throws IOException {
        for (EpochDocument document : ledger.epochs().documents()) {
            boolean last = ledger.epochs().beginningAt(document.begin()).equals(Optional.of(document));
            if (last && document.begin() <= tip.height()) {
                long epoch = OrderedBlockBody.read(blocks.body(document.begin()))
                        .map(b -> b.header().epoch())
                        .orElse(-1L);
                if (epoch != document.epoch()) {
                    return Optional.of("height " + document.begin() + " is not of epoch " + document.epoch()
                            + ", as the operators' document says");
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> missing() {
        return era() > presentEra()
                ? Optional.of("the document of epoch " + epoch() + " is missing")
                : Optional.empty();
    }

    private Optional<String> unsettled() {
        long next = tip.height() + 1;
        return ledger.epochs().settling(next).isEmpty()
                ? Optional.empty()
                : ledger.unsettled(
                        store.state(),
                        next,
                        tip.blockHash(),
                        tip.height() == 0 ? Optional.empty() : Optional.of(text(tip)));
    }

    /** Present if this validator has reported and the operators have not settled the height yet: it neither votes nor accepts certificates. */
    Optional<String> closed() {
        return blocks.watermark().closes(presentEra())
                ? Optional.of("this validator reported in epoch " + (genesis.epoch() + presentEra())
                        + ": it goes on with the operators' document of the next one")
                : Optional.empty();
    }

    /** The epoch whose validators sign the next block, counted from the genesis' epoch. */
    long era() {
        return epoch() - genesis.epoch();
    }

    /** The epoch whose validators sign the next block. */
    long epoch() {
        return voting().epoch();
    }

    /** The newest epoch that the operators began, counted from the genesis' epoch. */
    long presentEra() {
        return ledger.epochs().documents().size();
    }

    /** The body that an epoch document prescribes for the next height. */
    Optional<byte[]> adopted() {
        return ledger.epochs().adopted(tip.height() + 1);
    }

    /**
     * Whether a block that is no longer valid here is left over from an earlier epoch, and this node signed nothing about it in the present epoch.
     */
    boolean outdated(byte[] body) {
        SigningWatermark mark = blocks.watermark();
        boolean covered = mark.epoch() >= era() && mark.height() > tip.height();
        return !covered
                && OrderedBlockBody.read(body)
                        .filter(b -> b.header().epoch() < epoch())
                        .isPresent();
    }

    /** A watermark which says that nothing above the tip was signed in this epoch. */
    SigningWatermark mark() {
        return new SigningWatermark(tip.height(), tip.log().size(), tip.log().root(), era(), era());
    }

    /** A certificate of this block from the validators' reports in the epoch documents. */
    Optional<CheckpointCertificate> reported(ExecutedBlock block) {
        return ledger.epochs()
                .certificates()
                .flatMap(note -> certificate(note, block).stream())
                .findFirst();
    }

    private void beginState() throws IOException {
        Optional<ChainTip> stored = store.tip();
        if (stored.isEmpty() || !isOurs(stored.get())) {
            store.clear();
            StateOverlay start = new StateOverlay(store.state());
            Ledger.begin(start, genesis);
            start.seal();
            store.begin(ChainTip.before(genesis), start);
        }
        tip = store.tip().orElseThrow();
    }

    /** Whether the stored state was derived from these blocks. */
    private boolean isOurs(ChainTip stored) throws IOException {
        if (stored.height() == 0) {
            return stored.equals(ChainTip.before(genesis));
        }
        return stored.height() <= blocks.certified()
                && CheckpointCertificate.parse(blocks.certificate(stored.height()))
                        .filter(c -> c.checkpoint().equals(text(stored)))
                        .isPresent();
    }

    private Optional<String> replay() throws IOException {
        while (tip.height() < blocks.certified()) {
            long height = tip.height() + 1;
            BlockValidation.Result result = succession.judge(tip, store.state(), blocks.body(height));
            if (result instanceof BlockValidation.Invalid invalid) {
                return Optional.of("height " + height + ", leaf " + invalid.leaf() + ": " + invalid.why());
            }
            ExecutedBlock block = ((BlockValidation.Valid) result).block();
            if (certificate(blocks.certificate(height), block).isEmpty()) {
                return Optional.of("height " + height + " has no valid certificate");
            }
            take(block);
        }
        return Optional.empty();
    }

    /** The certificate of the last block; empty before the first. */
    Optional<String> lastCertificate() throws IOException {
        if (last.isEmpty() && tip.height() > 0) {
            last = Optional.of(blocks.certificate(tip.height()));
        }
        return last;
    }

    /** Checks whether these leaves are a valid next block. The signatures of batches that already wait in the pool are not verified again. */
    BlockValidation.Result judge(List<byte[]> leaves) {
        return succession.judge(tip, store.state(), leaves, this::open);
    }

    /** Remembers a block that this node has executed and expects to come next; the next call of {@link #successor} uses it and forgets it. */
    void candidate(ExecutedBlock block) {
        candidate = Optional.of(block);
    }

    /** The executed block of an ordered body; empty if it is not a valid next block. */
    Optional<ExecutedBlock> successor(OrderedBlockBody body) {
        Optional<ExecutedBlock> own = candidate.filter(c -> c.header().prev().equals(tip.blockHash())
                && c.header().height() == tip.height() + 1
                && Arrays.equals(c.body(), body.bytes()));
        candidate = Optional.empty();
        if (own.isPresent()) {
            return own;
        }
        BlockValidation.Result result = judge(body.leaves());
        if (result instanceof BlockValidation.Invalid invalid) {
            LOG.log(Level.DEBUG, "skipped an ordered block: {0}", invalid.why());
            return Optional.empty();
        }
        return Optional.of(((BlockValidation.Valid) result).block());
    }

    private ParsedBatch.Opening open(List<byte[]> leaves, int at) {
        SignedBatch source = BlockValidation.batch(leaves, at);
        return known.apply(source)
                .<ParsedBatch.Opening>map(ParsedBatch.Opened::new)
                .orElseGet(() -> ParsedBatch.open(source, succession.chainId()));
    }

    /** Parses a certificate; empty unless it is one for this block by the validators that must sign it. */
    Optional<CheckpointCertificate> certificate(String note, ExecutedBlock block) {
        return CheckpointCertificate.parse(note).filter(c -> c.checkpoint().equals(text(block.tip())) && counts(c));
    }

    /** An adopted block may also have been certified before the reports, by the validators that its leaf names. */
    private boolean counts(CheckpointCertificate certificate) {
        return certificate.certifiedBy(setInForce())
                || certificate.certifiedBy(
                        ledger.named(store.state(), tip.height() + 1).set());
    }

    /**
     * Throws if the certificate contains a signature of this node that its watermark does not know: the disk is an older image, and the node could
     * sign a contradicting block. Called before anything is written.
     */
    void remembers(ExecutedBlock block, CheckpointCertificate certificate) throws IOException {
        long height = block.header().height();
        if (belongings.forgot(height, certificate)) {
            throw new IOException("its certificate has this node's signature, but the watermark ends at height "
                    + blocks.watermark().height() + ": an older image of this disk was restored. "
                    + "A validator that lost its disk comes back under a new name and key");
        }
    }

    /** Makes a block the tip whose leaves are durable. */
    void settle(ExecutedBlock block, CheckpointCertificate certificate) throws IOException {
        blocks.certify(certificate.note());
        last = Optional.of(certificate.note());
        take(block);
    }

    private void take(ExecutedBlock block) {
        store.commit(block);
        tip = block.tip();
    }

    /** The validators that sign the block after the tip, according to the state and the epoch documents. */
    ValidatorSet setInForce() {
        return voting().set();
    }

    private ActiveValidators voting() {
        long next = tip.height() + 1;
        Voting known = voting.filter(v -> v.height() == next)
                .orElseGet(() -> new Voting(next, ledger.voting(store.state(), next)));
        voting = Optional.of(known);
        return known.inForce();
    }

    CheckpointText text(ChainTip of) {
        return of.checkpoint(genesis.origin());
    }

    /**
     * Why the next block could not include this batch; empty if it could.
     *
     * @param now milliseconds UTC
     */
    Optional<BatchRefusal> refusal(ParsedBatch batch, long now) {
        BlockBuilder draft = new BlockBuilder(ledger, tip, store.state(), Math.max(now, tip.time() + 1));
        return draft.add(batch) instanceof BlockBuilder.Rejected rejected
                ? Optional.of(rejected.refusal())
                : Optional.empty();
    }
}
