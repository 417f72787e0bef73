package com.jitrace.chain.epoch;

import com.jitrace.chain.checkpoint.ValidatorSet;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import com.jitrace.chain.entry.MalformedStatementException;
import com.jitrace.chain.entry.OperatorApproval;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.signing.GovernanceOperatorSet;
import com.jitrace.chain.signing.SecretKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The operators' decision how a new epoch begins: {@code {approvals[],block?,chain,epoch,height,prev,reports[],set[],t:"epoch"}}. They sign tag
 * "epoch" ‖ JCS without the approvals. This record only guarantees the form; the ledger decides whether the document is valid on a chain.
 *
 * @param chain 64 hex digits
 * @param epoch the new epoch
 * @param height the height whose votes were split and that this document settles
 * @param prev leaf hash of the block leaf below that height; at height 1 the chain's id
 * @param set the validators of the new epoch, each with a new vote key
 * @param block body of the block that must be adopted at that height; absent if a new block can be proposed there
 */
public record EpochDocument(
        String chain,
        long epoch,
        long height,
        String prev,
        ValidatorSet set,
        List<ValidatorEpochReport> reports,
        Optional<byte[]> block,
        List<OperatorApproval> approvals) {
    private static final String TYPE = "epoch";
    private static final String APPROVALS = "approvals";

    public EpochDocument {
        reports = List.copyOf(reports);
        approvals = List.copyOf(approvals);
        if (epoch < 1 || height < 1) {
            throw new IllegalArgumentException("no epoch or height: " + epoch + ", " + height);
        }
    }

    /** Height of the first block of the epoch. An adopted block is the last one of the epoch before. */
    public long begin() {
        return block.isPresent() ? height + 1 : height;
    }

    private CanonicalJson unsigned() {
        return CanonicalJson.EMPTY
                .withText("block", block.map(b -> Base64.getEncoder().encodeToString(b)))
                .with("chain", chain)
                .with("epoch", epoch)
                .with("height", height)
                .with("prev", prev)
                .with(
                        "reports",
                        new Json.Array(reports.stream()
                                .<Json>map(ValidatorEpochReport::json)
                                .toList()))
                .with("set", set.json())
                .with("t", TYPE);
    }

    public CanonicalJson json() {
        return unsigned()
                .with(
                        APPROVALS,
                        new Json.Array(approvals.stream()
                                .<Json>map(a -> CanonicalJson.EMPTY
                                        .with("operator", a.operator())
                                        .with("sig", a.sig()))
                                .toList()));
    }

    private byte[] signedBytes() {
        return DomainSeparationTag.EPOCH.before(unsigned().canonical());
    }

    /** The document with one more operator's signature. */
    public EpochDocument signedBy(String operator, SecretKey secret) {
        Map<String, OperatorApproval> all = new TreeMap<>();
        approvals.forEach(a -> all.put(a.operator(), a));
        all.put(
                operator,
                new OperatorApproval(operator, Base64.getEncoder().encodeToString(secret.sign(signedBytes()))));
        return new EpochDocument(chain, epoch, height, prev, set, reports, block, new ArrayList<>(all.values()));
    }

    /** True if at least the threshold of operators signed, each once, and every approval is valid. */
    public boolean approvedBy(GovernanceOperatorSet operators) {
        return approvals.stream().map(OperatorApproval::operator).distinct().count() == approvals.size()
                && operators.approve(signedBytes(), approvals);
    }

    /** Reads what {@link #json} wrote; throws {@link MalformedStatementException}. */
    public static EpochDocument parse(byte[] canonical) {
        return of(CanonicalJson.parse(canonical));
    }

    public static EpochDocument of(CanonicalJson written) {
        try {
            EpochDocument document = new EpochDocument(
                    written.text("chain"),
                    written.whole("epoch"),
                    written.whole("height"),
                    written.text("prev"),
                    ValidatorSet.of(written.get("set").orElse(Json.whole(0))),
                    written.objects("reports", ValidatorEpochReport::of),
                    written.optionalText("block").map(b -> Base64.getDecoder().decode(b)),
                    written.objects(APPROVALS, o -> new OperatorApproval(o.text("operator"), o.text("sig"))));
            if (!document.json().equals(written)) {
                throw MalformedStatementException.form("an epoch document with other fields");
            }
            return document;
        } catch (IllegalStateException | IllegalArgumentException e) {
            throw MalformedStatementException.form("no epoch document: " + e.getMessage());
        }
    }
}
