package com.jitrace.chain.epoch;

import com.jitrace.chain.checkpoint.CheckpointCertificate;
import com.jitrace.chain.checkpoint.CheckpointText;
import com.jitrace.chain.checkpoint.ValidatorSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the validators' reports decide about a height without a certificate. At least n − f validators must have reported. Each missing one counts
 * among the f that may be faulty; so a validator that still has its data must report, because it alone may hold a certificate.
 *
 * @param old the validators whose votes are split
 * @param below text of the last certified block; empty at height 1
 */
public record StuckBlockSettlement(
        String chain, long epoch, long height, ValidatorSet old, Optional<CheckpointText> below) {
    /** n − f, which is at least a quorum. */
    public int reportsMin() {
        return old.validators().size() - old.faulty();
    }

    /** Why these reports cannot settle the height; empty if they can. */
    public Optional<String> fault(List<ValidatorEpochReport> reports) {
        Set<String> voters = new HashSet<>();
        for (ValidatorEpochReport report : reports) {
            String who = report.voter().name();
            if (!old.validators().contains(report.voter()) || !voters.add(who)) {
                return Optional.of("a report of a stranger, or a second one: " + who);
            } else if (!report.chain().equals(chain) || report.epoch() != epoch || !report.signed()) {
                return Optional.of("the report of " + who + " is not signed, or of another chain or epoch");
            } else if (report.height() > height) {
                return Optional.of("the report of " + who + " is about height " + report.height() + ", above " + height
                        + ": either that height is the open one, or it is not to be counted");
            } else if (above(report)) {
                return Optional.of(
                        "the report of " + who + " has the certificate of a block that is not below height " + height);
            }
        }
        if (reports.size() < reportsMin()) {
            return Optional.of(reports.size() + " reports, at least " + reportsMin() + " are needed");
        }
        return Optional.empty();
    }

    /**
     * True if the report has a valid certificate for a block above the last certified one: then this height is not the open one. Certificates
     * cannot be forged.
     */
    private boolean above(ValidatorEpochReport report) {
        long size = below.map(CheckpointText::size).orElse(0L);
        return report.certificate()
                .flatMap(CheckpointCertificate::parse)
                .filter(c -> c.checkpoint().size() > size && c.certifiedBy(old))
                .isPresent();
    }

    /**
     * The block that must be adopted because it may have been certified: more than f validators reported a vote for it, so at least one honest
     * validator found it valid. If there are two such blocks, no honest validator has a certificate for either, or its report would contain it; the
     * one with more votes is chosen.
     */
    public Optional<CheckpointText> forced(List<ValidatorEpochReport> reports) {
        Map<CheckpointText, Integer> votes = new HashMap<>();
        long size = below.map(CheckpointText::size).orElse(0L);
        reports.stream()
                .filter(r -> r.height() == height)
                .flatMap(r -> r.voted().stream())
                .filter(text -> text.size() > size)
                .forEach(text -> votes.merge(text, 1, Integer::sum));
        return votes.entrySet().stream()
                .filter(e -> e.getValue() > old.faulty())
                .max(Map.Entry.<CheckpointText, Integer>comparingByValue()
                        .thenComparing(e -> e.getKey().text(), Comparator.reverseOrder()))
                .map(Map.Entry::getKey);
    }
}
