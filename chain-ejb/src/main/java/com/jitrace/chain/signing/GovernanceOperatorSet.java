package com.jitrace.chain.signing;

import com.jitrace.chain.entry.GovernanceStatement;
import com.jitrace.chain.entry.OperatorApproval;
import com.jitrace.chain.merkle.DomainSeparationTag;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The operators of a chain. A governance statement needs valid signatures of at least {@code threshold} of them. */
public record GovernanceOperatorSet(Map<String, PublicKey> keys, int threshold) {
    public GovernanceOperatorSet {
        keys = Map.copyOf(keys);
        if (threshold < 1 || threshold > keys.size()) {
            throw new IllegalArgumentException("threshold " + threshold + " of " + keys.size() + " operators");
        }
    }

    /** True if at least the threshold of different operators signed, and every approval is valid and from an operator. */
    public boolean approve(GovernanceStatement statement, String chainId) {
        return approve(signedBytes(statement, chainId), statement.approvals());
    }

    /** The same check for any signed bytes. The caller must make sure that no operator appears twice. */
    public boolean approve(byte[] signed, List<OperatorApproval> approvals) {
        for (OperatorApproval approval : approvals) {
            PublicKey key = keys.get(approval.operator());
            if (key == null || !key.verifies(signed, approval.signature())) {
                return false;
            }
        }
        return approvals.size() >= threshold;
    }

    /** The statement with one more operator's signature. */
    public static GovernanceStatement sign(
            GovernanceStatement statement, String chainId, String operator, SecretKey secret) {
        Map<String, OperatorApproval> all = new TreeMap<>();
        statement.approvals().forEach(a -> all.put(a.operator(), a));
        String sig = Base64.getEncoder().encodeToString(secret.sign(signedBytes(statement, chainId)));
        all.put(operator, new OperatorApproval(operator, sig));
        List<OperatorApproval> sorted = new ArrayList<>(all.values());
        return statement.withApprovals(sorted);
    }

    /** Whether this operator made this signature over the statement. */
    public boolean signed(GovernanceStatement statement, String chainId, OperatorApproval approval) {
        PublicKey key = keys.get(approval.operator());
        return key != null && key.verifies(signedBytes(statement, chainId), approval.signature());
    }

    private static byte[] signedBytes(GovernanceStatement statement, String chainId) {
        return DomainSeparationTag.VAL.before(statement.approved(chainId).canonical());
    }
}
