package com.jitrace.chain.node;

import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.epoch.ValidatorEpochReport;
import com.jitrace.chain.ledger.Ledger;
import com.jitrace.chain.signing.ParsedBatch;
import com.jitrace.chain.validator.SigningWatermark;
import java.io.IOException;
import java.util.Optional;

/**
 * Ends a stopped validator's part in an epoch. Its watermark first records that it neither votes nor accepts blocks in this epoch; only then its
 * key signs the report.
 */
public final class EpochReportSigner {
    public sealed interface Result {}

    /** @param waiting the body of the block that it voted for at the reported height, if there is one */
    public record Reported(ValidatorEpochReport report, Optional<byte[]> waiting) implements Result {}

    public record Refused(String why) implements Result {}

    private EpochReportSigner() {}

    /**
     * Returns the same report if called again.
     *
     * @param next the vote key for the next epoch, which must already be stored
     */
    public static Result report(StoredChain archive, VerificationKey next) throws IOException {
        CertifiedChain certified = new CertifiedChain(
                archive, new Ledger(ParsedBatch::signedBy, archive.epochs()), id -> Optional.empty());
        Optional<String> haltReason = archive.blocks().haltReason();
        if (haltReason.isEmpty()) {
            haltReason = certified.recover();
        }
        if (haltReason.isPresent()) {
            return new Refused("halted: " + haltReason.get());
        }
        ValidatorSet set = archive.epochs()
                .newest()
                .filter(d -> certified.era() < certified.presentEra())
                .map(d -> d.set())
                .orElseGet(certified::setInForce);
        Optional<VerificationKey> voter = archive.identity().voter(set);
        if (voter.isEmpty()) {
            return new Refused(archive.identity().name() + " is no validator of the set in force after height "
                    + certified.tip().height()
                    + ", the last it has; if others have more and name it, start it, let it catch up, and report then");
        }
        BlockStore blocks = archive.blocks();
        blocks.watermark(blocks.watermark().closing(certified.presentEra()));
        ValidatorEpochReport report = archive.identity()
                .report(
                        new ValidatorEpochReport(
                                archive.genesis().chainId(),
                                archive.genesis().epoch() + certified.presentEra(),
                                certified.tip().height() + 1,
                                voter.get(),
                                next,
                                certified.lastCertificate(),
                                vote(certified, archive)
                                        .map(text -> ValidatorEpochReport.note(
                                                text, archive.identity().vote(text, set))),
                                ""),
                        set);
        return new Reported(
                report,
                report.vote().isPresent()
                        ? Optional.of(blocks.body(certified.tip().height() + 1))
                        : Optional.empty());
    }

    /** The text that this validator signed at the open height in this epoch. */
    private static Optional<CheckpointText> vote(CertifiedChain certified, StoredChain archive) {
        SigningWatermark mark = archive.blocks().watermark();
        return mark.height() == certified.tip().height() + 1 && mark.epoch() == certified.presentEra()
                ? Optional.of(new CheckpointText(archive.genesis().origin(), mark.size(), mark.root()))
                : Optional.empty();
    }
}
