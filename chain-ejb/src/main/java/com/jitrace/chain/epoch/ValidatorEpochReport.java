package com.jitrace.chain.epoch;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.NoteSignatureLine;
import com.jitrace.chain.checkpoint.VerificationKey;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.signing.SecretKey;
import java.util.Base64;
import java.util.Optional;

/**
 * The last thing that a vote key signs: where its validator was when it stopped voting in an epoch. Signed bytes = tag "report" ‖ JCS without
 * {@code sig}. They have one line end, a checkpoint's text has three, so neither can be mistaken for the other.
 *
 * @param chain 64 hex digits
 * @param epoch the epoch in which this validator votes no more
 * @param height the first height without a certificate on this validator
 * @param voter the validator's vote key in the epoch that ends
 * @param next its vote key for the next epoch
 * @param certificate of the block below that height; absent at height 1
 * @param vote signed note with the voter's line for a block at that height, if it voted for one
 */
public record ValidatorEpochReport(
        String chain,
        long epoch,
        long height,
        VerificationKey voter,
        VerificationKey next,
        Optional<String> certificate,
        Optional<String> vote,
        String sig) {
    public static ValidatorEpochReport sign(ValidatorEpochReport unsigned, SecretKey voteKey) {
        byte[] signature = voteKey.sign(
                DomainSeparationTag.REPORT.before(unsigned.unsigned().canonical()));
        return new ValidatorEpochReport(
                unsigned.chain,
                unsigned.epoch,
                unsigned.height,
                unsigned.voter,
                unsigned.next,
                unsigned.certificate,
                unsigned.vote,
                Base64.getEncoder().encodeToString(signature));
    }

    private CanonicalJson unsigned() {
        return CanonicalJson.EMPTY
                .withText("certificate", certificate)
                .with("chain", chain)
                .with("epoch", epoch)
                .with("height", height)
                .with("next", next.text())
                .with("t", "report")
                .withText("vote", vote)
                .with("voter", voter.text());
    }

    public CanonicalJson json() {
        return unsigned().with("sig", sig);
    }

    /** True if the signature of the report is valid, and also that of the vote in it. */
    public boolean signed() {
        try {
            byte[] signature = Base64.getDecoder().decode(sig);
            return voter.key()
                            .verifies(
                                    DomainSeparationTag.REPORT.before(unsigned().canonical()), signature)
                    && (vote.isEmpty() || voted().isPresent());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The checkpoint text that the voter signed at this height. */
    public Optional<CheckpointText> voted() {
        return vote.flatMap(CheckpointCertificate::parse)
                .filter(c -> c.lines().size() == 1)
                .filter(c -> c.lines().get(0).isOf(voter, c.checkpoint().text()))
                .map(CheckpointCertificate::checkpoint);
    }

    /** The vote as a signed note. */
    public static String note(CheckpointText text, NoteSignatureLine line) {
        return new CheckpointCertificate(text, java.util.List.of(line)).note();
    }

    /** Reads what {@link #json} wrote; throws {@link MalformedStatementException}. */
    public static ValidatorEpochReport of(CanonicalJson written) {
        try {
            ValidatorEpochReport report = new ValidatorEpochReport(
                    written.text("chain"),
                    written.whole("epoch"),
                    written.whole("height"),
                    vkey(written.text("voter")),
                    vkey(written.text("next")),
                    written.optionalText("certificate"),
                    written.optionalText("vote"),
                    written.text("sig"));
            if (!report.json().equals(written)) {
                throw MalformedStatementException.form("a report with other fields");
            }
            return report;
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw MalformedStatementException.form("no report: " + e.getMessage());
        }
    }

    private static VerificationKey vkey(String text) {
        return VerificationKey.parse(text).orElseThrow(() -> new IllegalArgumentException("no vkey: " + text));
    }
}
