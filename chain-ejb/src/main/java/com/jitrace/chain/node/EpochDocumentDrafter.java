package com.jitrace.chain.node;

import com.jitrace.chain.block.BlockValidation;
import com.jitrace.chain.block.ChainTip;
import com.jitrace.chain.block.ExecutedBlock;
import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.epoch.EpochDocument;
import com.jitrace.chain.epoch.StuckBlockSettlement;
import com.jitrace.chain.epoch.ValidatorEpochReport;
import com.jitrace.chain.ledger.ActiveValidators;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.ledger.LedgerState;
import com.jitrace.chain.signing.ParsedBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Drafts the document of the next epoch from the validators' reports and the blocks of one stopped node. The operators then sign it. */
public final class EpochDocumentDrafter {
    public sealed interface Result {}

    public record Drafted(EpochDocument document) implements Result {}

    public record Refused(String why) implements Result {}

    private final StoredChain archive;
    private final CertifiedChain certified;
    private final Ledger ledger;
    private final BlockValidation succession;
    private final List<ValidatorEpochReport> reports;
    private final List<byte[]> bodies;

    private EpochDocumentDrafter(StoredChain archive, List<ValidatorEpochReport> reports, List<byte[]> bodies) {
        this.archive = archive;
        this.ledger = new Ledger(ParsedBatch::signedBy, archive.epochs());
        this.certified = new CertifiedChain(archive, ledger, id -> Optional.empty());
        this.succession = new BlockValidation(ledger, archive.genesis().chainId());
        this.reports = List.copyOf(reports);
        this.bodies = new ArrayList<>(bodies);
    }

    /**
     * @param archive of a node that has at least as many certified blocks as any reporting validator
     * @param bodies blocks that validators voted for
     * @param set the validators of the next epoch; those that reported must have the key that their report names
     */
    public static Result draft(
            StoredChain archive, List<ValidatorEpochReport> reports, List<byte[]> bodies, List<VerificationKey> set)
            throws IOException {
        return new EpochDocumentDrafter(archive, reports, bodies).draft(new ValidatorSet(set));
    }

    private Result draft(ValidatorSet set) throws IOException {
        BlockStore blocks = archive.blocks();
        Optional<String> haltReason = blocks.haltReason();
        if (haltReason.isEmpty()) {
            haltReason = certified.recover();
        }
        if (haltReason.isPresent()) {
            return new Refused("halted: " + haltReason.get());
        } else if (certified.era() < certified.presentEra()) {
            return new Refused("height " + certified.tip().height() + " is below what was settled last");
        } else if (blocks.height() > certified.tip().height()) {
            bodies.add(blocks.body(blocks.height()));
        }
        return above(certified.tip(), archive.state().state(), set);
    }

    private CheckpointText text(ChainTip tip) {
        return tip.checkpoint(archive.genesis().origin());
    }

    /**
     * Moves up over blocks that a report proves to be certified. They are final, even if this node has only their body, so the open height is above
     * them.
     */
    private Result above(ChainTip tip, LedgerState state, ValidatorSet set) {
        ActiveValidators voting = ledger.voting(state, tip.height() + 1);
        for (byte[] body : bodies) {
            Optional<ExecutedBlock> block = valid(tip, state, body);
            if (block.filter(b -> proven(b, voting)).isPresent()) {
                return above(block.get().tip(), block.get().changes(), set);
            }
        }
        return document(tip, state, voting, set);
    }

    private Optional<ExecutedBlock> valid(ChainTip tip, LedgerState state, byte[] body) {
        return succession.judge(tip, state, body) instanceof BlockValidation.Valid valid
                ? Optional.of(valid.block())
                : Optional.empty();
    }

    private boolean proven(ExecutedBlock block, ActiveValidators voting) {
        CheckpointText text = text(block.tip());
        return reports.stream()
                .flatMap(r -> r.certificate().flatMap(CheckpointCertificate::parse).stream())
                .anyMatch(c -> c.checkpoint().equals(text) && c.certifiedBy(voting.set()));
    }

    private Result document(ChainTip tip, LedgerState state, ActiveValidators voting, ValidatorSet set) {
        String chain = archive.genesis().chainId();
        long height = tip.height() + 1;
        Optional<CheckpointText> below = height == 1 ? Optional.empty() : Optional.of(text(tip));
        StuckBlockSettlement settlement = new StuckBlockSettlement(chain, voting.epoch(), height, voting.set(), below);
        Optional<String> fault = settlement.fault(reports);
        if (fault.isPresent()) {
            return new Refused(fault.get());
        }
        Optional<byte[]> block = archive.epochs().adopted(height);
        Optional<CheckpointText> forced = settlement.forced(reports);
        if (block.isEmpty() && forced.isPresent()) {
            block = bodies.stream()
                    .filter(body -> valid(tip, state, body)
                            .filter(b -> text(b.tip()).equals(forced.get()))
                            .isPresent())
                    .findFirst();
            if (block.isEmpty()) {
                return new Refused("nobody gave the block that was voted for: size "
                        + forced.get().size());
            }
        }
        return new Drafted(
                new EpochDocument(chain, voting.epoch() + 1, height, tip.blockHash(), set, reports, block, List.of()));
    }
}
